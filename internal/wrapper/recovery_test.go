package wrapper

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

const (
	randomBlock = `resource "random_string" "r" {};`
	keyBlocks   = `resource "aws_iam_user" "ci" { name = "ci" }; resource "aws_iam_access_key" "ci" { user = aws_iam_user.ci.name };`
	twinBlock   = `resource "aws_instance" "twin" {; count = 2; ami = "ami-1"; };`
)

// unrecoverableConfigs has, by the address at which a recovery must stop, a configuration.
var unrecoverableConfigs = map[string]string{
	"aws_s3_bucket.random":     randomBlock + `resource "aws_s3_bucket" "random" { bucket = "b-${random_string.r.result}" }`,
	"aws_db_instance.password": randomBlock + `resource "aws_db_instance" "password" {; identifier = "db"; password = random_string.r.result; }`,
	"aws_ssm_parameter.secret": randomBlock + `resource "aws_ssm_parameter" "secret" {; name = "/a/b"; value = random_string.r.result; }`,
	"aws_ssm_parameter.write_only": randomBlock +
		`resource "aws_ssm_parameter" "write_only" {; name = "/a/b"; value_wo = random_string.r.result; value_wo_version = 1; }`,
	"aws_iam_role_policy.random": randomBlock + `resource "aws_iam_role" "r" {}
		resource "aws_iam_role_policy" "random" {; role = aws_iam_role.r.id; name = random_string.r.result; policy = "read"; }`,
	"aws_iam_access_key.ci":         keyBlocks,
	"aws_instance.twin":             twinBlock,
	"aws_future_setting.s":          settingBlock + vpcBlock, // planned before any adoption
	"aws_fis_experiment_template.x": vpcBlock + `resource "aws_fis_experiment_template" "x" {}`,
}

var (
	importAdvice      = regexp.MustCompile(`tofu import '?([^\s']+)'? '?([^\s']+)`)
	allowAdvice       = regexp.MustCompile(`TOFU_ALLOW_CREATE='([^']+)'`)
	destructiveAdvice = regexp.MustCompile(`(?i)\b(delete|destroy|terminate)\b`)
)

// followAdvice runs the first import that an error suggests, with the placeholders filled in as a user would.
func (d *workdir) followAdvice(r *cliResult) {
	d.t.Helper()
	match := importAdvice.FindStringSubmatch(r.messages(tfplugin5.Diagnostic_ERROR))
	r.require(match != nil, "an import command")
	address, id := match[1], match[2]
	switch id {
	case "RESULT":
		id = d.random.Resources[0].ID()
	case "ID":
		id = d.live(address).ID()
	}
	for _, live := range d.aws.Resources {
		if address == "ADDRESS" && live.ID() == id {
			address = live.Creator.Address
		}
	}
	d.importResource(address, id).succeeds()
}

func TestRecoveryStopsWithAWayOn(t *testing.T) {
	for address, config := range unrecoverableConfigs {
		t.Run(address, func(t *testing.T) {
			inBothModes(t, config, func(_ *testing.T, d *workdir) {
				d.loseState()
				r := d.plan().stops("Recovery stopped", address, "terraform-provider-estate recover -estate shop -state-out")
				for attempt := 0; r.failed() && attempt < 3; attempt++ {
					r.require(!destructiveAdvice.MatchString(r.messages(tfplugin5.Diagnostic_ERROR)), "no advice to delete")
					d.followAdvice(r)
					r = d.plan()
				}
				d.requireRecovery()
			})
		})
	}
}

func TestRecoveryListsEveryStop(t *testing.T) {
	d := newWorkdir(t, unrecoverableConfigs["aws_s3_bucket.random"]+`
		resource "aws_future_setting" "s" { target = aws_s3_bucket.random.id }
		resource "aws_instance" "twin" {; count = 2; ami = aws_future_setting.s.id; }
		resource "aws_fis_experiment_template" "x" { description = aws_future_setting.s.id }`)
	d.loseState()
	d.plan().stops("aws_s3_bucket.random", "aws_future_setting.s", "aws_instance.twin[1]", "aws_fis_experiment_template.x")
}

func TestHealthyEstateIsNeverStopped(t *testing.T) {
	for address, config := range unrecoverableConfigs {
		t.Run(address, func(t *testing.T) {
			d := newWorkdir(t, topicBlock)
			d.loseState()
			d.requireRecovery()
			d.config += config
			d.apply().succeeds()
			d.plan().isEmpty()
		})
	}
}

func TestReplacementAfterFinishedRecovery(t *testing.T) {
	inBothModes(t, vpcBlock+widgetBlock+keyBlocks, func(_ *testing.T, d *workdir) {
		d.loseState()
		d.followAdvice(d.plan())
		d.requireRecovery()
		d.edit(`name = "ci"`, `name = "cd"`)
		d.aws.Remove(d.live("aws_future_widget.w"))
		d.apply().writesOnly("delete aws_iam_access_key.ci", "delete aws_iam_user.ci",
			"create aws_future_widget.w", "create aws_iam_user.ci", "create aws_iam_access_key.ci")
	})
}

func TestRecoveryNeverReplaces(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.loseState()
	d.edit("/16", "/17")
	d.apply().stops("Recovery stopped", "cidr_block")
}

func TestRecoveryStopsAtRenamedBlock(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.loseState()
	d.edit("main", "renamed")
	d.followAdvice(d.apply().stops("aws_vpc.renamed"))
	d.requireRecovery()
}

func TestRecoveryBegunWithTarget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newWorkdir(t, vpcBlock+settingBlock)
		d.loseState()
		d.targets = []string{"aws_future_setting.s"}
		d.apply().stops("aws_future_setting.s")
		d.targets = []string{"aws_vpc.main"}
		d.apply().writesOnly()
		d.targets = nil
		d.checkout().apply().stops("aws_future_setting.s")
		time.Sleep(8 * 24 * time.Hour)
		d.plan().succeeds()
	})
}

func TestUnfinishedRecoveryOutlastsAnEdit(t *testing.T) {
	d := newWorkdir(t, vpcBlock+settingBlock)
	d.loseState()
	d.targets = []string{"aws_vpc.main"}
	d.apply().writesOnly()
	d.targets, d.config = nil, d.config+topicBlock
	d.apply().stops("aws_future_setting.s")
}

func TestRecoveryBegunWithImport(t *testing.T) {
	d := newWorkdir(t, vpcBlock+settingBlock)
	d.loseState()
	d.importResource("aws_vpc.main", "aws_vpc.main").succeeds()
	d.apply().stops("aws_future_setting.s")
}

func TestRecoveryAfterTargetedRandomValue(t *testing.T) {
	for _, address := range []string{"aws_s3_bucket.random", "aws_ssm_parameter.secret", "aws_iam_role_policy.random"} {
		t.Run(address, func(t *testing.T) {
			d := newWorkdir(t, unrecoverableConfigs[address])
			d.loseState()
			d.targets = []string{"random_string.r"}
			d.apply().succeeds()
			d.targets = nil
			d.apply().stops(address, "random_string.r")
		})
	}
}

func TestAllowCreate(t *testing.T) {
	inBothModes(t, vpcBlock, func(_ *testing.T, d *workdir) {
		d.loseState()
		d.config += settingBlock
		d.env[ownership.AllowCreateVariable] = "aws_future_setting.other,aws_vpc"
		advice := allowAdvice.FindStringSubmatch(d.plan().stops(ownership.AllowCreateVariable).String())
		d.env[ownership.AllowCreateVariable] = "aws_future_setting"
		d.plan().succeeds()
		d.env[ownership.AllowCreateVariable] = "aws_vpc.main, " + advice[1] // what can be adopted still is
		plan := d.plan()
		if d.saved {
			clear(d.env)
		}
		d.applyPlan(plan, d.saved).writesOnly("create aws_future_setting.s")
	})
}

func TestRecoveryCreatesChildrenOfNewResources(t *testing.T) {
	inBothModes(t, bucketBlock, func(_ *testing.T, d *workdir) {
		d.loseState()
		d.config += vpcBlock + `resource "aws_future_setting" "s" { target = aws_vpc.main.id }`
		d.apply().writesOnly("create aws_vpc.main", "create aws_future_setting.s")
	})
}

func TestFailedLookupIsNotAbsence(t *testing.T) {
	for name, c := range map[string]struct {
		config string
		aws    fakeaws.Account
	}{
		"lagging listing":       {widgetBlock + vpcBlock, fakeaws.Account{Lagging: true}},
		"denied listing":        {bucketBlock + vpcBlock, fakeaws.Account{ListError: fakeaws.ErrDenied}},
		"outage of the listing": {vpcBlock, fakeaws.Account{ListError: fakeaws.ErrOutage}},
		"denied read":           {vpcBlock, fakeaws.Account{ReadErrors: map[string]error{"aws_vpc": fakeaws.ErrDenied}}},
		"failed read of child":  {bucketBlock + policyBlock, fakeaws.Account{ReadErrors: map[string]error{"aws_s3_bucket_policy": fakeaws.ErrOutage}}},
	} {
		t.Run(name, func(t *testing.T) {
			d := newWorkdir(t, c.config)
			d.loseState()
			working := d.aws
			d.aws, c.aws.Resources = &c.aws, working.Resources
			d.plan().stops()
			d.aws = working
			d.requireRecovery()
		})
	}
}

func TestFailedLookupDoesNotBlockNewResources(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.aws.ListError = fakeaws.ErrDenied
	d.apply().writesOnly("create aws_vpc.main").warns("not checked")
	d.aws.ListError, d.config = fakeaws.ErrOutage, d.config+widgetBlock
	d.apply().writesOnly("create aws_future_widget.w")
}

func TestInterruptedCreateIsEvidence(t *testing.T) {
	for _, config := range []string{widgetBlock, settingBlock} {
		d := newWorkdir(t, config)
		d.aws.Lagging, d.aws.CrashIn = true, 2
		d.apply()
		d.followAdvice(d.apply().stops("Recovery stopped"))
		d.requireRecovery()
	}
}

func TestUnrecordedCreatesAreReportedOnce(t *testing.T) {
	d := newWorkdir(t, vpcBlock+bucketBlock)
	if err := os.WriteFile(filepath.Join(d.dataDir, "tofu-estate-begun"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	r := d.apply().succeeds().warns("could not be recorded")
	r.require(len(r.diagnostics) == 1, "one warning")
}

// If no listing shows the loss, the evidence may come after an instance has been planned. The apply stops at it then.
func TestLateEvidenceStopsTheApply(t *testing.T) {
	for name, listError := range map[string]error{"lagging": nil, "denied": fakeaws.ErrDenied} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, widgetBlock+bucketBlock, func(_ *testing.T, d *workdir) {
				d.loseState()
				d.aws.Lagging, d.aws.ListError = true, listError
				for range 2 {
					r := d.apply().reports(tfplugin5.Diagnostic_ERROR, "Recovery stopped", "aws_future_widget.w")
					r.require(len(r.effects()) == 0, "only tag writes")
				}
			})
		})
	}
}

func TestUnreadableState(t *testing.T) {
	d := newWorkdir(t, mixedConfig)
	d.stateErr = errors.New("state pull failed")
	d.apply().succeeds().warns("Recovery checks are limited", "state pull failed")
	d.plan().isEmpty()
	d.edit("/16", "/17")
	d.apply().succeeds()
	d.requireTagged("shop")
	old := d.checkout()
	d.state = nil
	d.requireRecovery()
	old.destroy().writesNothing()
}

func TestUnreadableStateDuplicatesNothing(t *testing.T) {
	for address, config := range unrecoverableConfigs {
		t.Run(address, func(t *testing.T) {
			d := newWorkdir(t, config)
			d.stateErr = errors.New("state pull failed")
			d.loseState()
			for range 2 { // the first apply may adopt all that has tags
				r := d.apply().reports(tfplugin5.Diagnostic_ERROR, "Recovery stopped")
				r.require(len(r.effects()) == 0, "only tag writes")
			}
		})
	}
}

func TestRecoveryStopsAtDependencyThatLostItsTags(t *testing.T) {
	inBothModes(t, vpcBlock+subnetBlock, func(_ *testing.T, d *workdir) {
		d.loseState()
		clear(d.live("aws_vpc.main").Tags)
		d.followAdvice(d.apply().stops("aws_subnet.a[0]", "its vpc_id uses aws_vpc.main, which was not found"))
		d.requireRecovery()
		d.requireTagged("shop")
	})
}

// A hosted zone is tagged in a second call, and its name is not unique.
func TestCreateInterruptedBeforeItsTags(t *testing.T) {
	inBothModes(t, `resource "aws_route53_zone" "z" { name = "example.com" }`, func(_ *testing.T, d *workdir) {
		d.aws.DropsTags, d.aws.CrashIn = true, 2
		d.apply()
		d.aws.DropsTags = false
		d.workspace().plan().succeeds()
		d.followAdvice(d.apply().stops("an interrupted run may have created " + d.live("aws_route53_zone.z").ID()))
		d.requireRecovery()
		d.requireTagged("shop")
	})
}

func TestRecoveryOfAResourceWithoutItsTags(t *testing.T) {
	const (
		role = `resource "aws_iam_role" "x" { description = "app" };` // a complete listing, and a search
		zone = `resource "aws_route53_zone" "x" { name = "example.com" };`
	)
	loseTagsAndState := func(d *workdir, address string) {
		d.loseState()
		clear(d.live(address).Tags)
	}
	for address, config := range map[string]string{"aws_iam_role.x": role, "aws_route53_zone.x": zone} {
		t.Run(address, func(t *testing.T) {
			inBothModes(t, vpcBlock+config, func(_ *testing.T, d *workdir) {
				loseTagsAndState(d, address)
				d.followAdvice(d.apply().stops("Recovery stopped", address, d.live(address).ID()))
				d.requireRecovery()
			})
		})
	}
	t.Run("changed since", func(t *testing.T) {
		d := newWorkdir(t, vpcBlock+role)
		loseTagsAndState(d, "aws_iam_role.x")
		d.edit(`"app"`, `"web"`)
		d.plan().succeeds().warns("not found during recovery", d.live("aws_iam_role.x").ID())
	})
	t.Run("no search", func(t *testing.T) {
		d := newWorkdir(t, vpcBlock+`resource "aws_instance" "x" { ami = "ami-1" }`)
		loseTagsAndState(d, "aws_instance.x")
		d.plan().succeeds().warns("not found during recovery", "aws_instance.x")
	})
	t.Run("first deployment", func(t *testing.T) {
		d := newWorkdir(t, role)
		loseTagsAndState(d, "aws_iam_role.x")
		r := d.plan().succeeds()
		r.require(r.messages(tfplugin5.Diagnostic_WARNING) == "", "no warning")
	})
}

func TestStopDoesNotAdviseTheRecoveryThatWroteTheState(t *testing.T) {
	d := newWorkdir(t, vpcBlock+settingBlock)
	d.loseState()
	d.targets = []string{"aws_vpc.main"}
	d.apply().writesOnly()
	d.targets = nil
	d.plan().stops("aws_future_setting.s", "recover -estate shop")
	private, wrapped, _ := ownership.SplitPrivate(d.state[0].Private)
	wrapped.Recovery.Instances = "" // as the recover command records it
	d.state[0].Private = wrapped.Join(private)
	r := d.plan().stops("aws_future_setting.s", "The recover command wrote this state", "tofu import")
	r.require(!strings.Contains(r.messages(tfplugin5.Diagnostic_ERROR), "recover -estate"), "no advice to recover")
}

package wrapper

import (
	"io/fs"
	"os"
	"strings"
	"testing"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
)

const variableConfig = `variable "names" {}
	resource "aws_future_widget" "w" {; count = 2; size = var.names[count.index]; };`

func (d *workdir) setNames(first, second string) {
	d.variables = map[string]cty.Value{"names": cty.ListVal([]cty.Value{cty.StringVal(first), cty.StringVal(second)})}
}

func TestSavedPlanInAFreshCheckout(t *testing.T) {
	d := newWorkdir(t, variableConfig)
	d.setNames("a", "b")
	d.apply().succeeds()
	// Only the ids of resources that the apply does not visit tell these instances apart.
	d.config += `resource "aws_route_table" "t" {; count = 2; vpc_id = aws_future_widget.w[count.index].id; }`
	d.checkout().applyPlan(d.plan(), true).writesOnly("create aws_route_table.t[0]", "create aws_route_table.t[1]")
	d.requireTagged("shop")
	d.state = nil
	fresh := d.checkout()
	fresh.applyPlan(d.plan(), true).writesOnly()
	fresh.plan().isEmpty()
}

func TestTwoPlansDoNotMix(t *testing.T) {
	d := newWorkdir(t, variableConfig)
	d.setNames("a", "b")
	first := d.plan()
	d.setNames("b", "a")
	d.plan().succeeds()
	d.applyPlan(first, true).succeeds()
	d.requireTagged("shop")
	d.setNames("a", "b")
	d.plan().isEmpty()
}

// A pipeline retries a job that was killed before it could store a state.
func TestSavedPlanAppliedTwice(t *testing.T) {
	d := newWorkdir(t, mixedConfig)
	plan := d.plan()
	d.checkout().applyPlan(plan, true).succeeds()
	d.checkout().applyPlan(plan, true).writesOnly()
	plan = d.plan()
	d.checkout().applyPlan(plan, true).writesOnly()
	d.applyPlan(plan, true).writesOnly()
	d.plan().isEmpty()
}

// The job that applies a plan may lack the environment of the one that made it.
func TestSavedPlanWithoutItsEnvironment(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	d.provider = ""
	applier := d.checkout()
	d.env[ownership.EstateVariable] = "shop"
	applier.applyPlan(d.plan(), true).succeeds()
	d.loseState()
	applier.applyPlan(d.plan(), true).succeeds()
	d.requireRecovery() // which fails on an untagged resource or a duplicate
}

func TestNoValueIsWrittenToAFile(t *testing.T) {
	d := newWorkdir(t, variableConfig)
	t.Chdir(d.dataDir)
	d.setNames("hunter2", "hunter3")
	files := func() (out string) {
		err := fs.WalkDir(os.DirFS("."), ".", func(path string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() {
				out += path + ": " + string(must(fs.ReadFile(os.DirFS("."), path)))
			}
			return err
		})
		return must(out, err)
	}
	d.aws.CrashIn = 4
	d.apply()
	if left := files(); left == "" || strings.Contains(left, "hunter") {
		t.Errorf("want a record of the unfinished create, without values: %q", left)
	}
	d.requireRecovery()
	if left := files(); left != "" {
		t.Errorf("a finished apply left %q", left)
	}
}

// With provider aliases, one process may list a resource that another has created since the request began.
func TestCreateByAnotherProviderProcessIsNoOrphan(t *testing.T) {
	d := newWorkdir(t, vpcBlock)
	first := d.start()
	alias := d.startPhase(first.command, first.result).wrapper
	isOrphan := func(binding string) bool {
		return alias.isOrphan(map[string]string{markers.EstateKey: alias.Estate, markers.BindingKey: binding})
	}
	if !isOrphan(markers.NewBinding(alias.location.ID)) {
		t.Error("a resource of an earlier command is not an orphan")
	}
	if isOrphan(first.wrapper.newBinding("")) {
		t.Error("a resource that this command has just created is an orphan")
	}
}

package drill

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/zclconf/go-cty/cty/function"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/access"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakecli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faketopics"
)

const wrappedTopic = "provider \"aws\" { estate = \"shop\" }\n" + `resource "aws_sns_topic" "a" {}`

// fixture is a root module in the working directory, with a CLI, an account and a recovery in memory. It is the UI too.
type fixture struct {
	Options
	t   *testing.T
	cli *fakecli.CLI
	aws *faketopics.AWS
	// binding is that of aws_sns_topic.a in the state and in its tags.
	binding string
	// recovered is what the recovery returns, and asked what it was given.
	recovered report.Result
	asked     recovery.Options
	warnings  []string
}

func (*fixture) Progress(string, int) (step func(int), end func()) { return func(int) {}, func() {} }
func (f *fixture) Print(format string, args ...any)                { f.t.Errorf("Run prints "+format, args...) }
func (f *fixture) Warn(summary, detail string)                     { f.warnings = append(f.warnings, summary+": "+detail) }

// enter returns a drill that passes: the state has one topic, whose tags are right, and the recovery finds it.
func enter(t *testing.T, main string) *fixture {
	t.Helper()
	t.Chdir(t.TempDir())
	t.Setenv(ownership.EstateVariable, "")
	if err := os.WriteFile("main.tf", []byte(main), 0o600); err != nil {
		t.Fatal(err)
	}
	f := &fixture{t: t, aws: faketopics.New(), binding: "u@" + must(location.In(".")).ID}
	f.cli = &fakecli.CLI{States: map[string]string{"default": faketopics.VersionedState(t, "x", 1, faketopics.Bound("a", f.binding))}}
	f.aws.Tags[faketopics.ARN("a")] = faketopics.Tags("shop", "a", f.binding)
	f.recovers(faketopics.State("a"), recovered(match.ByTag))
	f.Options = Options{
		CLI: f.cli.In("."), Accounts: f.accounts(f.aws.Open), UI: f, Commands: advice.NewCommands(f.cli.In("."), "", nil),
		ReadSettings: func() (providerconfig.Settings, error) {
			noFunctions := func(*configuration.Tree) map[string]function.Function { return nil }
			settings, _, err := providerconfig.Load(".", configuration.LoadOptions{}, noFunctions)
			return settings, err
		},
		Recover: func(_ context.Context, o recovery.Options) (*report.Result, error) {
			f.asked = o
			return &f.recovered, nil
		},
	}
	return f
}

// recovers sets the recovered state, and what the recovery reports about aws_sns_topic.a.
func (f *fixture) recovers(state string, i report.Instance) {
	i.Address = "aws_sns_topic.a"
	f.recovered = report.Result{State: []byte(state), Instances: []report.Instance{i}}
}

// run runs a drill that must not fail, and checks that it only reads.
func (f *fixture) run() *Report {
	f.t.Helper()
	report, err := Run(f.t.Context(), f.Options)
	if err != nil {
		f.t.Fatal(err)
	}
	if f.aws.Writes > 0 || !slices.Equal(slices.Compact(f.cli.Calls()), []string{"state pull -no-color"}) {
		f.t.Errorf("the drill wrote tags %d times, and ran %q", f.aws.Writes, f.cli.Calls())
	}
	return report
}

func TestRecoveryGetsNothingFromTheState(t *testing.T) {
	f := enter(t, wrappedTopic)
	if report := f.run(); !report.Passed || len(report.Warnings)+len(f.warnings) > 0 {
		t.Errorf("%s\n%v %v", report.Summary(), report.Warnings, f.warnings)
	}
	if f.asked.Prior != nil || f.asked.Anywhere || f.asked.Estate != "shop" || !f.asked.IsHere(f.binding) {
		t.Errorf("the recovery got %+v", f.asked)
	}
	f.Anywhere = true
	if f.run(); !f.asked.Anywhere {
		t.Error("the recovery did not get -anywhere")
	}
}

func TestEmptyStateDoesNotPass(t *testing.T) {
	f := enter(t, wrappedTopic)
	f.cli.States["default"] = ""
	if _, err := Run(t.Context(), f.Options); err == nil || !strings.Contains(err.Error(), "nothing to compare") {
		t.Errorf("got %v", err)
	}
}

func TestEstateOfADrill(t *testing.T) {
	const plain = `provider "aws" {}`
	for name, c := range map[string]struct{ main, option, environment, tag, want string }{
		"option first":   {wrappedTopic, "bank", "port", "shop", "bank shop"},
		"provider block": {wrappedTopic, "", "port", "shop", "shop"},
		"environment":    {plain, "", "port", "shop", "port"},
		"tags":           {plain, "", "", "shop", "shop"},
		"none":           {plain, "", "", "-", ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := enter(t, c.main)
			f.Estate, f.cli.States["default"] = c.option, faketopics.State("a")
			f.aws.Tags[faketopics.ARN("a")] = faketopics.Tags(c.tag, "a", f.binding)
			t.Setenv(ownership.EstateVariable, c.environment)
			got := strings.Join(f.run().Estates, " ")
			if got != c.want || len(f.warnings) > 0 || (f.asked.Matching != nil) != (c.want == "") {
				t.Errorf("got the estates %q, the warnings %q and %+v, want %q", got, f.warnings, f.asked.Matching, c.want)
			}
		})
	}
}

func TestDeniedTagsAreNoMissingEstate(t *testing.T) {
	f := enter(t, `provider "aws" {}`)
	f.cli.States["default"] = faketopics.State("a")
	session, _ := canned.New(t, canned.Answers{"GetResources": {canned.RegionDenied}})
	f.Accounts = f.accounts(func(context.Context, awsclient.Config) (*awsclient.Session, error) { return session, nil })
	if _, err := Run(t.Context(), f.Options); err == nil || !strings.Contains(err.Error(), "set it with -estate") {
		t.Errorf("got %v", err)
	}
}

func TestOneDeniedServiceDoesNotEndARehearsal(t *testing.T) {
	f := enter(t, `provider "aws" {}`)
	role := `{"mode":"managed","type":"aws_iam_role","name":"a","instances":[{"attributes":{"arn":"arn:aws:iam::` + canned.Account +
		`:role/a","tags":null}}]},`
	f.cli.States["default"] = strings.Replace(faketopics.State("a"), `"resources":[`, `"resources":[`+role, 1)
	session, _ := canned.New(t, canned.Answers{"GetResources": {canned.TaggedResources()}, "ListRoleTags": {"!403 AccessDenied no"}})
	f.Accounts = f.accounts(func(context.Context, awsclient.Config) (*awsclient.Session, error) { return session, nil })
	report, err := Run(t.Context(), f.Options)
	if err != nil || report.Rehearsal == nil || len(f.warnings) != 1 || !strings.Contains(f.warnings[0], "-estate") {
		t.Errorf("got %+v, %v, with the warnings %q", report, err, f.warnings)
	}
}

func TestOtherResourceNeedsAnExplicitException(t *testing.T) {
	for exception, passes := range map[string]bool{"": false, "aws_sns_topic": false, "aws_sns_topic wrong": true} {
		f := enter(t, wrappedTopic)
		f.recovers(faketopics.VersionedState(t, "y", 1, faketopics.Instance{Block: "a", Topic: "other"}), recovered(match.ByTag))
		f.Exceptions = must(ParseExceptions(exception))
		report := f.run()
		if i := report.Instances[0]; report.Passed != passes || i.Cause != OtherResource || i.RecoveredID != faketopics.ARN("other") {
			t.Errorf("with the exception %q:\n%s", exception, report.Summary())
		}
	}
}

func TestDrillStopsInAnotherAccount(t *testing.T) {
	const other = "999999999999"
	f := enter(t, wrappedTopic)
	f.recovers("", missing(problem.NotFound))
	f.recovered.Accounts = []string{other}
	_, err := Run(t.Context(), f.Options)
	if d, ok := errors.AsType[*diagnostics.Diagnostic](err); !ok || d.Summary != "Wrong AWS account" {
		t.Errorf("got %v", err)
	}
	f.recovered.Accounts = []string{other, canned.Account}
	if report := f.run(); report.Passed {
		t.Error(report.Summary())
	}
}

func TestNoExceptionAcceptsARejectedUpdate(t *testing.T) {
	f := enter(t, wrappedTopic)
	f.aws.Tags[faketopics.ARN("a")] = faketopics.Tags("bank", "a", "v@s3/default/1")
	f.recovers("", missing(problem.OtherOwner))
	f.Exceptions = must(ParseExceptions("aws_sns_topic wrong"))
	if report := f.run(); report.Passed || report.Instances[0].Outcome != Locked {
		t.Error(report.Summary())
	}
}

func TestProviderWithoutTheWrapperRejectsNoUpdate(t *testing.T) {
	f := enter(t, `provider "aws" {}`)
	f.Estate, f.cli.States["default"] = "shop", faketopics.State("a")
	f.aws.Tags[faketopics.ARN("a")] = faketopics.Tags("bank", "a", "v@s3/default/1")
	if report := f.run(); !report.Passed {
		t.Error(report.Summary())
	}
}

func TestDrillFollowsPendingMoves(t *testing.T) {
	f := enter(t, wrappedTopic+"\nmoved {\nfrom = aws_sns_topic.old\nto = aws_sns_topic.a\n}")
	f.cli.States["default"] = faketopics.VersionedState(t, "x", 1, faketopics.Instance{Block: "old", Topic: "a"})
	if report := f.run(); !report.Passed || report.Instances[0].Address != "aws_sns_topic.a" {
		t.Error(report.Summary())
	}
}

func TestDrillSuggestsOnlyAMarkThatWouldWork(t *testing.T) {
	const mark = "tofu state pull | " + advice.Program + " mark -estate shop -write"
	for name, c := range map[string]struct {
		tags     map[string]string
		suggests bool
	}{
		"untagged":       {nil, true},
		"another estate": {faketopics.Tags("bank", "a", "v@s3/default/1"), false},
	} {
		t.Run(name, func(t *testing.T) {
			f := enter(t, `resource "aws_sns_topic" "a" {}`)
			f.Estate, f.cli.States["default"], f.aws.Tags[faketopics.ARN("a")] = "shop", faketopics.State("a"), c.tags
			f.recovers("", missing(problem.NotFound))
			if text := f.run().Summary(); strings.Contains(text, mark) != c.suggests || strings.Contains(text, "ignore_tags") != c.suggests {
				t.Error(text)
			}
		})
	}
}

func TestDrillShowsNoSecrets(t *testing.T) {
	f := enter(t, `variable "token" {}`)
	value := `{"version":4,"resources":[{"mode":"managed","type":"random_string","name":"s","instances":[{"attributes":{"id":"hush"}}]},`
	f.Estate, f.cli.States["default"] = "shop", strings.Replace(faketopics.State("a"), `{"version":4,"resources":[`, value, 1)
	f.Commands = advice.NewCommands(f.CLI, "", []tfcli.Option{{Name: "var", Value: "token=hush"}})
	clear(f.aws.Tags)
	f.recovers("", missing(problem.NotFound))
	report := f.run()
	text := report.Summary() + string(must(json.Marshal(report)))
	if strings.Contains(text, "hush") || !strings.Contains(text, "random_string.s") || !strings.Contains(text, "Add the drill's -var options") {
		t.Error(text)
	}
}

func (f *fixture) accounts(open func(context.Context, awsclient.Config) (*awsclient.Session, error)) func(providerconfig.Settings) *access.Accounts {
	return func(s providerconfig.Settings) *access.Accounts {
		return access.New(access.Options{Settings: s, Open: open, UI: f})
	}
}

func TestDrillDoesNotSuggestAWriteThatHasJustFailed(t *testing.T) {
	f := enter(t, `resource "aws_sns_topic" "a" {}`)
	f.Estate, f.cli.States["default"], f.aws.Tags[faketopics.ARN("a")] = "shop", faketopics.State("a"), nil
	f.Writes = []retag.Result{{Address: "aws_sns_topic.a", Result: retag.Failed, Why: "sns:TagResource is denied"}}
	f.recovers("", missing(problem.NotFound))
	if text := f.run().Summary(); strings.Contains(text, "ignore_tags") || !strings.Contains(text, "sns:TagResource") {
		t.Error(text)
	}
}

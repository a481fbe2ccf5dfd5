package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/faultproxy"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/respondent"
)

const editedTranscript = `An apply would REPLACE 1 resource, because the code differs from AWS:
  main.tf:1  aws_x.edited  name  "a"; AWS has "b"

Changed main.tf.

An apply would REPLACE 5 resources, because the code differs from AWS:
  main.tf:2  aws_x.follower
    parent: It depends on aws_x.named["a b"], which an apply replaces.
  main.tf:3  aws_x.no_value
    parent: It depends on aws_x.new, which an apply creates.
  modules/x/main.tf:4
  aws_x.named["a b"]
    descr
iption: not set; AWS
      has "launch-wizard-1"
  aws_x.no_line
    name: "a"; AWS has "b"
  main.tf:5  aws_x.short  name  "a"; AWS has "b"

An apply would change 1 value of 1 resource in place:
  main.tf:6  aws_x.updated  size  1; AWS has 2
`

func TestOnlyALineWithAValueExplainsAReplacement(t *testing.T) {
	got := slices.Sorted(slices.Values(explainedReplacements(editedTranscript)))
	if want := []string{"aws_x.follower", `aws_x.named["a b"]`, "aws_x.short"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestPlanOfAnAccount(t *testing.T) {
	var r result
	r.written.Transcript = editedTranscript
	r.checkAccountPlan(letterTruth(), plan{
		"a": {Action: "create"}, "b": {Action: "update"}, "new": {Action: "create"}, "not scored": {Action: "create"},
		"aws_x.short": {Action: "replace"}, "aws_x.updated": {Action: "replace"},
	})
	if len(r.problems) != 2 || !strings.HasSuffix(r.problems[0], "exist\na") || !strings.HasSuffix(r.problems[1], "value\naws_x.updated") {
		t.Errorf("problems: %q", r.problems)
	}
}

func TestADiffThatIsTakenBackFails(t *testing.T) {
	var r result
	r.written.Transcript = "The code is as it was before the diff.\n"
	if r.checkAccountPlan(nil, nil); r.outcome() != failed {
		t.Error(r.details())
	}
}

func TestPushedStateOfAnAccount(t *testing.T) {
	vpc := func(id string) storedInstance { return storedInstance{"aws_vpc", map[string]any{"id": id}} }
	var r result
	r.scoreAccount(letterTruth(), map[string]storedInstance{"a": vpc("A"), "b": vpc("A"), "new": vpc("N"), "not scored": vpc("X")})
	if r.recovered != 1 || r.wrong != 2 || r.missing != 1 || r.outcome() != failed {
		t.Errorf("%d right, %d wrong and %d missing, problems: %q", r.recovered, r.wrong, r.missing, r.problems)
	}
}

func TestAnIDWithAList(t *testing.T) {
	i := storedInstance{"aws_iam_user_group_membership", map[string]any{"id": "terraform-1", "user": "u", "groups": []any{"a", "b"}}}
	if !i.hasID("u/a/b") || i.hasID("u/a/c") {
		t.Errorf("the IDs are %s", i.liveResource())
	}
}

func TestPushedStateAfterALoss(t *testing.T) {
	lost := state{"aws_vpc.a": {"A", true}, "random_id.a": {"R", false}}
	changed := step{plan: plan{"random_id.a": {Action: "create"}}}
	for name, test := range map[string]struct {
		pushed           state
		transcript, want string
		after            step
	}{
		"the same":                 {lost, "", whole, step{}},
		"another plan":             {lost, "", failed, changed},
		"another random value":     {state{"aws_vpc.a": {"A", true}, "random_id.a": {"S", false}}, "", failed, step{}},
		"a loss that is named":     {state{"aws_vpc.a": {"A", true}}, "Lost: random_id.a.", incomplete, changed},
		"a loss that is not named": {state{"aws_vpc.a": {"A", true}}, "Lost: random_id.ab", failed, changed},
	} {
		var r result
		r.written.Transcript = test.transcript
		r.scoreLostState(lost, test.pushed)
		if err := r.checkLastPlan(step{}, test.after); err != nil || r.outcome() != test.want {
			t.Errorf("%s: %v, %s, want %s", name, err, r.details(), test.want)
		}
	}
}

func TestStatusZeroNeedsASafePlanAndNoSkip(t *testing.T) {
	for _, test := range []struct {
		status       int
		answer       respondent.Kind
		action, want string
	}{
		{0, respondent.Yes, "update", whole}, {0, respondent.Skipped, "update", failed},
		{0, respondent.Yes, "replace", failed}, {0, respondent.Yes, "delete", failed}, {1, respondent.Skipped, "replace", whole},
	} {
		var r result
		r.written.Run = respondent.Run{Status: test.status, Answers: []respondent.Answer{{Kind: test.answer}}}
		if r.checkStatus(plan{"a": {Action: test.action}}); r.outcome() != test.want {
			t.Errorf("%+v: %s", test, r.details())
		}
	}
}

func TestOnlyTheBackendMayBeWritten(t *testing.T) {
	b := &backend{bucket: "states", table: "locks"}
	table := func(name string) faultproxy.Call {
		return faultproxy.Call{Service: "dynamodb", Params: map[string][]string{"TableName": {name}}}
	}
	object := func(path string) faultproxy.Call { return faultproxy.Call{Service: "s3", Path: path} }
	if !b.serves(table("locks")) || !b.serves(object("/states/key")) || b.serves(table("orders")) || b.serves(object("/states-2/key")) {
		t.Error("the backend's calls are not told from the others")
	}
}

package recovery

import (
	"maps"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/verdict"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// mustJudge compares the worst effect of each change with some kinds, by address.
func mustJudge(t *testing.T, v *verdict.Verdict, want map[string]verdict.Kind) {
	t.Helper()
	got := map[string]verdict.Kind{}
	for _, c := range v.Changes {
		got[c.Address] = c.Effects[0].Kind
	}
	if !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestVerdictIsTheSameAfterThePush(t *testing.T) {
	p := untaggedProject(t).declare("random_pet.lost").declare("random_pet.unused")
	p.declare("aws_db_instance.db", `identifier = "db"`, "password = random_pet.lost.id")
	p.declare("aws_iam_role.r", `name = "r"`, `description = "mine"`)
	p.add("aws_db_instance", nil, "identifier=db")
	p.add("aws_iam_role", nil, "name=r", "description=wizard")
	want := map[string]verdict.Kind{
		"aws_db_instance.db": verdict.SetsSecret, "aws_iam_role.r": verdict.ChangesValue,
		"random_pet.lost": verdict.RegeneratesValue, "random_pet.unused": verdict.Creates,
	}
	first := p.rebuildState().result
	mustJudge(t, verdict.Predict(first), want)
	p.Prior = first.State
	mustJudge(t, verdict.Predict(p.rebuildState().result), want)
}

func TestVerdictOnImportBlocks(t *testing.T) {
	p := untaggedProject(t).declare("aws_db_instance.db", `identifier = "db"`, `password = "Zq3vK8mW1xTb"`)
	p.declare("aws_s3_bucket.b", `bucket = "b"`, `force_destroy = "true"`)
	p.add("aws_db_instance", nil, "identifier=db")
	p.add("aws_s3_bucket", nil, "bucket=b")
	for _, hash := range []string{"same", "other"} {
		p.declare("aws_lambda_function."+hash, `function_name = "`+hash+`"`, `filename = "f.zip"`, `source_code_hash = "`+hash+`"`)
		p.add("aws_lambda_function", nil, "function_name="+hash, "code_sha256=same")
	}
	mustJudge(t, verdict.Predict(p.rebuildState().result), map[string]verdict.Kind{})
	mustJudge(t, verdict.Predict(p.forImportBlocks().result), map[string]verdict.Kind{
		"aws_db_instance.db": verdict.SetsSecret, "aws_s3_bucket.b": verdict.ChangesState,
		"aws_lambda_function.same": verdict.ChangesState, "aws_lambda_function.other": verdict.UploadsCode,
	})
}

func TestVerdictKnowsWhatTheConfigurationSets(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_role.r", `name = "r"`, `description = "mine"`)
	p.add("aws_iam_role", nil, "name=r", "description=mine")
	result := p.rebuildState().result
	for unknown, want := range map[string]verdict.Kind{"arn": verdict.ChangesState, "description": verdict.NotCompared} {
		entries, err := tfplan.ParseEntries([]byte(`{"format_version": "1.2", "resource_changes": [{"address": "aws_iam_role.r", "mode": "managed",
			"type": "aws_iam_role", "change": {"actions": ["update"], "before": {"` + unknown + `": "a"}, "after": {}, "after_unknown": {"` + unknown + `": true}}}]}`))
		p.check(err)
		mustJudge(t, verdict.Of(verdict.Plan{Changes: result.ChangesOf(entries)}, []report.Instance{}), map[string]verdict.Kind{"aws_iam_role.r": want})
	}
}

func TestNoAdviceIgnoresAValueThatAnAnswerBringsBack(t *testing.T) {
	p := untaggedProject(t).declare("aws_iam_user.u", `name = "u"`).declare(key, "user = aws_iam_user.u.name")
	p.declare("aws_ssm_parameter.p", `name = "p"`, "value = "+key+".secret")
	p.add("aws_iam_user", nil, "name=u")
	p.add("aws_iam_access_key", nil, "user=u")
	p.add("aws_iam_access_key", nil, "user=u")
	p.add("aws_ssm_parameter", nil, "name=p", "value=live")
	r := p.rebuildState()
	for _, advice := range []string{strings.Join(r.instance("aws_ssm_parameter.p").Choices, " "), verdict.Predict(r.result).Changes[0].Effects[0].Prevention} {
		if strings.Contains(advice, "ignore_changes") || !strings.Contains(advice, key) {
			t.Errorf("the advice is %q", advice)
		}
	}
}

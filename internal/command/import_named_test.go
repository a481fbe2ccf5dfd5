package command

import (
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/command/importreport"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

func TestOpenInstanceOfAnotherProviderGetsAdviceAndNoQuestion(t *testing.T) {
	untrue := regexp.MustCompile(`AWS|tag|account|region|open questions|in a terminal`)
	for cause, c := range map[problem.Cause]struct {
		status     match.Status
		afterWrite int
	}{
		problem.NotFound: {match.StatusAbsent, Fine}, problem.OtherOwner: {match.StatusAbsent, Findings}, problem.Unreadable: {match.StatusUnknown, Findings},
	} {
		enter(t, nil)
		out := matched(c.status)
		i := &out.Instances[0]
		i.Address, i.Type, i.IsNamed, i.Cause, i.Choices = "helm_release.a", "helm_release", true, cause, []string{"Connect it."}
		status, text := reportImport(t, io.Discard, out)
		summary := importreport.New(out.Result, true)
		if status != Findings || !strings.Contains(text, "Connect it.") || !strings.Contains(summary.Remaining()[0], "Connect it.") ||
			len(summary.Agenda()) > 0 {
			t.Errorf("%s: got the status %d and %s", cause, status, text)
		}
		status, last := afterPlan(t, *i, planOf(i.Address, "create", "null", "{}"))
		text += last + rebuiltReport(out.Result, advice.Commands{}) + checkDeployment(out.Result)
		if text = strings.Join(strings.Fields(text), " "); status != c.afterWrite || untrue.MatchString(text) || foundNoTags(out.Result) {
			t.Errorf("%s: got the status %d after -write, and %s", cause, status, text)
		}
	}
}

func TestUnreadServerComesBeforeThePush(t *testing.T) {
	for _, readFailed := range []bool{true, false} {
		enter(t, nil)
		out := matched(match.StatusUnknown)
		i := &out.Instances[0]
		i.Address, i.Type, i.IsNamed, i.ReadFailed = "kubernetes_secret_v1.a", "kubernetes_secret_v1", true, readFailed
		steps := recoverySteps{stored: out.Backend, file: "new.tfstate"}.push(&tfstate.File{}, out.Result, false)
		if got := strings.HasPrefix(steps[0].Text, "Do not push yet"); got != readFailed {
			t.Errorf("with ReadFailed %t, the first step is %q", readFailed, steps[0].Text)
		}
	}
}

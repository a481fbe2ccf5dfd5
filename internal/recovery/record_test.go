package recovery

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/recording"
)

// record runs a recovery, and returns the file that it has recorded.
func (p *project) record() (*recovered, []byte) {
	p.t.Helper()
	path := filepath.Join(p.t.TempDir(), "recording.json")
	p.t.Setenv(recording.Variable, path)
	r := p.rebuildState()
	p.check(r.err)
	text, err := os.ReadFile(path)
	p.check(err)
	return r, text
}

// importProject is untaggedProject for a test that sets an environment variable, and so cannot run in parallel.
func importProject(t *testing.T) *project {
	p := newProject(t, "")
	p.provider, p.Estate, p.bare, p.Matching = "", "", true, &Matching{}
	return p
}

func TestRecordingIsSolvedAgainWithTheSameDecisions(t *testing.T) {
	p := importProject(t).network()
	p.randomBuckets()
	p.deployNetwork("staging")
	ours := p.deployNetwork("prod")
	_, text := p.record()
	saved, err := recording.Parse(text)
	p.check(err)
	last, differences := saved.Replay()
	for _, s := range last {
		if id := ours[s.Address]; id != "" && s.ID == id && s.Status == match.StatusProposed && len(s.Rules) > 0 {
			delete(ours, s.Address)
		}
	}
	if len(differences) > 0 || len(ours) > 0 {
		t.Errorf("these are not proposed: %v\nand these decisions differ: %q", ours, differences)
	}

	// The replay really solves: with another tag in the account, the VPC no longer fits.
	saved, err = recording.Parse(bytes.ReplaceAll(text, []byte(`"Name":"staging"`), []byte(`"Name":"prod"`)))
	p.check(err)
	if _, differences = saved.Replay(); len(differences) == 0 {
		t.Error("changed facts give the same decisions")
	}
}

func TestRecordingHasNoSensitiveValue(t *testing.T) {
	const generated, live = "Zq8#kLm2vX9p", "what-a-stranger-stored"
	p := importProject(t).declare("random_password.p", "length = 12")
	p.declare("aws_ssm_parameter.p", `name = "/password"`, "value = random_password.p.result")
	p.declare("aws_ssm_parameter.drifted", `name = "/drifted"`, `value = "the-configured-secret"`)
	p.declare("aws_instance.i", `instance_type = "with ${random_password.p.result}"`, `tags = { Name = "web" }`)
	p.add("aws_ssm_parameter", nil, "name=/password", "value="+generated)
	p.add("aws_ssm_parameter", nil, "name=/drifted", "value="+live)
	p.add("aws_instance", nameTag("web"), "instance_type=with "+generated)
	r, text := p.record()
	r.reports("random_password.p", problem.Recovered, "")
	for _, secret := range []string{generated, live, "the-configured-secret"} {
		if bytes.Contains(text, []byte(secret)) {
			t.Errorf("the recording has %q", secret)
		}
	}
	saved, err := recording.Parse(text)
	p.check(err)
	if last, differences := saved.Replay(); len(last) != 3 || len(differences) > 0 {
		t.Errorf("got %v, with the differences %q", last, differences)
	}
}

func TestDamagedRecordingIsAnError(t *testing.T) {
	for _, text := range []string{"", "{}", `{"steps": 1}`, `{"steps": [{"Graph": {"Instances": [{"Config": {"$value": 7}}]}}`} {
		if _, err := recording.Parse([]byte(text)); err == nil {
			t.Errorf("%q is accepted", text)
		}
	}
}

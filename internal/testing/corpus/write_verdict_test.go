package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/respondent"
)

func TestWhichLostValuesAreGone(t *testing.T) {
	instance := func(resourceType, name, value string) storedInstance {
		return storedInstance{resourceType, map[string]any{name: value}}
	}
	lost := map[string]storedInstance{
		`module.m["a"].random_password.gone[0]`: instance("random_password", "result", "only-in-the-database"),
		"aws_db_instance.a":                     instance("aws_db_instance", "password", "only-in-the-database"),
		"aws_iam_access_key.gone":               instance("aws_iam_access_key", "secret", "returned-once"),
		"random_password.unused":                instance("random_password", "result", "nowhere"),
		"random_password.stored":                instance("random_password", "result", "a<b"),
		"aws_secretsmanager_secret_version.a":   instance("aws_secretsmanager_secret_version", "secret_string", `{"password":"a\u003cb"}`),
		"random_id.in_a_name":                   instance("random_id", "hex", "0a1b"),
	}
	pushed := map[string]storedInstance{"aws_s3_bucket.a": instance("aws_s3_bucket", "bucket", "logs-0a1b")}
	path := filepath.Join(t.TempDir(), lostFile)
	if err := os.WriteFile(path, []byte(`{"resources": [{"instances": [{"dependencies":
		["module.m.random_password.gone", "aws_iam_access_key.gone", "random_password.stored", "random_id.in_a_name"]}]}]}`), 0o600); err != nil {
		t.Fatal(err)
	}
	used, err := readUsedBlocks(path)
	got, want := goneValues(lost, pushed, used), []string{"aws_iam_access_key.gone", `module.m["a"].random_password.gone[0]`}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}

func TestALostStateWithAnEmptyPlanAndAllValuesNeedsStatusZero(t *testing.T) {
	for _, test := range []struct {
		status int
		before plan
		gone   []string
		want   string
	}{
		{0, nil, nil, whole}, {1, nil, nil, failed}, {1, plan{"data.a.b": {Action: "read"}}, nil, failed},
		{1, plan{"a": {Action: "update"}}, nil, whole}, {1, nil, []string{"random_password.a"}, whole},
	} {
		var r result
		r.written.Status = test.status
		if r.checkNeedlessRefusal(test.before, test.gone); r.outcome() != test.want {
			t.Errorf("%+v: %s", test, r.details())
		}
	}
}

func TestTheSecondVerdict(t *testing.T) {
	const printed = "Do not apply yet. The apply sets a new\npassword. Prevent each of these."
	twoHarms := strings.Replace(printed, "Prevent", "The apply stops aws_x.b. Prevent", 1)
	update := decoded[*verdict](t, `{"harmless": true, "changes": [{"address": "aws_x.a", "effects": [{"text": "changes a size"}]}]}`)
	harmful := decoded[*verdict](t, `{"changes": [{"address": "aws_x.a", "effects": [{"text": "sets a new password", "prevention": "Do not."}]}]}`)
	calledNew := []respondent.Answer{{Address: "aws_x.a", Kind: respondent.New}}
	for name, test := range map[string]struct {
		first     respondent.Run
		second    *verdict
		succeeded bool
		want      int
	}{
		"both harmless":            {respondent.Run{}, &verdict{Harmless: true}, true, 0},
		"both harmful":             {respondent.Run{Status: 1, Transcript: printed}, harmful, false, 0},
		"no verdict":               {respondent.Run{}, nil, true, 1},
		"the harm is forgotten":    {respondent.Run{Status: 1, Transcript: printed}, &verdict{Harmless: true}, true, 2},
		"one harm is forgotten":    {respondent.Run{Status: 1, Transcript: twoHarms}, harmful, false, 1},
		"the same update":          {respondent.Run{Transcript: "aws_x.a"}, update, true, 0},
		"another update":           {respondent.Run{Transcript: "aws_x.b"}, update, true, 1},
		"another harm":             {respondent.Run{Status: 1}, harmful, false, 1},
		"status 0 despite a harm":  {respondent.Run{Transcript: printed}, harmful, true, 1},
		"the answer new is absent": {respondent.Run{Answers: calledNew}, harmful, false, 0},
	} {
		if got := compareVerdicts(test.first, test.second, test.succeeded); len(got) != test.want {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func TestANewCloneHasOnlyModulesAndTheState(t *testing.T) {
	dir := t.TempDir()
	stays := map[string]bool{".terraform/modules": true, "terraform.tfstate.d": true, ".terraform/estate": false, ".state-backups": false}
	for name := range stays {
		if err := os.MkdirAll(filepath.Join(dir, name), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	if err := forgetLocalData(dir); err != nil {
		t.Fatal(err)
	}
	for name, want := range stays {
		if _, err := os.Stat(filepath.Join(dir, name)); (err == nil) != want {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestOnlyPlansWithAnotherStateAreScratchPlans(t *testing.T) {
	cli, err := newRecordingCLI(filepath.Join(t.TempDir(), "it's here"), "echo")
	if err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"plan", "-state=a b"}, {"plan", "-out=a"}, {"show", "-state=a"}, {"plan", "-json", "-state=b"}} {
		if out, err := exec.CommandContext(t.Context(), "sh", append([]string{string(cli)}, args...)...).Output(); err != nil || len(out) == 0 {
			t.Fatalf("%q: %q, %v", args, out, err)
		}
	}
	if n, err := cli.scratchPlans(); n != 2 || err != nil {
		t.Errorf("got %d, %v", n, err)
	}
}

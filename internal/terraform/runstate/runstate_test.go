package runstate

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

const oneResource = `{"version":4,"resources":[{"mode":"managed","type":"a","name":"b","instances":[{"private":"aGk="}]}]}`

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func write(t *testing.T, dir, name, text string) string {
	t.Helper()
	path := filepath.Join(dir, name)
	must(t, errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)))
	return path
}

func TestValuesThatCannotBeKnown(t *testing.T) {
	dir := t.TempDir()
	write(t, dir, "main.tf", "variable \"a\" { default = \"x\" }\nvariable \"prompted\" {}")
	for name, c := range map[string]struct {
		here location.Location
		want string
	}{
		"plan":            {location.Location{}, "x"},
		"test":            {location.Location{Test: true}, "unknown"},
		"unreadable plan": {location.Location{Saved: true, PlanFile: "missing"}, "unknown"},
		"no regular file": {location.Location{Variables: []tfcli.Option{{Name: "var-file", Value: os.DevNull}}}, "unknown"},
	} {
		tree, options, err := Open(dir, c.here).Configuration()
		must(t, err)
		if got := variables(tree, options, "a", "prompted"); got["a"] != c.want || got["prompted"] != "unknown" {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestUnreadableStateIsNotEmpty(t *testing.T) {
	tier.Needs(t, tier.Test)
	cli := filepath.Join(t.TempDir(), "missing")
	for name, c := range map[string]struct {
		here    location.Location
		backend string
	}{
		"no CLI":       {location.Location{}, `{}`},
		"test":         {location.Location{Executable: cli, Test: true}, `{}`},
		"missing plan": {location.Location{Executable: cli, Saved: true, PlanFile: "missing"}, `{}`},
		"failed pull":  {location.Location{Executable: cli}, `{"backend":{"type":"s3"}}`},
		"state store":  {location.Location{Executable: cli}, `{"state_store":{"type":"x"}}`},
	} {
		dir := t.TempDir()
		write(t, dir, "main.tf", "")
		write(t, dir, ".terraform/terraform.tfstate", c.backend)
		if s, err := Open(dir, c.here).State(); err == nil {
			t.Errorf("%s: %v", name, s)
		}
	}
}

func TestStateIsReadOncePerCommand(t *testing.T) {
	dir := t.TempDir()
	write(t, dir, "main.tf", "")
	memory := handoff.NewLocalMemory(dir)
	for _, text := range []string{oneResource, `{"version":4}`} {
		write(t, dir, "terraform.tfstate", text)
		s, err := Open(dir, location.Location{Executable: "unused", Memory: memory.Fork()}).State()
		if err != nil || len(s.Objects) != 1 || string(s.Objects[0].Private) != "hi" {
			t.Errorf("%v, %v", s, err)
		}
	}
}

func TestStateFileBeingWritten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for name, c := range map[string]struct {
			text         string
			age, lockAge time.Duration
			empty        bool
		}{
			"created for the lock":     {"", time.Second, time.Millisecond, true},
			"emptied long ago":         {"", time.Hour, 0, true},
			"truncated under the lock": {"", time.Minute, time.Hour, false},
			"truncated without a lock": {"", -time.Minute, 0, false},
			"half written":             {oneResource[:30], time.Hour, 0, false},
		} {
			dir, now := t.TempDir(), time.Now()
			path := write(t, dir, "s", c.text)
			must(t, os.Chtimes(path, now, now.Add(-c.age)))
			if c.lockAge > 0 {
				must(t, os.Chtimes(write(t, dir, ".s.lock.info", "{}"), now, now.Add(-c.lockAge)))
			}
			want := ""
			if !c.empty {
				if _, err := readStateFile(path, 3*rereadPause); err == nil {
					t.Errorf("%s: read as a state", name)
				}
				want = oneResource
				time.AfterFunc(3*rereadPause, func() { _ = os.WriteFile(path, []byte(oneResource), 0o600) })
			}
			if got, err := readStateFile(path, writeTimeout); err != nil || string(got) != want {
				t.Errorf("%s: %q, %v", name, got, err)
			}
		}
	})
}

func TestStateFileWithByteOrderMark(t *testing.T) {
	text, err := readStateFile(write(t, t.TempDir(), "s", "\ufeff"+oneResource), writeTimeout)
	if err != nil || string(text) != oneResource {
		t.Errorf("%q, %v", text, err)
	}
}

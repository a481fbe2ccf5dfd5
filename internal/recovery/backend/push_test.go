package backend

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakecli"
)

func withSerial(state string, serial int) string {
	return strings.Replace(state, `"serial": 5`, fmt.Sprintf(`"serial": %d`, serial), 1)
}

func rebuiltState() string { return withSerial(stateOf("aws_vpc.main", "aws_eip.nat"), 6) }

// pusher is an inspected backend whose CLI accepts any push.
type pusher struct {
	*backend
	stored *Stored
	// onPush replaces the push.
	onPush func(tfcli.Command) error
	pushes []tfcli.Command
}

func newPusher(t *testing.T, b *backend, findings ...Kind) *pusher {
	t.Helper()
	p := &pusher{backend: b, stored: b.mustFind(t, findings...)}
	p.onPush = func(c tfcli.Command) error {
		b.pull = string(c.Stdin)
		return nil
	}
	pull := b.cli.Subcommands["state"]
	b.cli.Subcommands["state"] = func(ctx context.Context, c tfcli.Command) ([]byte, error) {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		} else if c.Args[1] == "pull" {
			return pull(ctx, c)
		}
		p.pushes = append(p.pushes, c)
		return nil, p.onPush(c)
	}
	return p
}

func (p *pusher) store(ctx context.Context) (string, error) {
	return p.stored.Store(ctx, p.cli.In(p.dir), []byte(rebuiltState()))
}

func (p *pusher) write(t *testing.T, name, text string) {
	t.Helper()
	check(t, os.WriteFile(filepath.Join(p.dir, name), []byte(text), 0o600))
}

func (p *pusher) mustRefuse(t *testing.T, phrases ...string) {
	t.Helper()
	if backup, err := p.store(t.Context()); len(p.pushes) > 0 || backup != "" {
		t.Errorf("pushed %d times, and saved %q", len(p.pushes), backup)
	} else {
		mustHaveInOrder(t, fmt.Sprint(err), phrases...)
	}
}

func textOf(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	check(t, err)
	return string(text)
}

func TestOnlyASoundBackendAcceptsAPush(t *testing.T) {
	sound, undeclared, unrelated := stateOf("aws_vpc.main"), stateOf("aws_vpc.main", "aws_eip.a"), stateOf("aws_vpc.main bank")
	for kind, b := range map[Kind]*backend{
		Unparsable:    {local: "{"},
		Undecryptable: {local: encrypted, pull: "!decryption failed for all provided methods"},
		Unrelated:     {local: unrelated, pull: unrelated},
		Undeclared:    {local: undeclared, pull: undeclared},
		Disregarded:   {local: sound, pull: sound, given: &tfstate.State{}},
		Unreadable:    {record: httpBackend, pull: "!403", given: &tfstate.State{}},
		Locked:        {record: s3Record(`"use_lockfile": true,`), answers: canned.Answers{"GetObject": {noSuchKey, held}}},
		DigestMismatch: {record: s3Record(table), answers: canned.Answers{
			"GetObject": {sound, sound}, "GetItem": {digestItem("newer"), "", digestItem("newer"), ""},
		}},
	} {
		t.Run(string(kind), func(t *testing.T) { newPusher(t, b, kind).mustRefuse(t, "checked or repaired first") })
	}
}

func TestStoreSavesTheStateAsItIsStored(t *testing.T) {
	sound := stateOf("aws_vpc.main")
	for name, c := range map[string]struct {
		*backend
		want string
	}{
		"no state":        {&backend{}, ""},
		"local":           {&backend{local: sound + "\n", pull: sound}, sound + "\n"},
		"encrypted":       {&backend{local: encrypted, pull: sound}, encrypted},
		"another backend": {&backend{record: httpBackend, pull: sound}, sound},
	} {
		t.Run(name, func(t *testing.T) {
			backup, err := newPusher(t, c.backend).store(t.Context())
			if check(t, err); c.pull != rebuiltState() {
				t.Errorf("the backend has %s", c.pull)
			}
			if (backup == "") != (c.want == "") || backup != "" && textOf(t, backup) != c.want {
				t.Errorf("the copy %q is not %q", backup, c.want)
			}
		})
	}
}

func TestPulledStateIsEncryptedBeforeItIsSaved(t *testing.T) {
	sound := stateOf("aws_vpc.main")
	for name, b := range map[string]*backend{
		"TF_ENCRYPTION": {record: httpBackend, pull: sound},
		"block":         {record: httpBackend, pull: sound, more: "terraform {\n encryption {}\n}"},
	} {
		t.Run(name, func(t *testing.T) {
			if b.more == "" {
				t.Setenv(name, "state {}")
			}
			p := newPusher(t, b)
			toBackend := p.onPush
			p.onPush = func(c tfcli.Command) error {
				if data := fakecli.Getenv(c, "TF_DATA_DIR"); data != "" {
					return os.WriteFile(filepath.Join(data, "..", "state"), []byte(encrypted), 0o600)
				}
				return toBackend(c)
			}
			backup, err := p.store(t.Context())
			if check(t, err); textOf(t, backup) != encrypted || string(p.pushes[0].Stdin) != sound {
				t.Errorf("the copy is %s", textOf(t, backup))
			}
		})
	}
}

func TestCopiesArePrivateIgnoredAndKept(t *testing.T) {
	unit, now := t.TempDir(), time.Now()
	var paths []string
	for n := range 3 {
		path, err := saveBackup(filepath.Join(unit, ".terragrunt-cache", "a", "b"), fmt.Append(nil, n), now)
		check(t, err)
		paths = append(paths, path)
	}
	for n, path := range paths {
		info, err := os.Stat(path)
		check(t, err)
		isIgnored, _ := filepath.Match(filepath.Join(unit, backupDir, "*.tfstate.*"), path)
		if !isIgnored || textOf(t, path) != fmt.Sprint(n) || runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
			t.Errorf("%s has the mode %v and the text %q", path, info.Mode(), textOf(t, path))
		}
	}
	if got := textOf(t, filepath.Join(unit, backupDir, ".gitignore")); got != "*\n" {
		t.Errorf(".gitignore has %q", got)
	}
}

func TestNothingIsPushedWithoutACopy(t *testing.T) {
	sound := stateOf("aws_vpc.main")
	p := newPusher(t, &backend{local: sound, pull: sound})
	p.write(t, backupDir, "")
	p.mustRefuse(t, "Saving a copy")
}

func TestChangedStateIsNotOverwritten(t *testing.T) {
	sound := stateOf("aws_vpc.main")
	for name, c := range map[string]struct{ before, now string }{
		"first apply":      {"", sound},
		"only outputs":     {"", `{"version": 4, "outputs": {"vpc": {}}}`},
		"later apply":      {sound, withSerial(sound, 6)},
		"destroy":          {sound, withSerial(stateOf(), 6)},
		"deleted":          {sound, ""},
		"older version":    {sound, withSerial(sound, 4)},
		"another lineage":  {sound, strings.Replace(sound, `"lineage": "a"`, `"lineage": "b"`, 1)},
		"with same serial": {sound, stateOf("aws_eip.nat")},
	} {
		for _, record := range []string{"", httpBackend} {
			t.Run(name, func(t *testing.T) {
				p := newPusher(t, &backend{record: record, local: c.before, pull: c.before})
				p.pull = c.now
				p.write(t, "terraform.tfstate", c.now)
				p.mustRefuse(t, "Another run has written")
			})
		}
	}
}

func TestEmptyStateOfANewWorkspaceIsNoChange(t *testing.T) {
	p := newPusher(t, &backend{record: httpBackend})
	p.pull = stateOf()
	_, err := p.store(t.Context())
	check(t, err)
}

func TestNothingIsPushedToAnotherSelection(t *testing.T) {
	for file, text := range map[string]string{"environment": "prod", "terraform.tfstate": `{"backend": ` + httpBackend + `}`} {
		p := newPusher(t, &backend{})
		p.write(t, ".terraform/"+file, text)
		p.mustRefuse(t, "Another workspace or backend")
	}
}

func TestLockThatWasTakenSinceNamesItsHolder(t *testing.T) {
	b := &backend{record: s3Record(`"use_lockfile": true,`), answers: canned.Answers{"GetObject": {noSuchKey, noSuchKey, noSuchKey, held}}}
	newPusher(t, b).mustRefuse(t, `"ci" took it`, "Nothing was written to s3://b/k")
}

func TestPushedSerialFollowsTheStoredOne(t *testing.T) {
	old := withSerial(stateOf("aws_vpc.main"), 2)
	p := newPusher(t, &backend{local: old, pull: old, given: &tfstate.State{Lineage: "a", Serial: 5}})
	_, err := p.store(t.Context())
	if check(t, err); !strings.Contains(p.pull, `"serial": 3,`) {
		t.Errorf("pushed %s", p.pull)
	}
}

func TestOutcomeOfAPushIsReadBack(t *testing.T) {
	sound, other := stateOf("aws_vpc.main"), withSerial(stateOf("aws_eip.nat"), 6)
	const lockError = "Error: Error acquiring the state lock\n\nLock Info:\n  ID:        1-2\n  Who:       ci@runner\n"
	for name, c := range map[string]struct {
		failure, after string
		want           []string
	}{
		"denied":           {"Error: 403", sound, []string{"Nothing was written", "403"}},
		"lock denied":      {"Error: Error acquiring the state lock: 403", sound, []string{"The push failed", "403"}},
		"locked":           {lockError, sound, []string{"ci@runner", "Nothing was written", "force-unlock 1-2"}},
		"concurrent apply": {"Error: same serial", other, []string{"Another run has written"}},
		"unlock failed":    {"Error: releasing", rebuiltState(), []string{"The new state is in", "releasing", backupDir}},
		"cut short":        {"Error: disk full", "!not JSON", []string{"not known whether", "disk full", backupDir}},
		"lost":             {"", sound, []string{"now has another one", backupDir}},
		"unreadable":       {"", "!expired", []string{"not known whether", "expired"}},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPusher(t, &backend{record: httpBackend, pull: sound})
			p.onPush = func(tfcli.Command) error {
				if p.pull = c.after; c.failure != "" {
					return fakecli.Failure(c.failure)
				}
				return nil
			}
			backup, err := p.store(t.Context())
			if mustHaveInOrder(t, fmt.Sprint(err), c.want...); len(p.pushes) != 1 || textOf(t, backup) != sound {
				t.Errorf("pushed %d times, and saved %s", len(p.pushes), textOf(t, backup))
			}
		})
	}
}

func TestInterruptStopsOnlyAPushThatHasNotBegun(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	p := newPusher(t, &backend{})
	push := p.onPush
	p.onPush = func(c tfcli.Command) error {
		cancel()
		return push(c)
	}
	_, err := p.store(ctx)
	check(t, err)
	if p = newPusher(t, &backend{}); !errors.Is(second(p.store(ctx)), context.Canceled) || len(p.pushes) > 0 {
		t.Errorf("pushed %d times after the interrupt", len(p.pushes))
	}
}

func second(_ string, err error) error { return err }

func TestPushIsLockedAndNeverForced(t *testing.T) {
	t.Setenv("TF_CLI_ARGS", "-lock=false")
	t.Setenv("TF_CLI_ARGS_state_push", "-force")
	t.Setenv("TF_CLI_ARGS_plan", "-var=key=1")
	p := newPusher(t, &backend{})
	_, err := p.store(t.Context())
	check(t, err)
	c := p.pushes[0]
	if got := strings.Join(c.Args, " "); got != "state push -no-color -lock=true -lock-timeout=0s -var=key=1 -" || !c.Detached ||
		slices.ContainsFunc(c.Env, func(entry string) bool { return strings.HasPrefix(entry, "TF_CLI_ARGS") }) {
		t.Errorf("ran %q with TF_CLI_ARGS=%q, detached: %t", got, fakecli.Getenv(c, "TF_CLI_ARGS"), c.Detached)
	}
}

package backend

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// localStore is the path of a local backend's state.
type localStore string

func (s localStore) backup() string { return string(s) + ".backup" }

func (s localStore) read(context.Context) (c contents) {
	state, err := input.ReadFile(string(s), input.MaxState)
	if c.known = err == nil || errors.Is(err, fs.ErrNotExist); c.known {
		c.state = state
	}
	// The operating system holds the lock itself, and releases it when the process ends. This file only describes it.
	dir, name := filepath.Split(string(s))
	if name[0] == '.' {
		name = name[1:]
	}
	path := filepath.Join(dir, "."+name+".lock.info")
	if text, err := input.ReadFile(path, input.MaxState); err == nil {
		c.locks = []lock{parseLock(text, path)}
		c.locks[0].hasEnded = !mayBeLocked(string(s))
	}
	return c
}

// save includes the backup, which the push overwrites.
func (s localStore) save(_ contents, prefix string) []advice.Step {
	step := advice.Do(saveText)
	for _, suffix := range []string{"", ".backup"} {
		from, to := string(s)+suffix, prefix+stateSuffix+suffix
		if info, err := os.Stat(from); err == nil && info.Size() > 0 {
			step.Commands = append(step.Commands, ifNew(to, "cp -p "+advice.Quote(from)+" "+advice.Quote(to)))
		}
	}
	if len(step.Commands) == 0 {
		return nil
	}
	return []advice.Step{step}
}

func (s localStore) unchanged(_ contents, saved string) string {
	return "cmp " + advice.Quote(string(s)) + " " + advice.Quote(saved)
}

// clear empties the file, which keeps its permissions and any link to it.
func (s localStore) clear(c contents, saved string) advice.Step {
	return advice.Do(clearText, s.unchanged(c, saved)+" && cp /dev/null "+advice.Quote(string(s)))
}

func (s localStore) backups() advice.Step {
	if state, err := tfstate.ReadFile(s.backup()); err == nil && len(state.Objects) > 0 {
		return advice.Do("An earlier version is in " + s.backup() + ". It has the values that exist nowhere else. If it is this " +
			"configuration's, run " + advice.ThisCommand + " again with that file as -state.")
	}
	return advice.Do("Look for a backup of the state. " + useBackup)
}

package runstate

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

const (
	// writeTimeout limits the wait for the CLI to finish writing a state file.
	writeTimeout = 10 * time.Second
	// quietPeriod is how long an unlocked file must have been empty to count as an empty state.
	quietPeriod = 2 * time.Second
	rereadPause = 20 * time.Millisecond
)

func (r *Run) readState() (*tfstate.State, error) {
	if r.here.Test {
		return nil, errors.New("the test command keeps its state in memory, where a provider cannot read it")
	}
	if !r.here.Saved {
		return r.storedState()
	}
	p, err := r.plan()
	if err != nil {
		return nil, err
	}
	return p.PriorState() // to which the CLI has applied the moves
}

// storedState returns the backend's state with the moves applied.
func (r *Run) storedState() (*tfstate.State, error) {
	if r.here.Executable == "" {
		return nil, errNoCLI
	}
	tree, _, err := r.Configuration()
	if err != nil {
		return nil, err
	}
	var s *tfstate.State
	text, err := r.shared("state", func() (text []byte, err error) {
		text, s, err = r.readBackend(tree)
		return text, err
	})
	if err == nil && s == nil {
		s, err = tfstate.OrEmpty(tfstate.Parse(text))
	}
	if err != nil {
		return nil, fmt.Errorf("reading the state: %w", err)
	}
	return tree.Moved(s), nil
}

// readBackend returns the stored state, and also its parsed form if that was needed to check it.
func (r *Run) readBackend(tree *configuration.Tree) ([]byte, *tfstate.State, error) {
	backend, err := location.ReadBackend(tfcli.DataDir(r.dir))
	if err != nil {
		return nil, nil, err
	}
	if backend.Type != "local" || backend.StateStore || lacksBackend(tree, backend) {
		text, err := r.runCLI(tfcli.CLI.PullState)
		return text, nil, err
	}
	path := tree.StatePath(backend)
	if r.here.StateFile != "" {
		path = r.path(r.here.StateFile)
	}
	text, err := readStateFile(path, writeTimeout)
	if err != nil {
		return nil, nil, err
	}
	if s, err := tfstate.OrEmpty(tfstate.Parse(text)); err == nil {
		return text, s, nil
	}
	if r.here.StateFile != "" {
		return nil, nil, fmt.Errorf("%s is encrypted or in another format, and `state pull` has no -state option", path)
	}
	if text, err = r.runCLI(tfcli.CLI.PullState); err == nil && len(text) == 0 {
		return nil, nil, fmt.Errorf("`state pull` printed nothing, although %s is not empty", path)
	}
	return text, nil, err
}

// readStateFile returns a complete JSON document, or nothing if there is no state. The CLI truncates the file and then
// writes it, so only two equal reads in a row count.
func readStateFile(path string, timeout time.Duration) ([]byte, error) {
	var previous []byte
	var wasComplete bool
	for start, pass := time.Now(), 1; ; pass++ {
		text, err := input.ReadFile(path, input.MaxState)
		if errors.Is(err, fs.ErrNotExist) {
			return nil, nil
		} else if err != nil {
			return nil, err
		}
		text = input.ToUTF8(text)
		repeated := wasComplete && bytes.Equal(text, previous)
		if repeated && len(text) > 0 {
			return text, nil
		}
		if err := input.CheckJSON(text); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		complete := json.Valid(text) || len(text) == 0 && staysEmpty(path)
		if complete && repeated {
			return text, nil
		}
		if pass > 1 && time.Since(start) > timeout { // one pass over a large file can take that long
			return nil, fmt.Errorf("%s is incomplete or still being written after %s", path, timeout)
		}
		previous, wasComplete = text, complete
		time.Sleep(rereadPause)
	}
}

// staysEmpty reports whether an empty file means that there is no state. To lock a missing state the CLI creates an
// empty file, and then the lock information. A file that was emptied after that is being rewritten.
func staysEmpty(path string) bool {
	file, err := os.Stat(path)
	if err != nil || file.Size() > 0 {
		return false
	}
	if lock, err := os.Stat(filepath.Join(filepath.Dir(path), "."+filepath.Base(path)+".lock.info")); err == nil {
		return !file.ModTime().After(lock.ModTime())
	}
	return time.Since(file.ModTime()) > quietPeriod
}

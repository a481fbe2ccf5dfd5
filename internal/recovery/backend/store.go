package backend

import (
	"cmp"
	"context"
	"crypto/md5" //nolint:gosec // G501: the S3 backend's checksum.
	"encoding/hex"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// store is one workspace of a backend. Its methods other than read return commands for the user.
type store interface {
	read(ctx context.Context) contents
	// save copies the contents to files whose names start with prefix, the state to prefix+stateSuffix.
	save(c contents, prefix string) []advice.Step
	// unchanged is a condition: the copy exists, and the state has not been written since.
	unchanged(c contents, saved string) string
	// clear removes the state, if it is unchanged.
	clear(c contents, saved string) advice.Step
	// backups tells where an earlier version may be.
	backups() advice.Step
}

const stateSuffix = ".tfstate"

// contents are what a direct read has found.
type contents struct {
	// known is set if the state was read, or does not exist.
	known bool
	state []byte
	// missingWorkspace is set if a workspace other than the default one has no state.
	missingWorkspace bool
	etag, digest     string
	locks            []lock
	unchecked        []string
}

func (c contents) digestDiffers() bool {
	return c.known && c.digest != "" && (len(c.state) == 0 || c.digest != digestOf(c.state))
}

func digestOf(data []byte) string {
	sum := md5.Sum(data) //nolint:gosec // G401: the S3 backend's checksum.
	return hex.EncodeToString(sum[:])
}

// heldLock returns a lock that may still keep the CLI from writing, or nil.
func (c contents) heldLock() *lock {
	if at := slices.IndexFunc(c.locks, func(l lock) bool { return !l.hasEnded }); at >= 0 {
		return &c.locks[at]
	}
	return nil
}

// selection is what decides which state the CLI uses in a directory.
type selection struct {
	backend   location.Backend
	workspace string
}

func readSelection(dir string) (s selection, err error) {
	data := tfcli.DataDir(dir)
	if s.backend, err = location.ReadBackend(data); err == nil {
		s.workspace, err = tfcli.Workspace(data)
	}
	return s, err
}

// newStored chooses the store for the backend that init has recorded.
func newStored(o Options) (*Stored, error) {
	selected, err := readSelection(o.CLI.Dir)
	if err != nil {
		return nil, err
	}
	backend, workspace := selected.backend, selected.workspace
	configured := cmp.Or(o.Tree.Root.Backend.Type, "local")
	s := &Stored{Type: backend.Type, Findings: []Finding{}, selection: selected, mayEncrypt: o.Tree.MayEncrypt()}
	switch {
	case backend.Type == "s3":
		bucket := newS3Store(backend, workspace, o.Open)
		s.store, s.Location = bucket, "s3://"+bucket.path()
	case backend.Type == "local" && configured == "local" && !backend.StateStore:
		file := localStore(o.Tree.StatePath(backend))
		s.store, s.Location = file, string(file)
	default:
		s.store, s.Location = otherStore{}, backend.Describe(workspace, o.CLI.Dir)
	}
	return s, nil
}

// Key goes into the names of the files that are kept for the state. Released versions have used the same text, so it must not change.
func (s *Stored) Key() string {
	if s.store == (otherStore{}) {
		return fmt.Sprintf("the state of the workspace %q", s.selection.workspace)
	}
	return s.Location
}

// lock is what the CLI records about the holder of a lock.
type lock struct {
	ID, Operation, Who string
	Created            time.Time
	// place names where it is. save copies it to the file that is appended, and remove deletes it without the CLI.
	place, save, remove string
	// hasEnded is set if only the description is left of a local lock, whose process was killed.
	hasEnded bool
}

var lockID = regexp.MustCompile(`^\w[\w.:-]*$`)

// parseLock accepts any text, because a lock that cannot be parsed still locks.
func parseLock(text []byte, place string) (l lock) {
	if json.Unmarshal(text, &l) != nil || !lockID.MatchString(l.ID) {
		l = lock{}
	}
	l.place = place
	return l
}

func (l lock) describe() string {
	if l.ID == "" {
		return "There is a lock in " + l.place + ", which does not name its holder."
	}
	return fmt.Sprintf("There is a lock in %s. %q took it at %s for %q, with the ID %s.",
		l.place, l.Who, l.Created.UTC().Format("2006-01-02 15:04 MST"), l.Operation, l.ID)
}

// ifNew returns a command that runs only if a copy does not exist yet, so that repeating the steps cannot overwrite it.
func ifNew(file, command string) string {
	return "test ! -s " + advice.Quote(file) + " && " + command
}

// otherStore is a backend that only the CLI reads.
type otherStore struct{}

func (otherStore) read(context.Context) contents { return contents{} }

func (otherStore) save(_ contents, prefix string) []advice.Step {
	return []advice.Step{advice.Do("Download the stored state to " + prefix + stateSuffix + " with the backend's own tools, because the " +
		"CLI cannot read it.")}
}

func (otherStore) unchanged(_ contents, saved string) string {
	return "test -s " + advice.Quote(saved)
}

func (otherStore) clear(contents, string) advice.Step {
	return advice.Do("When you have the copy, delete the stored state of this workspace with the backend's own tools. The CLI " +
		"does not push over a state that it cannot read, even with -force.")
}

func (otherStore) backups() advice.Step {
	return advice.Do("Look for an earlier version in the backend, or in its backups. " + useBackup)
}

const useBackup = "It has the values that exist nowhere else. If there is a sound one, download it, and run " +
	advice.ThisCommand + " again with that file as -state."

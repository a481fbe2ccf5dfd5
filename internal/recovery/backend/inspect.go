// Package backend finds out what a backend holds before a recovery, and which steps put a rebuilt state there. The local
// and S3 backends are read directly, and the others through the CLI. Only Store writes, through the CLI, and only to a sound backend.
//
// Nothing in a backend proves that its contents are expendable: an unrelated state may be another team's, a lock may be
// that of a running apply, and a key may only be mistyped. So the steps begin with a copy and with what to check, and a
// command that overwrites fails without the copy. The commands of all steps run in one shell. The texts have
// advice.ThisCommand, which the caller fills in.
package backend

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Options select the backend, and tell which states belong to the configuration.
type Options struct {
	CLI  tfcli.CLI
	Tree *configuration.Tree
	// Estates are those of the configuration. Another configuration may still use its PreviousEstates, as after a split.
	Estates, PreviousEstates []string
	// Given is the state that the user gave instead of the stored one, or nil.
	Given *tfstate.State
	// Open connects to AWS with settings in the form of a provider block.
	Open func(context.Context, cty.Value) (*awsclient.Session, error)
	// Pause is how long a write may take to reach the digest after the state.
	Pause time.Duration
}

// Kind classifies a finding.
type Kind string

// The kinds of finding.
const (
	// Unparsable is a truncated state, or anything else that the CLI cannot parse.
	Unparsable Kind = "unparsable"
	// Undecryptable is a state that the configured key does not decrypt.
	Undecryptable Kind = "undecryptable"
	// Unrelated is the state of another estate or configuration.
	Unrelated Kind = "unrelated"
	// Undeclared is a state that is kept, although some of its instances may be another configuration's.
	Undeclared Kind = "undeclared"
	// OtherLocation is a state that is kept, although it was moved or copied here.
	OtherLocation Kind = "other_location"
	// Disregarded is a sound state that is newer than the given one, or of another lineage.
	Disregarded Kind = "disregarded"
	// Unreadable is a failed read, which shows nothing about the state.
	Unreadable Kind = "unreadable"
	// DigestMismatch is a digest in DynamoDB that is not that of the state in S3.
	DigestMismatch Kind = "digest_mismatch"
	// Locked is a lock, which may be stale.
	Locked Kind = "locked"
)

// Finding is something in the backend that a plain push would fail on or overwrite.
type Finding struct {
	Kind   Kind   `json:"kind"`
	Detail string `json:"detail"`
}

// Stored is what a backend holds.
type Stored struct {
	// Type is the backend's type, and Location the file or object of the selected workspace, or a description without credentials.
	Type     string    `json:"type"`
	Location string    `json:"location"`
	Findings []Finding `json:"findings"`
	// Unchecked has a sentence for each part of the backend that could not be read directly.
	Unchecked []string `json:"unchecked,omitempty"`
	// OtherWorkspaces are the names of the backend's other workspaces, sorted. ReadWorkspaces sets them.
	OtherWorkspaces []string `json:"other_workspaces,omitempty"`
	// Remaining is the stored state if a recovery may keep its instances, and otherwise empty.
	Remaining []byte `json:"-"`
	// Encrypted is set if OpenTofu is known to have encrypted the state.
	Encrypted bool `json:"-"`
	// NeedsRepair is set if the state may be sound, but cannot be read before the digest is removed.
	NeedsRepair bool `json:"-"`

	store     store
	selection selection
	contents  contents
	// pulled is the stored state in the clear, if it could be read.
	pulled []byte
	// evidence is about a state that is kept or on trial, and onTrial is for OnTrial.
	evidence evidence
	onTrial  []byte
	// mayEncrypt is set if OpenTofu has encryption settings.
	mayEncrypt bool
}

// Has reports whether there is a finding of one of the kinds.
func (s *Stored) Has(kinds ...Kind) bool {
	return slices.ContainsFunc(s.Findings, func(f Finding) bool { return slices.Contains(kinds, f.Kind) })
}

// StopsInit reports whether init fails, because it reads the state.
func (s *Stored) StopsInit() bool { return s.Has(Unparsable, Undecryptable, DigestMismatch) }

func (s *Stored) add(kind Kind, format string, args ...any) {
	s.Findings = append(s.Findings, Finding{kind, fmt.Sprintf(format, args...)})
}

// Inspect reads the backend. Without a given state, it is an error if the stored one could not be read and may be sound.
func Inspect(ctx context.Context, o Options) (*Stored, error) {
	s, err := newStored(o)
	if err != nil {
		return nil, err
	}
	if s.contents, err = readSettled(ctx, s.store, o.Pause); err != nil {
		return nil, err
	}
	s.Unchecked = s.contents.unchecked
	if s.pulled, err = s.readState(ctx, o); err != nil {
		return nil, err
	}
	if err := s.judge(o, s.pulled); err != nil {
		return nil, err
	}
	if c := s.contents; c.digestDiffers() && len(c.state) == 0 {
		s.add(DigestMismatch, "The state is deleted or empty, but DynamoDB still has its digest, %q.", c.digest)
	} else if c.digestDiffers() {
		s.add(DigestMismatch, "The state is not the one that the CLI wrote last: its digest is %q, and DynamoDB has %q.",
			digestOf(c.state), c.digest)
	}
	for _, l := range s.contents.locks {
		s.add(Locked, "%s", l.describe())
	}
	return s, nil
}

// readSettled reads twice if the digest differs, because the CLI writes it after the state.
func readSettled(ctx context.Context, from store, pause time.Duration) (contents, error) {
	first := from.read(ctx)
	if !first.digestDiffers() {
		return first, context.Cause(ctx)
	}
	select {
	case <-ctx.Done():
		return first, context.Cause(ctx)
	case <-time.After(pause):
	}
	second := from.read(ctx)
	if second.digest != first.digest || digestOf(second.state) != digestOf(first.state) {
		return second, diagnostics.Error("State is being written",
			"The stored state or its digest changed between two reads, so another run is probably writing it.",
			"Let that run finish, and check with a plan whether you still need a recovery.")
	}
	return second, nil
}

// readState returns the stored state in the clear, or nothing and a finding.
func (s *Stored) readState(ctx context.Context, o Options) ([]byte, error) {
	c := s.contents
	_, invalid := tfstate.OrEmpty(tfstate.Parse(c.state))
	encrypted := errors.Is(invalid, tfstate.ErrEncrypted)
	s.Encrypted = encrypted
	switch needsCLI := encrypted || errors.Is(invalid, tfstate.ErrVersion); {
	case invalid != nil && !needsCLI:
		s.add(Unparsable, "The stored state is %s (%d bytes). The recovery does not use it.", damage(c.state), len(c.state))
		return nil, nil
	case len(c.state) > 0 && !json.Valid(c.state):
		s.add(Unparsable, "The stored state is blank or not plain UTF-8, so the CLI cannot parse it.")
		return c.state, nil
	case c.digestDiffers() && needsCLI:
		s.NeedsRepair = true
		return nil, nil
	case c.digestDiffers():
		return c.state, nil
	case c.missingWorkspace: // `state pull` would lock the backend, and store an empty state
		return nil, nil
	case s.store == otherStore{} && o.CLI.LacksWorkspace(ctx): // not for S3, where a denied listing looks like an empty one
		return nil, nil
	}
	text, err := o.CLI.PullState(ctx)
	broken, isBroken := errors.AsType[*tfcli.ConfigurationError](tfcli.InParagraphs(err))
	switch {
	case err == nil, ctx.Err() != nil:
		return text, err
	case (encrypted || !c.known) && wrongKey.MatchString(err.Error()),
		encrypted && o.Given != nil && noKey.MatchString(err.Error()):
		s.add(Undecryptable, "The stored state is encrypted, and this run has no key that decrypts it. The recovery does not use it.")
	case !c.known && notJSON.MatchString(err.Error()):
		s.add(Unparsable, "The CLI cannot parse the stored state, which may be truncated. The recovery does not use it.")
	case isBroken && (o.Given == nil || !broken.NeedsInit): // a recovery of native types needs no installed provider
		return nil, broken
	case o.Given != nil:
		s.add(Unreadable, "The stored state could not be read, and may be sound: %s", err)
	default:
		return nil, s.readFailure(o.CLI, err, encrypted || noKey.MatchString(err.Error()))
	}
	return nil, nil
}

// The CLIs report these only as text. Any other error shows nothing about the state.
var (
	wrongKey = regexp.MustCompile(`decryption failed for all provided methods`)
	noKey    = regexp.MustCompile(`(?i)encryption (key|configuration)|does not have a "version" attribute`)
	notJSON  = regexp.MustCompile(`state file could not be parsed as JSON|invalid data format for decryption`)
)

func damage(state []byte) string {
	var value any
	err := json.Unmarshal(state, &value)
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok && strings.HasPrefix(syntax.Error(), "unexpected end") {
		return "damaged: it is truncated"
	}
	return "damaged, or is not a state"
}

func (s *Stored) readFailure(cli tfcli.CLI, err error, mayBeEncrypted bool) error {
	next := fmt.Sprintf("That does not show that the state is damaged. Check the credentials and the backend's settings. If the "+
		"directory is not initialized, run `%s init`. To rebuild the state without the stored one, give an empty file as -state.",
		cli.Name())
	if mayBeEncrypted {
		next = "If it is encrypted, that does not show that the key is lost. Use OpenTofu, and check TF_ENCRYPTION, the variables " +
			"and your access to the key. If the key is lost, configure a new one and run this command again, with an empty file " +
			"as -state."
	}
	failure := fmt.Sprintf("Reading %s failed: %s", s.Location, tfcli.InParagraphs(err))
	return diagnostics.Error("Stored state cannot be read", failure, next)
}

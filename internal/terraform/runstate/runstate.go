// Package runstate reads what the CLI knows about the running command and does not send to a provider: the
// configuration with its variables, the state, and the changes of a saved plan. It writes nothing to disk.
package runstate

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Run is one CLI command. It reads everything at first use and only once, and is safe for concurrent use. Callers
// must not modify the results.
type Run struct {
	dir  string
	here location.Location

	plan   func() (*tfplan.Plan, error)
	config func() (loaded, error)
	state  func() (*tfstate.State, error)
}

type loaded struct {
	tree    *configuration.Tree
	options configuration.Options
}

// Open returns the command that runs in the root module directory dir.
func Open(dir string, here location.Location) *Run {
	r := &Run{dir: dir, here: here}
	r.plan, r.config, r.state = sync.OnceValues(r.readPlan), sync.OnceValues(r.load), sync.OnceValues(r.readState)
	return r
}

// Configuration returns the configuration and the values of its variables. Both come from the saved plan if there is
// one; if that is encrypted, the files come from the directory. Values that cannot be known evaluate as unknown.
func (r *Run) Configuration() (*configuration.Tree, configuration.Options, error) {
	l, err := r.config()
	return l.tree, l.options, err
}

// State returns the state before the command's changes, with moves applied to its addresses.
//
// Without a saved plan, the first call in any process of the command reads the backend, and all later calls get that
// result. Make the first call in the plan phase: during the apply the backend may already contain some changes.
func (r *Run) State() (*tfstate.State, error) { return r.state() }

// Changes returns what the saved plan being applied does to managed resources, without no-ops and deposed objects.
// It returns nil if the command applies no saved plan.
func (r *Run) Changes() ([]tfplan.Change, error) {
	if !r.here.Saved {
		return nil, nil
	}
	p, err := r.plan()
	if err != nil {
		return nil, err
	}
	return p.Changes, nil
}

func (r *Run) load() (loaded, error) {
	var p *tfplan.Plan
	if r.here.Saved {
		p, _ = r.plan() // State and Changes report the error; the directory still provides what needs no variable
	}
	tree, err := r.loadTree(p)
	if err != nil {
		return loaded{}, fmt.Errorf("reading the configuration: %w", err)
	}
	values, known := r.values(tree, p)
	isUnknown := func(v *configuration.Variable) bool { return !known || tree.IsEphemeral(v) || values.Lacks(v) }
	return loaded{tree, configuration.Options{Values: values, Assumptions: configuration.Assumptions{IsUnknown: isUnknown}}}, nil
}

func (r *Run) loadTree(p *tfplan.Plan) (*configuration.Tree, error) {
	if p != nil && p.Snapshot != nil {
		tree, diags := configuration.LoadSnapshot(r.dir, r.here.Tool, p.Snapshot)
		return tree, errors.Join(diags.Errs()...)
	}
	tree, diags := configuration.Load(r.dir, r.here.Tool)
	return tree, errors.Join(diags.Errs()...)
}

// values returns false if any variable may have a value that cannot be seen from here.
func (r *Run) values(tree *configuration.Tree, p *tfplan.Plan) (configuration.Values, bool) {
	if p != nil {
		return configuration.KnownValues(tree, p.Variables), true
	}
	options := tfcli.Rereadable(r.dir, r.here.Variables)
	if r.here.Saved || r.here.Test || len(options) < len(r.here.Variables) {
		return configuration.Values{}, false
	}
	values, diags := configuration.ReadValues(tree, os.Environ(), options)
	for _, d := range diags {
		if _, prompted := configuration.MismatchedVariable(d); d.Severity == hcl.DiagError && !prompted {
			return values, false
		}
	}
	return values, true
}

// path resolves a path of the command line.
func (r *Run) path(name string) string { return tfcli.Resolve(r.dir, name) }

// shared reads once for all processes of the command. A failure is shared too, so that plan and apply decide alike.
func (r *Run) shared(key string, read func() ([]byte, error)) ([]byte, error) {
	result := r.here.Memory.Shared(key, func() string {
		text, err := read()
		if err != nil {
			return "error:" + err.Error()
		}
		return "ok:" + string(text)
	})
	status, text, _ := strings.Cut(result, ":")
	if status != "ok" {
		return nil, errors.New(text)
	}
	return []byte(text), nil
}

// Package hcp reads a workspace of HCP Terraform or Terraform Enterprise: where its plans run, and which values its runs give to
// the root module's variables.
//
// It makes the API calls that the CLI makes, with the CLI's token. `console` cannot stand in for them: it locks the workspace, lets
// a local tfvars file override the workspace although a run does not, and fetches nothing with OpenTofu or the remote backend.
package hcp

import (
	"context"
	"errors"
	"os"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Workspace is a workspace whose plans run on HCP Terraform's machines or on an agent, or may do so.
type Workspace struct {
	location.Remote
	// Unread is why the workspace or its variables could not be read, or nil.
	Unread error
	// WhyNoPlan is why the CLI cannot return a plan of the workspace, as a clause, or "" if nothing is known to prevent that.
	WhyNoPlan string
	// IgnoresLocalValues is set if no apply gets the values of -var, -var-file and TF_VAR_ from the user's machine.
	IgnoresLocalValues bool
	variables          []variable
}

// Read returns the workspace that a backend maps the selected one to, or nil if plans are known to run on this machine.
func Read(ctx context.Context, tool tfcli.Tool, backend location.Backend, selected string) *Workspace {
	remote, ok := backend.Remote(selected)
	if !ok || os.Getenv("TF_FORCE_LOCAL_BACKEND") != "" {
		return nil
	}
	w := &Workspace{Remote: remote}
	if backend.Type == "remote" {
		w.IgnoresLocalValues, w.WhyNoPlan = true, "the remote backend cannot save a plan"
	}
	isLocal, err := w.read(ctx, tool, backend.Setting("token"))
	if isLocal {
		return nil
	}
	if w.Unread = err; err != nil {
		w.WhyNoPlan = "the workspace's variables could not be read"
	}
	return w
}

// Uninitialized is Read for the backend block of a directory in which init has not run.
func Uninitialized(configured location.Backend) *Workspace {
	remote, ok := configured.Remote("")
	if !ok {
		return nil
	}
	return &Workspace{Remote: remote, Unread: errors.New("the directory is not initialized"), WhyNoPlan: "the directory is not initialized"}
}

func (w *Workspace) read(ctx context.Context, tool tfcli.Tool, token string) (isLocal bool, err error) {
	c, err := connect(ctx, tool, w.Host, token)
	if err != nil {
		return false, err
	}
	var response struct {
		Data struct {
			ID         string
			Attributes struct {
				Mode        string    `json:"execution-mode"`
				Repository  *struct{} `json:"vcs-repo"`
				Permissions map[string]any
			}
		}
	}
	if err := c.get(ctx, c.base.JoinPath("organizations", w.Organization, "workspaces", w.Name), &response); err != nil {
		return false, err
	}
	switch a := response.Data.Attributes; {
	case a.Mode == "local":
		return true, nil
	case w.IgnoresLocalValues:
	case a.Repository != nil:
		w.IgnoresLocalValues, w.WhyNoPlan = true, "a workspace with a VCS connection cannot save a plan"
	case a.Permissions["can-queue-run"] == false:
		w.WhyNoPlan = "your token may not start a run"
	case a.Permissions["can-update"] == false:
		w.WhyNoPlan = "only an administrator of the workspace may read a plan's values"
	}
	w.variables, err = readVariables(ctx, c, response.Data.ID)
	return false, err
}

// rank orders the places in which a variable can be stored. The highest one wins.
type rank int

const (
	inGlobalSet rank = iota
	inSet
	inWorkspace
	// inPrioritySet and inGlobalPrioritySet also win over -var.
	inPrioritySet
	inGlobalPrioritySet
	// inUnknownSet may be any of the others.
	inUnknownSet
)

// variable is a Terraform variable or an environment variable of a workspace or a variable set.
type variable struct {
	Attributes struct {
		Key, Value, Category string
		HCL, Sensitive       bool
	}
	Relationships struct{ Varset, Configurable relationship }
	rank          rank
}

type relationship struct{ Data struct{ ID, Type string } }

// set returns the ID of the variable's set, or "".
func (v variable) set() string {
	if owner := v.Relationships.Configurable.Data; owner.Type == "varsets" {
		return owner.ID
	}
	return v.Relationships.Varset.Data.ID
}

type variableSet struct {
	ID         string
	Attributes struct{ Global, Priority bool }
}

func (s variableSet) rank() rank {
	switch a := s.Attributes; {
	case a.Priority && a.Global:
		return inGlobalPrioritySet
	case a.Priority:
		return inPrioritySet
	case a.Global:
		return inGlobalSet
	}
	return inSet
}

// readVariables returns the variables of a workspace and of its variable sets.
func readVariables(ctx context.Context, c client, id string) ([]variable, error) {
	sets, err := list[variableSet](ctx, c, "workspaces", id, "varsets")
	if err != nil && !errors.Is(err, errNotFound) { // older servers have no sets
		return nil, err
	}
	all, err := list[variable](ctx, c, "workspaces", id, "all-vars")
	if errors.Is(err, errNotFound) {
		all, err = readSeparately(ctx, c, id, sets)
	}
	ranks := map[string]rank{"": inWorkspace}
	for _, s := range sets {
		ranks[s.ID] = s.rank()
	}
	for n, v := range all {
		var isKnown bool
		if all[n].rank, isKnown = ranks[v.set()]; !isKnown {
			all[n].rank = inUnknownSet
		}
	}
	return all, err
}

// readSeparately is for a server that cannot list the variables of a workspace and its sets together.
func readSeparately(ctx context.Context, c client, id string, sets []variableSet) ([]variable, error) {
	all, err := list[variable](ctx, c, "workspaces", id, "vars")
	if err != nil {
		return nil, err
	}
	for _, s := range sets {
		more, err := list[variable](ctx, c, "varsets", s.ID, "relationships", "vars")
		if err != nil {
			return nil, err
		}
		for _, v := range more {
			v.Relationships.Varset.Data.ID = s.ID
			all = append(all, v)
		}
	}
	return all, nil
}

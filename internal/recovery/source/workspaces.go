package source

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file recognizes the resources of the backend's other workspaces. Nobody has asked for their exclusion, so it spares what two
// workspaces can both have, and what has only the same name in another account or on another server.

// inWorkspace returns the problem of an instance whose resource another workspace has, or nil. It is not safe for concurrent use.
func (s *Fetcher) inWorkspace(i *graph.Instance, f *graph.Found) *problem.Problem {
	if len(s.Workspaces) == 0 {
		return nil
	}
	var all []storedResource
	if i.IsNamed() {
		all = s.namedInWorkspaces(i, f)
	} else if !s.isSharedByWorkspaces(i, f) {
		account, _ := i.Searched()
		all = slices.DeleteFunc(s.Workspaces.having(i.Address.Type, account, f.State), func(stored storedResource) bool {
			isOfOtherAccount := account != "" && len(stored.accounts) > 0 && !slices.Contains(stored.accounts, account)
			return isOfOtherAccount && stored.arn == "" // an equal ARN is the same resource, whoever reads it
		})
	}
	if len(all) == 0 {
		return nil
	}
	name := fmt.Sprintf("the workspace %q", all[0].state)
	p := problem.ManagedOtherwise(fmt.Sprintf("The workspace %q has it as %s. Check that the variables, such as those of -var-file, are "+
		"meant for the selected workspace.", all[0].state, all[0].address))
	p.Workspace = &problem.Holder{ID: name, Name: name, LetGo: "Both states now have those resources, so an apply or a destroy in either " +
		"workspace changes or deletes them for both. If they belong here, select " + name + ", and run `" + advice.CLI +
		" state rm ADDRESS` there for each. If they belong there, run that command here instead."}
	return p
}

// namedInWorkspaces returns the entries for a resource of another provider. Workspaces often have the same names on different servers.
// So without an ID from the server, an equal name counts only if the variables are meant to make it differ.
func (s *Fetcher) namedInWorkspaces(i *graph.Instance, f *graph.Found) []storedResource {
	provider, _ := Of(i).(*Named)
	live, nameVaries := named.Incarnation(f.State), s.usesVariables(i, provider.NamePaths(i.Address.Type))
	return slices.DeleteFunc(slices.Clone(s.Workspaces[namedKey(i.Address.Type, f.State)]), func(stored storedResource) bool {
		if live == "" || stored.incarnation == "" {
			return !nameVaries
		}
		return live != stored.incarnation
	})
}

// isSharedByWorkspaces reports whether an apply in any workspace gives an instance the same resource, because its create takes over what
// exists. That holds for a setting of the account and for the default VPC. It holds for an attachment, or for a default resource of a VPC,
// only if no variable selects it: otherwise another workspace's variables may have.
func (s *Fetcher) isSharedByWorkspaces(i *graph.Instance, f *graph.Found) bool {
	row := awstypes.Of(i.Address.Type)
	switch key := discovery.KeyOf(row, i.Known); {
	case row.TakesDefault && row.SharedByAll, row.Search == "account_setting", row.IsSetting() && row.ParentID == "":
		return true
	case row.TakesDefault:
		selectors := slices.Concat(append(slices.Clone(row.Unique), discovery.NamingArguments(row.Name))...)
		isUnknown := func(name string) bool { return slices.Contains(i.Known.UnknownAttributes(), name) }
		return !slices.ContainsFunc(selectors, isUnknown) && !s.usesVariables(i, selectors)
	default:
		return row.Idempotent() && key != "" && key == discovery.KeyOf(row, f.State) && !s.usesVariables(i, row.LookupArguments())
	}
}

// usesVariables reports whether the variables may decide any of some paths, such as "metadata.name".
func (s *Fetcher) usesVariables(i *graph.Instance, paths []string) bool {
	return slices.ContainsFunc(paths, func(path string) bool {
		argument, _, _ := strings.Cut(path, ".")
		return s.graph.References.UsesVariables(i.Address, argument)
	})
}

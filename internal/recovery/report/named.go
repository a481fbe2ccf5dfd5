package report

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// This file has what differs for the instances of other providers whose resources are found by their names.

// isNamed is graph.Instance.IsNamed, also for an instance that a failed plan has hidden.
func isNamed(i *graph.Instance) bool {
	return i.IsNamed() || i.Problem() != nil && i.Problem().Unreached && named.InTable(i.Address.Type) != nil
}

// kubernetes_manifest has the configured object in its argument, and the live or the planned one in an attribute.
const manifestType, manifestArgument, manifestAttribute = "kubernetes_manifest", "manifest", "object"

// asConfigured returns the arguments that the user would change to prevent the changes of some attributes.
func asConfigured(i *graph.Instance, names []string) []string {
	at := slices.Index(names, manifestAttribute)
	if i.Address.Type != manifestType || at < 0 {
		return names
	}
	return asConfigured(i, tfvalue.Distinct(slices.Replace(slices.Clone(names), at, at+1, manifestArgument)))
}

// differsOnlyWhereComputed reports whether a replacement only generates some attributes inside an argument again, as it does the uid in
// the metadata of a Kubernetes object.
func differsOnlyWhereComputed(was, is, configured tfvalue.Leaves) bool {
	if len(configured.Containing(tfvalue.UnknownLeaf)) > 0 {
		return false
	}
	unknown := is.Containing(tfvalue.UnknownLeaf)
	for _, differing := range []tfvalue.Leaves{was.Without(is), is.Without(was)} {
		for path := range differing {
			if unknown[path] == nil {
				return false
			}
		}
	}
	return true
}

// idOf returns the import ID for a type without the attribute id, such as kubernetes_manifest.
func idOf(i *graph.Instance, value tfvalue.Object) string {
	if value.ID() == "" && i.IsNamed() {
		return source.Of(i).Target(i, i.Found()).ImportID
	}
	return value.ID()
}

// describeSecrets sets Secrets. Those that no read has shown are assumed, if the state gets them from the configuration.
func (b *Builder) describeSecrets(i *graph.Instance, out *Instance) {
	if out.Secrets = secretArguments(i); i.Restored() == nil || i.Restored().Failure != nil || b.ForImportBlocks {
		return
	}
	out.Assumed = slices.DeleteFunc(slices.Clone(out.Secrets), func(name string) bool {
		return slices.Contains(out.Changes, name) || len(graph.Use{Instance: i, Argument: name}.Live()) > 0
	})
}

// explainNamed corrects a problem's texts. Only the configured name can lead to the resource, so no advice asks for another ID.
func (b *Builder) explainNamed(i *graph.Instance, p *problem.Problem) {
	const check = "the variables, and the server that its provider connects to."
	switch {
	case p.Cause == problem.Unreadable:
		p.Reason = b.redactFailure(p.Reason)
	case p.Cause == problem.NotFound:
		p.Consequence, p.Choices = "The next apply creates it.", []problem.Choice{problem.Say("If it should exist, check " + check)}
	case p.Cause == problem.OtherOwner && !i.Imported && !p.HasOwnAdvice:
		p.Choices = []problem.Choice{problem.Say("Check " + check + " Only if that owner no longer manages the resource, add an import " +
			"block for it and " + problem.Again)}
	}
}

func isUnread(i *graph.Instance) bool {
	return i.IsNamed() && i.Problem() != nil && i.Problem().ReadFailed
}

// unreadPrerequisite returns an instance that another depends on, and whose read has failed, or nil.
func (b *Builder) unreadPrerequisite(i *graph.Instance) *graph.Instance {
	return b.closestRoot(i, slices.Sorted(maps.Keys(b.Graph.Prerequisites(i.Block))), isUnread)
}

// obstacleToLookup returns the root without which the name or the provider block of a named instance is unknown, or nil. The values in its
// other arguments, such as the password in a secret, do not prevent a lookup.
func (b *Builder) obstacleToLookup(i *graph.Instance) *graph.Instance {
	if !i.IsNamed() || !i.Problem().Has(problem.Dependency) {
		return nil
	}
	var blocks []string
	sources := b.Graph.NameSources(i)
	for _, path := range source.UnknownNamePaths(i) {
		for _, from := range sources[path] {
			blocks = append(blocks, from.Block)
		}
	}
	if !i.HasKnownProvider() {
		ofArguments := i.SourceBlocks()
		blocks = append(blocks, slices.DeleteFunc(slices.Sorted(maps.Keys(b.Graph.Prerequisites(i.Block))), func(block string) bool {
			return slices.Contains(ofArguments, block)
		})...)
	}
	return b.closestRoot(i, blocks, isLeftOut)
}

// traceUnreadValue returns the root that has kept a resource which may store a random value from being read, or "". Such a value is not lost.
func (b *Builder) traceUnreadValue(i *graph.Instance, p *problem.Problem) string {
	for _, u := range b.Values.UsesOf(i) {
		root := u.Instance
		if root.IsNamed() && root.Problem().Has(problem.Dependency) {
			root = b.unreadPrerequisite(root)
		}
		if root != nil && isUnread(root) {
			p.Reason, p.Choices = "Its value may be in "+u.String()+", which could not be read.", nil
			return root.Name
		}
	}
	return b.traceValueBehindName(i, p)
}

// traceValueBehindName is traceUnreadValue for a resource that could not be looked up. A value whose loss affects other resources keeps its
// own advice, because the root may never be resolved.
func (b *Builder) traceValueBehindName(i *graph.Instance, p *problem.Problem) string {
	if e := b.effectsOf(i); len(slices.Concat(e.updated, e.replaced, e.unchecked, e.failed)) > 0 {
		return ""
	}
	var first graph.Use
	for _, u := range b.Values.UsesOf(i) {
		if root := b.obstacleToLookup(u.Instance); root != nil && root.Block == i.Block {
			return "" // a name needs the value, so other instances follow from it
		} else if root != nil && first.Instance == nil {
			first = u
		}
	}
	if first.Instance == nil {
		return ""
	}
	p.Reason, p.Choices = "Its value may be in "+first.String()+", which could not be looked up.", nil
	return b.obstacleToLookup(first.Instance).Name
}

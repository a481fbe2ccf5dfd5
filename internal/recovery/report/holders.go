package report

import (
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file says what to do in the stacks and estates whose resources an import takes over.

// warnAboutHolders adds a warning for each such owner, and returns their names.
func (b *Builder) warnAboutHolders() (names []string) {
	type owner struct{ name, letGo string }
	instances := map[owner][]string{}
	for _, i := range b.Graph.Planned {
		if i.Found() == nil {
			continue
		}
		for _, h := range i.Found().Match.Holders {
			instances[owner{h.Name, h.LetGo}] = append(instances[owner{h.Name, h.LetGo}], i.Name)
		}
	}
	byName := func(a, b owner) int { return slices.Compare([]string{a.name, a.letGo}, []string{b.name, b.letGo}) }
	for _, o := range slices.SortedFunc(maps.Keys(instances), byName) {
		b.WarnAs("Another owner must let go first", "Before you apply anything here, make %s let go of the resources of these instances, "+
			"or it can still change or delete them: %s. %s If that owner is to keep any of them, delete their import blocks instead, and "+
			"refer to them with data sources.", o.name, problem.List(instances[o]), o.letGo)
		names = append(names, o.name)
	}
	return slices.Compact(names)
}

// WarnIfStacksUnchecked adds a warning if the search for the stacks of resources without stack tags has failed.
func (b *Builder) WarnIfStacksUnchecked(failure error) {
	if failure == nil {
		return
	}
	next := "Check those resources in CloudFormation, or "
	if discovery.IsDenied(failure.Error()) {
		next += "allow cloudformation:ListStacks, ListStackResources and DescribeStackResources, and "
	}
	b.WarnAs("Stacks not checked", "CloudFormation stacks were not checked for resources that get no stack tags, such as roles, queues and "+
		"DynamoDB tables. A stack that has one of them can still change or delete it. %s %s"+problem.Again, problem.Sentence(failure), next)
}

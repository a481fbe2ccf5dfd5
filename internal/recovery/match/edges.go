package match

import (
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// This file finds which instances refer to the ones without a resource.

// edge is a reference from one instance to another that has no resource.
type edge struct {
	from, to *node
	argument string
	// name is set if the argument has a configured name of the other instance. No token shows such a reference.
	name string
	// isVague is set if only the blocks are known to be related, as through a data source.
	isVague bool
}

// isContainment reports whether the referring instance cannot have a resource unless the other has one, or is looked up by it.
func (e edge) isContainment() bool {
	if e.from.isTaggable() {
		return e.from.isContainedBy(e.argument)
	}
	return e.from.isContainedBy(e.argument) || slices.Contains(awstypes.Of(e.from.Type).LookupArguments(), e.argument)
}

// edges returns the references to the AWS instances without a resource.
func (s *solver) edges() (out []edge) {
	byName, byBlock, seen := map[string][]*node{}, map[string][]*node{}, map[[2]string]bool{}
	for _, n := range s.where(func(n *node) bool { return n.isAWS() && !n.hasResource() }) {
		byBlock[n.Block] = append(byBlock[n.Block], n)
		for _, l := range s.graph.Trace.to[n.Address] {
			if from := s.byAddress[l.referrer]; from != nil && from != n {
				out, seen[[2]string{l.referrer, l.argument}] = append(out, edge{from: from, to: n, argument: l.argument}), true
			}
		}
		for name, text := range n.Configured() {
			if !isTag(name) && n.isOwnName(name) && !slices.Contains(byName[text], n) {
				byName[text] = append(byName[text], n)
			}
		}
	}
	if len(byBlock) == 0 {
		return nil
	}
	for _, from := range s.where((*node).isAWS) {
		for _, t := range from.referringTexts() {
			for _, n := range byName[t.text] {
				if n != from && from.mayUse(t.argument, n.Instance) {
					out = append(out, edge{from: from, to: n, argument: t.argument, name: t.text})
				}
			}
		}
		for _, argument := range from.waitsFor() {
			for _, block := range from.Sources[argument] {
				if all := byBlock[block]; len(all) > 0 && block != from.Block && !seen[[2]string{from.Address, argument}] {
					out = append(out, edge{from: from, to: nearest(from, all), argument: argument, isVague: true})
				}
			}
		}
	}
	return slices.Compact(out)
}

// nearest returns the instance of a block that another most likely refers to: the one in the same module, with the same key.
func nearest(from *node, all []*node) *node {
	at, _ := slices.BinarySearchFunc(all, from.Address, func(n *node, address string) int { return strings.Compare(n.Address, address) })
	if key := strings.LastIndex(from.Address, "["); key >= 0 && len(all) <= MaxReads {
		if same := slices.IndexFunc(all, func(n *node) bool { return strings.HasSuffix(n.Address, from.Address[key:]) }); same >= 0 {
			return all[same]
		}
	}
	return all[min(at, len(all)-1)]
}

// referencedBy returns the resources that an identified resource has where its configuration has the name of an instance.
func (s *solver) referencedBy(e edge) (out []*Resource) {
	if e.name == "" || !e.from.hasResource() {
		return nil
	}
	configured, live := tfvalue.LeavesOf(e.from.Known[e.argument]), tfvalue.LeavesOf(e.from.live().State[e.argument])
	others := live.Without(configured)
	for _, path := range slices.Sorted(maps.Keys(configured)) {
		for _, text := range others[path] {
			if !slices.Contains(configured[path], e.name) {
				break
			} else if answer := s.resourceWith(e.to, AttributeValue{"name", text}); answer != nil && answer.Resource != nil {
				out = append(out, answer.Resource)
			}
		}
	}
	return out
}

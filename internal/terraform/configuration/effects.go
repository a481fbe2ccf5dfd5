package configuration

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
)

// effect is what the update of a resource does to a dependent block.
type effect struct {
	dependent string
	// outcome completes "an update would".
	outcome string
	// usesWhole is set if an argument of the dependent changes.
	usesWhole bool
}

// UpdateEffect describes what else either CLI would do if an in-place update of the address's block were planned that
// changes only tofu_ attributes, such as "an update would defer data.aws_vpc.v". It returns "" if nothing would happen.
func (g *References) UpdateEffect(a markers.Address) string {
	all := g.effectsOf(a)
	if n := slices.IndexFunc(all, g.applies); n >= 0 {
		return "an update would " + all[n].outcome
	}
	return ""
}

// UsedWhole reports whether the whole object of a resource, or one of its tofu_ attributes, reaches an argument of another
// resource, data source or ephemeral resource.
func (g *References) UsedWhole(a markers.Address) bool {
	return slices.ContainsFunc(g.effectsOf(a), func(e effect) bool { return e.usesWhole && g.applies(e) })
}

func (g *References) applies(e effect) bool { return g.Absent == nil || !g.Absent(e.dependent) }

func (g *References) effectsOf(a markers.Address) []effect {
	if g.effects == nil {
		g.effects = map[string][]effect{}
		for _, block := range sorted(g.blocks) {
			// The data source of a check block is read during every apply anyway, and only its check can refer to it.
			if n := g.blocks[block]; !n.resource().inCheck {
				g.noteDeferrals(n)
				g.noteTriggers(n)
				g.noteArguments(n)
			}
		}
	}
	return g.effects[BlockOf(a)]
}

func (g *References) note(updated string, e effect) {
	g.effects[updated] = append(g.effects[updated], e)
}

// noteUses records an effect for each source whose selected value includes a tofu_ attribute.
func (g *References) noteUses(sources sourceSet, e effect) {
	for s := range sources {
		if s.Attribute == "" || strings.HasPrefix(s.Attribute, "tofu_") {
			g.note(s.Block, e)
		}
	}
}

func (g *References) noteDeferrals(n node) {
	if n.resource().Mode == addrs.Managed {
		return
	}
	deferral := effect{dependent: n.String(), outcome: "defer " + n.String()}
	for d := range g.awaitedBy(n) {
		if d.resource() != nil {
			g.note(d.String(), deferral)
		}
	}
}

func (g *References) noteTriggers(n node) {
	block, lifecycle := n.String(), n.resource().bodies.blocks("lifecycle")
	f := flow{g: g, module: n.module, found: sourceSet{}}
	f.whole(lifecycle.references("replace_triggered_by")...)
	g.noteUses(f.found, effect{dependent: block, outcome: "replace " + block + " (replace_triggered_by)"})
	for _, event := range lifecycle.blocks("action_trigger").references("events") {
		if strings.HasSuffix(hcl.ExprAsKeyword(event), "_update") {
			g.note(block, effect{dependent: block, outcome: "invoke an action (action_trigger)"})
		}
	}
}

func (g *References) noteArguments(n node) {
	block := n.String()
	for _, name := range sorted(g.argumentsOf(n)) {
		g.noteUses(g.directSources(n, name), effect{dependent: block, outcome: "change " + name + " of " + block, usesWhole: true})
	}
}

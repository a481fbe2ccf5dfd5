package recovery

import (
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

const (
	delegationSet = "aws_route53_delegation_set.ns"
	setBlock      = `resource "aws_route53_delegation_set" "ns" {};`
)

// addZone adds a tagged zone whose argument has an expression in the configuration, and a value in AWS.
func (p *project) addZone(name, argument, expression, live string) string {
	p.config += `resource "aws_route53_zone" "` + name + `" {; name = "` + name + `"; ` + argument + " = " + expression + "; };"
	return p.own("aws_route53_zone."+name, "name="+name, argument+"="+live)
}

func TestResourceIsFoundByWhatWasCreatedWithIt(t *testing.T) {
	t.Parallel()
	p := newProject(t, setBlock)
	p.add("aws_route53_delegation_set", nil)
	id := p.add("aws_route53_delegation_set", nil)
	zone := p.addZone("a", "delegation_set_id", delegationSet+".id", id)
	if r := p.rebuildState().has(delegationSet, id, "aws_route53_zone.a", zone); r.instance(delegationSet).Method != match.ByReference {
		t.Errorf("got %+v", r.instance(delegationSet))
	}
}

func TestReferenceNamesOneInstanceOfABlock(t *testing.T) {
	t.Parallel()
	p := newProject(t, `resource "aws_route53_delegation_set" "ns" { count = 2 };`)
	id := p.add("aws_route53_delegation_set", nil)
	zone := p.addZone("a", "delegation_set_id", delegationSet+"[1].id", id)
	p.rebuildState().has(delegationSet+"[1]", id, "aws_route53_zone.a", zone)
}

func TestReferenceThatCanChangeNeedsAConfiguredName(t *testing.T) {
	t.Parallel()
	p := newProject(t, `resource "aws_route53_delegation_set" "ns" { reference_name = "shop" };`)
	id := p.add("aws_route53_delegation_set", nil, "reference_name=shop")
	zone := p.addZone("a", "comment", delegationSet+".id", id)
	p.rebuildState().has(delegationSet, id, "aws_route53_zone.a", zone)
}

func TestReferenceMustBeEvidence(t *testing.T) {
	t.Parallel()
	for name, prepare := range map[string]func(p *project, id string){
		"it can change in place": func(p *project, id string) { p.addZone("a", "comment", delegationSet+".id", id) },
		"it is transformed":      func(p *project, id string) { p.addZone("a", "delegation_set_id", "lower("+delegationSet+".id)", id) },
		"it is ignored": func(p *project, id string) {
			p.addZone("a", "delegation_set_id", delegationSet+".id; lifecycle { ignore_changes = [delegation_set_id] }", id)
		},
		"the uses disagree": func(p *project, id string) {
			p.addZone("a", "delegation_set_id", delegationSet+".id", id)
			p.addZone("b", "delegation_set_id", delegationSet+".id", p.add("aws_route53_delegation_set", nil))
		},
		"it may be either instance": func(p *project, id string) {
			p.config = `resource "aws_route53_delegation_set" "ns" { count = 2 };`
			p.addZone("a", "delegation_set_id", delegationSet+"[0].id", id)
			p.addZone("b", "delegation_set_id", delegationSet+"[1].id", id)
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := newProject(t, setBlock)
			id := p.add("aws_route53_delegation_set", nil)
			prepare(p, id)
			r := p.rebuildState()
			p.check(r.err)
			for address, got := range r.ids {
				if got == id {
					t.Errorf("it is recovered as %s", address)
				}
			}
		})
	}
}

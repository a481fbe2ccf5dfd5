package recovery

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

var seeds = flag.Uint64("seeds", 12, "the number of random graphs in each test")

// node is a block of a random configuration. In its values, ENV is the deployment, and @ADDRESS the ID of an earlier node.
type node struct {
	address   string
	arguments []string
	isTagged  bool
}

type randomConfig struct {
	*rand.Rand
	nodes []node
}

func (g *randomConfig) add(typeName string, arguments ...string) string {
	address := fmt.Sprintf("%s.n%d", typeName, len(g.nodes))
	g.nodes = append(g.nodes, node{address, arguments, !fakeaws.Types[typeName].Untaggable && g.IntN(3) == 0})
	return "@" + address
}

// some calls a function up to a number of times, with a name that is new each time.
func (g *randomConfig) some(most int, add func(name string)) {
	for range g.IntN(most + 1) {
		add(fmt.Sprintf("ENV-%d", len(g.nodes)))
	}
}

func randomGraph(seed uint64) *randomConfig {
	g := &randomConfig{Rand: rand.New(rand.NewPCG(seed, 0))} //nolint:gosec // G404: a seed must give the same graph.
	pick := func(all []string) string { return all[g.IntN(len(all))] }
	g.some(2, func(string) {
		vpc := g.add("aws_vpc", "cidr_block=10.0.0.0/16")
		g.some(1, func(name string) { g.add("aws_lb_target_group", "name="+name, "vpc_id="+vpc) })
		g.some(1, func(string) { g.add("aws_internet_gateway", "vpc_id="+vpc) })
		tables := []string{g.add("aws_route_table", "vpc_id="+vpc), g.add("aws_route_table", "vpc_id="+vpc)}
		g.some(3, func(string) {
			subnet := g.add("aws_subnet", "vpc_id="+vpc, fmt.Sprintf("cidr_block=10.0.%d.0/24", len(g.nodes)))
			g.some(1, func(string) {
				g.add("aws_route_table_association", "subnet_id="+subnet, "route_table_id="+pick(tables))
			})
			g.some(1, func(string) {
				g.add("aws_nat_gateway", "subnet_id="+subnet, "allocation_id="+g.add("aws_eip", "domain=vpc"))
			})
			g.some(2, func(name string) {
				server := g.add("aws_instance", "subnet_id="+subnet, "instance_type=small")
				g.some(1, func(string) { g.add("aws_ssm_parameter", "name=/"+name, "value="+server) })
			})
		})
		g.some(2, func(string) {
			group := g.add("aws_security_group", "vpc_id="+vpc, fmt.Sprintf("name=same-%d", len(g.nodes)))
			g.some(2, func(string) {
				g.add("aws_vpc_security_group_ingress_rule", "security_group_id="+group, fmt.Sprintf("from_port=%d", len(g.nodes)))
			})
		})
	})
	g.some(2, func(name string) {
		key := g.add("aws_kms_key")
		g.some(1, func(string) { g.add("aws_kms_alias", "name=alias/"+name, "target_key_id="+key) })
		g.some(2, func(string) { g.add("aws_ebs_volume", "availability_zone=a", "size=8", "kms_key_id="+key) })
	})
	role := g.add("aws_iam_role", "name=ENV-role")
	g.some(2, func(string) { g.add("aws_iam_role_policy", "role="+role, fmt.Sprintf("policy=p%d", len(g.nodes))) })
	return g
}

func (g *randomConfig) declareIn(p *project) {
	for _, n := range g.nodes {
		var lines []string
		for _, argument := range n.arguments {
			name, value, _ := strings.Cut(strings.ReplaceAll(argument, "ENV", "prod"), "=")
			if source, isReference := strings.CutPrefix(value, "@"); isReference {
				value = "${" + source + ".id}"
			}
			lines = append(lines, name+` = "`+value+`"`)
		}
		if n.isTagged {
			lines = append(lines, `tags = { Env = "prod" }`)
		}
		p.declare(n.address, lines...)
	}
}

// deploy creates a deployment, and returns its resources. Each is missing with some chance, and then so are its dependents.
func (g *randomConfig) deploy(p *project, env string, missing float64) map[string]*fakeaws.Resource {
	all := map[string]*fakeaws.Resource{}
	for _, n := range g.nodes {
		values, exists := map[string]string{}, g.Float64() >= missing
		for _, argument := range n.arguments {
			name, value, _ := strings.Cut(strings.ReplaceAll(argument, "ENV", env), "=")
			if source, isReference := strings.CutPrefix(value, "@"); isReference && all[source] == nil {
				exists = false
			} else if isReference {
				value = all[source].ID()
			}
			values[name] = value
		}
		if typeName, _, _ := strings.Cut(n.address, "."); exists {
			if all[n.address] = p.aws.Add(typeName, values, nil); n.isTagged {
				all[n.address].Tags["Env"] = env
			}
		}
	}
	return all
}

// drift changes some resources by hand. It points an argument at the other deployment only if a tag tells the two apart,
// because nothing else could.
func (g *randomConfig) drift(ours, other map[string]*fakeaws.Resource) {
	for _, n := range g.nodes {
		r := ours[n.address]
		if r == nil || g.IntN(6) > 0 {
			continue
		}
		switch last := n.arguments[max(len(n.arguments)-1, 0):]; {
		case r.TypeName == "aws_kms_alias" || r.TypeName == "aws_ssm_parameter":
			name, source, _ := strings.Cut(last[0], "=@")
			if other[source].Tags["Env"] != "" {
				r.Attributes[name] = other[source].ID()
			}
		case r.TypeName == "aws_instance":
			r.Attributes["instance_type"] = "large"
		case n.isTagged && g.IntN(2) == 0:
			delete(r.Tags, "Env")
		case !fakeaws.Types[r.TypeName].Untaggable:
			r.Tags["Added"] = "by hand"
		}
	}
}

func TestNoWrongMatchOnRandomGraphs(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		missing         float64
		drifts, accepts bool
		// share is a floor on the existing resources that are found, so that finding nothing fails.
		share float64
	}{
		"intact":                      {share: 0.5},
		"intact, accepting proposals": {accepts: true, share: 0.65},
		"with missing ones and drift": {missing: 0.1, drifts: true, share: 0.35},
		"only the other deployment":   {missing: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			existing, found := 0, 0
			for seed := range *seeds {
				p, g := newProject(t, ""), randomGraph(seed)
				p.provider, p.Estate, p.bare, p.Matching = "", "", true, &Matching{AcceptProposals: c.accepts}
				g.declareIn(p)
				other, ours := g.deploy(p, "staging", 0), g.deploy(p, "prod", c.missing)
				if c.drifts {
					g.drift(ours, other)
				}
				g.Shuffle(len(p.aws.Resources), func(a, b int) { p.aws.Resources[a], p.aws.Resources[b] = p.aws.Resources[b], p.aws.Resources[a] })
				r := p.rebuildState()
				p.check(r.err)
				existing, found = existing+len(ours), found+len(r.ids)
				for _, address := range slices.Sorted(maps.Keys(r.ids)) {
					if ours[address] == nil || ours[address].ID() != r.ids[address] {
						t.Errorf("seed %d: %s is wrongly %s: %s", seed, address, r.ids[address], r.instance(address).Match.Evidence)
					}
				}
			}
			if t.Logf("found %d of %d", found, existing); float64(found) < c.share*float64(existing) {
				t.Errorf("want a share of %v", c.share)
			}
		})
	}
}

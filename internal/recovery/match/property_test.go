package match

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

// design is a random configuration. In its blocks, ENV stands for the name of a deployment.
type design struct {
	*rand.Rand
	blocks []string
}

func newDesign(seed uint64) *design {
	return &design{Rand: rand.New(rand.NewPCG(seed, 0))} //nolint:gosec // G404: a seed must give the same graph.
}

// add returns a reference to the new block. One in three taggable blocks gets a tag that names the deployment.
func (d *design) add(typeName string, arguments ...string) string {
	address := fmt.Sprintf("%s.n%d", typeName, len(d.blocks))
	if !slices.Contains(untaggable, typeName) && d.IntN(3) == 0 {
		arguments = append(arguments, "tags.Env=ENV")
	}
	d.blocks = append(d.blocks, strings.Join(append([]string{address}, arguments...), " "))
	return "${" + address + "}"
}

// some calls a function between least and most times, with a name that is new each time.
func (d *design) some(least, most int, add func(name string)) {
	for range least + d.IntN(most-least+1) {
		add(fmt.Sprintf("ENV-%d", len(d.blocks)))
	}
}

// addService adds a network and some keys. With isNamed, a resource with a unique name refers to each VPC and each key.
func (d *design) addService(isNamed bool) {
	named := 0
	if isNamed {
		named = 1
	}
	vpc := d.add("aws_vpc", "cidr_block=10.0.0.0/16")
	d.some(named, 1, func(name string) { d.add("aws_lb_target_group", "name="+name, "vpc_id="+vpc) })
	d.some(0, 1, func(string) { d.add("aws_internet_gateway", "vpc_id="+vpc) })
	tables := []string{d.add("aws_route_table", "vpc_id="+vpc), d.add("aws_route_table", "vpc_id="+vpc)}
	d.some(0, 3, func(string) {
		subnet := d.add("aws_subnet", "vpc_id="+vpc, fmt.Sprintf("cidr_block=10.0.%d.0/24", len(d.blocks)))
		d.some(0, 1, func(string) {
			d.add("aws_route_table_association", "subnet_id="+subnet, "route_table_id="+tables[d.IntN(2)])
		})
		d.some(0, 1, func(string) {
			d.add("aws_nat_gateway", "subnet_id="+subnet, "allocation_id="+d.add("aws_eip", "domain=vpc"))
		})
		d.some(0, 1, func(name string) {
			server := d.add("aws_instance", "subnet_id="+subnet, "instance_type=small")
			d.some(0, 1, func(string) { d.add("aws_ssm_parameter", "name=/"+name, "value="+server) })
		})
	})
	d.some(0, 1, func(string) { d.add("aws_security_group", "vpc_id="+vpc, fmt.Sprintf("name=same-%d", len(d.blocks))) })
	d.some(0, 1, func(name string) {
		key := d.add("aws_kms_key")
		d.some(named, 1, func(string) { d.add("aws_kms_alias", "name=alias/"+name, "target_key_id="+key) })
	})
}

// deploy returns the resources of a deployment, and their IDs by address. Each is missing with some chance, and then so are its
// dependents. Each has drifted with some chance, in a way that does not make it look like another deployment's.
func (d *design) deploy(env string, missing, drifted float64) (resources []string, ids map[string]string) {
	ids = map[string]string{}
	for _, block := range d.blocks {
		address, arguments, _ := strings.Cut(strings.ReplaceAll(block, "ENV", env), " ")
		exists := d.Float64() >= missing
		arguments = reference.ReplaceAllStringFunc(arguments, func(one string) string {
			id := ids[strings.Trim(one, "${}")]
			exists = exists && id != ""
			return id
		})
		typeName, _, _ := strings.Cut(address, ".")
		if d.Float64() < drifted && !slices.Contains(untaggable, typeName) {
			arguments = strings.NewReplacer("=small", "=large", "tags.Env="+env, "").Replace(arguments) + " tags.Added=x"
		}
		if exists {
			ids[address] = fmt.Sprintf("id-%017x", d.Uint64())
			resources = append(resources, typeName+" "+ids[address]+" "+arguments)
		}
	}
	return resources, ids
}

// world has the deployment prod, beside a whole one for staging.
func (d *design) world(policy Policy, missing, drifted float64) (_ *world, ours map[string]string) {
	other, _ := d.deploy("staging", 0, 0)
	resources, ours := d.deploy("prod", missing, drifted)
	resources = append(resources, other...)
	d.Shuffle(len(resources), func(a, b int) { resources[a], resources[b] = resources[b], resources[a] })
	return newWorld(policy, lines(strings.ReplaceAll(strings.Join(d.blocks, ";"), "ENV", "prod")), resources), ours
}

const graphsOfEachKind = 250

func TestNoWrongMatchOnRandomGraphs(t *testing.T) {
	t.Parallel()
	for n, c := range []struct {
		name             string
		policy           Policy
		missing, drifted float64
		// share is a floor on the existing resources that are found, so that finding nothing fails.
		share float64
	}{
		{name: "intact", policy: importing, share: 0.4},
		{name: "intact, accepting proposals", policy: accepting, share: 0.55},
		{name: "with missing ones and drift", policy: importing, missing: 0.1, drifted: 0.15, share: 0.3},
		{name: "only the other deployment", policy: importing, missing: 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			existing, found := 0, 0
			for seed := n * graphsOfEachKind; seed < (n+1)*graphsOfEachKind; seed++ {
				d := newDesign(uint64(seed))
				d.some(1, 2, func(string) { d.addService(false) })
				w, ours := d.world(c.policy, c.missing, c.drifted)
				if existing += len(ours); !w.run() {
					t.Errorf("seed %d: the stages do not settle", seed)
				}
				for address, decision := range w.decisions {
					if decision.Match == nil {
						continue
					}
					if found++; decision.Match.Resource.ID != ours[address] {
						t.Errorf("seed %d: %s is wrongly %s, by %q", seed, address, decision.Match.Resource.ID, decision.Match.Rules)
					}
				}
			}
			if t.Logf("found %d of %d", found, existing); float64(found) < c.share*float64(existing) {
				t.Errorf("want a share of %v", c.share)
			}
		})
	}
}

func TestSolveIsAFunction(t *testing.T) {
	t.Parallel()
	for seed := range uint64(10) {
		d := newDesign(seed)
		d.some(2, 2, func(string) { d.addService(false) })
		w, _ := d.world(accepting, 0.1, 0.15)
		w.observe = func(g Graph, facts Facts) {
			first, firstNeeds := Solve(g, facts, w.policy)
			if second, secondNeeds := Solve(g, facts, w.policy); !reflect.DeepEqual(first, second) || !reflect.DeepEqual(firstNeeds, secondNeeds) {
				t.Errorf("seed %d: two calls in the stage %s differ", seed, g.Stage)
			}
		}
		w.run()
	}
}

// BenchmarkSolve measures all calls of Solve in an import of many services, beside a second deployment of each.
func BenchmarkSolve(b *testing.B) {
	for _, size := range []int{1_000, 10_000} {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			var inSolve time.Duration
			for b.Loop() {
				d := newDesign(1)
				for len(d.blocks) < size {
					d.addService(true)
				}
				w, _ := d.world(importing, 0, 0)
				w.observe = func(g Graph, facts Facts) {
					start := time.Now()
					Solve(g, facts, w.policy)
					inSolve += time.Since(start)
				}
				w.run()
			}
			b.ReportMetric(float64(inSolve.Milliseconds())/float64(b.N), "solve-ms/op")
		})
	}
}

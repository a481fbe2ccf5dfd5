package conformance

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

// rule is one ownership rule. It is checked once for each layout.
type rule struct {
	name    string
	layouts []layout
	check   func(*directory)
}

// layout has the kinds of the blocks in a configuration. The first has tags.
type layout []Kind

var (
	assigned  = []layout{{Assigned}}
	named     = []layout{{Named}}
	withChild = []layout{{Named, Child}}
	tagged    = slices.Concat(assigned, named)
	every     = slices.Concat(tagged, withChild)
)

var providerRules = slices.Concat(createRules, fenceRules, lifecycleRules, recoveryRules, replaceRules, settingsRules)

// Run checks every rule, each with a new driver.
func Run(t *testing.T, newDriver func(*testing.T) Driver) {
	runWithDrivers(t, providerRules, newDriver)
}

// RunOnce checks every rule with one of its layouts, for a driver that is slow. The rules take turns with the layouts.
func RunOnce(t *testing.T, newDriver func(*testing.T) Driver) {
	runWithDrivers(t, oneLayoutEach(providerRules, 0), newDriver)
}

// RunNamed checks the rules for a single resource of the kind Named, for a driver that has no other kind.
func RunNamed(t *testing.T, newDriver func(*testing.T) Driver) {
	runWithDrivers(t, rulesFor(named), newDriver)
}

// RunChild checks the rules for a resource of the kind Child with its parent.
func RunChild(t *testing.T, newDriver func(*testing.T) Driver) {
	runWithDrivers(t, rulesFor(withChild), newDriver)
}

// rulesFor returns the rules that apply to one layout, with only that one.
func rulesFor(only []layout) (rules []rule) {
	for _, r := range providerRules {
		if slices.ContainsFunc(r.layouts, func(l layout) bool { return slices.Equal(l, only[0]) }) {
			rules = append(rules, rule{r.name, only, r.check})
		}
	}
	return rules
}

// oneLayoutEach returns the rules with one layout each. Another offset chooses other layouts.
func oneLayoutEach(rules []rule, offset int) []rule {
	rules = slices.Clone(rules)
	for n, r := range rules {
		rules[n].layouts = []layout{r.layouts[(n+offset)%len(r.layouts)]}
	}
	return rules
}

func runWithDrivers(t *testing.T, rules []rule, newDriver func(*testing.T) Driver) {
	run(t, rules, func(t *testing.T) *directory { return newDirectory(t, newDriver(t)) }, directly)
}

func directly(t *testing.T, test func(*testing.T)) { test(t) }

func run(t *testing.T, rules []rule, start func(*testing.T) *directory, within func(*testing.T, func(*testing.T))) {
	for _, r := range rules {
		for _, kinds := range r.layouts {
			t.Run(r.name+"/"+string(kinds[len(kinds)-1]), func(t *testing.T) {
				within(t, func(t *testing.T) {
					d := start(t)
					for _, kind := range kinds {
						d.Blocks = append(d.Blocks, Block{Kind: kind, Name: "main", Value: "first"})
					}
					r.check(d)
				})
			})
		}
	}
}

func newDirectory(t *testing.T, driver Driver) *directory {
	return &directory{t: t, driver: driver, Config: Config{Estate: "shop", Location: location.Location{ID: "s3/default/aaaaaaaa"}}}
}

// directory is a root module with its state.
type directory struct {
	Config
	t      *testing.T
	driver Driver
	state  State
	// recoverWith is nil if a plain apply recovers.
	recoverWith func(Config, State) Result
}

// deploy applies the configuration for the first time.
func (d *directory) deploy() *directory {
	d.t.Helper()
	d.apply().succeeds().leaves(len(d.Blocks))
	return d
}

// withoutState returns a copy with an empty state at the same location.
func (d *directory) withoutState() *directory {
	other := *d
	other.Blocks, other.state = slices.Clone(d.Blocks), nil
	return &other
}

// otherWorkspace returns a copy with an empty state at another location.
func (d *directory) otherWorkspace() *directory {
	other := d.withoutState()
	other.Location.ID = "s3/second/bbbbbbbb"
	return other
}

// with sets the one ownership argument of the first block.
func (d *directory) with(argument string, value any) *directory {
	d.Blocks[0].Arguments = map[string]any{argument: value}
	return d
}

// edited changes an argument of the last block.
func (d *directory) edited() *directory {
	d.Blocks[len(d.Blocks)-1].Value = "second"
	return d
}

func (d *directory) record(r Result) outcome {
	d.state = r.State
	return outcome{d, r}
}

func (d *directory) apply() outcome { return d.record(d.driver.Apply(d.Config, d.state)) }

func (d *directory) destroy() outcome {
	empty := d.Config
	empty.Blocks = nil
	return d.record(d.driver.Apply(empty, d.state))
}

// importAndApply imports the resource of the first block. Either step may reject it.
func (d *directory) importAndApply() outcome {
	if o := d.record(d.driver.Import(d.Config, d.state, d.resource().ID)); o.Errors != "" {
		return o
	}
	return d.apply()
}

// resource returns the only resource of the first block's kind.
func (d *directory) resource() Resource {
	d.t.Helper()
	all := slices.DeleteFunc(d.driver.Resources(), func(r Resource) bool { return r.Kind != d.Blocks[0].Kind })
	if len(all) != 1 {
		d.t.Fatalf("want one resource, got %v", all)
	}
	return all[0]
}

func (d *directory) binding() string { return d.resource().Tags[markers.BindingKey] }

func (d *directory) setTag(key, value string) {
	r := d.resource()
	r.Tags[key] = value
	d.driver.SetTags(r, r.Tags)
}

// owns requires that the tags name this estate, address and location, and that another apply has nothing to do.
func (d *directory) owns() {
	d.t.Helper()
	tags := markers.Observe(d.resource().Tags, false)
	got := []string{tags.Estate, tags.Address.String(), markers.BindingLocation(tags.Binding)}
	want := []string{d.Estate, d.driver.TypeName(d.Blocks[0].Kind) + "." + d.Blocks[0].Name, d.Location.ID}
	if location := d.driver.Traits().Location; location != nil {
		want[2] = location(d.Location.ID)
	}
	if !slices.Equal(got, want) {
		d.t.Fatalf("the tags name %q, want %q", got, want)
	}
	o := d.apply().succeeds().writesNothing()
	o.require(o.Warnings == "" && o.Instances == len(d.Blocks), "a complete state and no warning")
}

// outcome is a Result with assertions, which end the test if they fail.
type outcome struct {
	*directory
	Result
}

func (o outcome) require(ok bool, want string) outcome {
	o.t.Helper()
	if !ok {
		o.t.Fatalf("want %s\nwrites: %d of tags, %d others\naccount: %v\nerrors: %s\nwarnings: %s",
			want, o.TagWrites, o.OtherWrites, o.driver.Resources(), o.Errors, o.Warnings)
	}
	return o
}

func (o outcome) succeeds() outcome {
	o.t.Helper()
	return o.require(o.Errors == "", "no error")
}

func (o outcome) writesNothing() outcome {
	o.t.Helper()
	return o.require(o.TagWrites+o.OtherWrites == 0, "no write")
}

func (o outcome) writesOnlyTags() outcome {
	o.t.Helper()
	return o.succeeds().require(o.OtherWrites == 0, "only tag writes")
}

// stops requires an error that contains text, before any write.
func (o outcome) stops(text string) {
	o.t.Helper()
	o.writesNothing().require(o.Errors != "" && strings.Contains(o.Errors, text), "an error with "+strconv.Quote(text))
}

func (o outcome) warns(text string) outcome {
	o.t.Helper()
	return o.require(strings.Contains(o.Warnings, text), "a warning with "+strconv.Quote(text))
}

func (o outcome) leaves(resources int) {
	o.t.Helper()
	o.require(len(o.driver.Resources()) == resources, fmt.Sprintf("%d resources in the account", resources))
}

func (o outcome) emptiesState() outcome {
	o.t.Helper()
	return o.succeeds().require(o.Instances == 0, "an empty state")
}

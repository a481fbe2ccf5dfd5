package addressing

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/handoff"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

const parentAndChild = `
variable "name" {}
resource "aws_other" "parent" { name = var.name }
resource "aws_thing" "child" { parent = aws_other.parent.id }
output "name" { value = aws_other.parent.name }
`

// Values reach instances through locals, outputs, each.value, count, dynamic blocks and other resources' arguments.
const everyKindOfReference = `
resource "aws_other" "a" {}
resource "aws_other" "b" {}
resource "aws_other" "size" {}
data "aws_zones" "all" {}
locals { ids = { a = aws_other.a.id, b = aws_other.b.id } }
module "m" {
  source   = "./m"
  for_each = { x = aws_other.b.id, y = "y" }
  name     = each.value
}
resource "aws_thing" "each" {
  for_each = local.ids
  parent   = each.value
}
resource "aws_thing" "argument" { parent = aws_thing.each["a"].parent }
resource "aws_thing" "output" { name = module.m["x"].name }
resource "aws_thing" "counted" {
  count = aws_other.size.id == "0" ? -1 : length(aws_other.size.id) % 3
  tags  = { Name = "${data.aws_zones.all.id}-${count.index}" }
}
resource "aws_thing" "ruled" {
  dynamic "rule" {
    for_each = local.ids
    content { port = rule.value }
  }
}
`

func withID(id string) tfvalue.Object { return tfvalue.Object{"id": tfvalue.EncodeString(id)} }

func locateChild(t *testing.T, l *Locator, parent cty.Value) *Matches {
	t.Helper()
	config := l.object(t, addrs.Managed, "aws_thing", map[string]cty.Value{"parent": parent})
	return l.MatchCreate("aws_thing", config, markers.Address{}, func() bool { return false })
}

func TestRefreshedViewEqualsANewOne(t *testing.T) {
	l := newTestLocator(t, map[string]string{"main.tf": everyKindOfReference, "m/main.tf": parentAndChild}, "", location.Location{})
	k := l.schemaOf(addrs.Managed, "aws_thing")
	describe := func(v *view) (out []string) {
		v.refresh()
		for _, c := range v.index(k).all {
			out = append(out, c.name+" "+k.canonicalConfig(c))
		}
		return out
	}
	addresses := []string{"aws_other.a", "aws_other.b", "aws_other.size", `module.m["y"].aws_other.parent`}
	random := rand.New(rand.NewPCG(1, 2)) //nolint:gosec // G404: a repeatable sequence.
	matched := 0
	for step := range 200 {
		id := []string{"", "0", "1", "22", "333"}[random.IntN(5)]
		value := withID(id)
		if id == "" {
			value["id"] = tfvalue.Unknown
		}
		if n := random.IntN(len(addresses) + 1); n < len(addresses) {
			l.Record(addrs.Managed, "aws_other", addresses[n], value)
		} else {
			l.Record(addrs.Data, "aws_zones", "data.aws_zones.all", value)
		}
		v := []*view{l.current, l.soFar}[random.IntN(2)]
		if got, want := describe(v), describe(&view{start: v.start}); !slices.Equal(got, want) {
			t.Fatalf("step %d:\n%s\nwant:\n%s", step, got, want)
		}
		for name, given := range map[string]cty.Value{
			"parent": cty.StringVal(id), "rule": rule(id), "tags": cty.MapVal(map[string]cty.Value{"Name": cty.StringVal(id + "-0")}),
		} {
			q, _ := newRequest(k, l.object(t, addrs.Managed, "aws_thing", map[string]cty.Value{name: given}), false)
			found := slices.Collect(v.index(k).matching(q, l.isServed))
			matched += len(found)
			for _, c := range v.index(k).all {
				if q.matches(c) != slices.Contains(found, c) {
					t.Fatalf("step %d: the index and a full scan disagree on %s for %s = %#v", step, c.name, name, given)
				}
			}
		}
	}
	if matched == 0 {
		t.Fatal("no request matched")
	}
}

func newModuleLocator(t *testing.T, instances int) *Locator {
	t.Helper()
	root := fmt.Sprintf("module \"m\" {\n source = \"./m\"\n count = %d\n name = count.index\n}", instances)
	return newTestLocator(t, map[string]string{"main.tf": root, "m/main.tf": parentAndChild}, "", location.Location{})
}

func TestApplyEvaluatesEachInstanceAFewTimes(t *testing.T) {
	const instances = 100
	l, lookups := newModuleLocator(t, instances), 0
	counted := func(values func(*configuration.Resource, string) map[string]cty.Value) *view {
		return l.newView(func(r *configuration.Resource, address string) map[string]cty.Value {
			lookups++
			return values(r, address)
		})
	}
	l.current, l.soFar = counted(l.recordedValue), counted(l.handledSoFar)
	planned := locateChild(t, l, cty.UnknownVal(cty.String))
	if len(planned.Instances) != instances || planned != locateChild(t, l, cty.UnknownVal(cty.String)) {
		t.Errorf("equal requests do not share their %d matches", len(planned.Instances))
	}
	for n := range instances {
		module := fmt.Sprintf("module.m[%d]", n)
		l.Record(addrs.Managed, "aws_other", module+".aws_other.parent", withID(module))
		if got := Only(locateChild(t, l, cty.StringVal(module)).Instances).String(); got != module+".aws_thing.child" {
			t.Fatalf("the child of %s is %q", module, got)
		}
	}
	if lookups > 4*instances { // in two views, before and after the parent's create
		t.Errorf("%d lookups for %d instances", lookups, instances)
	}
}

func TestValueOfAnotherProcessLocatesAnInstance(t *testing.T) {
	l := newModuleLocator(t, 3)
	l.run.Memory = handoff.NewLocalMemory(".terraform")
	other := New(l.run)
	other.run.Memory = l.run.Memory.Fork()
	if m := locateChild(t, l, cty.StringVal("id")); len(m.Instances) != 3 {
		t.Fatalf("before the parent exists: %v", m.Addresses)
	}
	other.Record(addrs.Managed, "aws_other", "module.m[1].aws_other.parent", withID("id"))
	l.Sync()
	if m := locateChild(t, l, cty.StringVal("id")); Only(m.Instances).String() != "module.m[1].aws_thing.child" {
		t.Errorf("after the parent's create: %v", m.Addresses)
	}
}

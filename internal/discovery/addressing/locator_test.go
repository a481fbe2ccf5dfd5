package addressing

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/msgpack"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// newTestLocator is a locator in a folder with this configuration, for types that the test makes up.
func newTestLocator(t *testing.T, files map[string]string, region string, here location.Location) *Locator {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, text := range files {
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	text := func(name string) *tfplugin5.Schema_Attribute {
		return &tfplugin5.Schema_Attribute{Name: name, Type: []byte(`"string"`), Optional: true}
	}
	port := &tfplugin5.Schema_NestedBlock{TypeName: "rule", Nesting: tfplugin5.Schema_NestedBlock_SET, Block: &tfplugin5.Schema_Block{Attributes: []*tfplugin5.Schema_Attribute{text("port")}}}
	thing := &tfplugin5.Schema_Block{BlockTypes: []*tfplugin5.Schema_NestedBlock{port}, Attributes: []*tfplugin5.Schema_Attribute{
		text("id"), text("name"), text("parent"), {Name: "password", Type: []byte(`"string"`), Computed: true, Sensitive: true}, {Name: "tags", Type: []byte(`["map","string"]`), Optional: true},
	}}
	zones := &tfplugin5.Schema_Block{Attributes: []*tfplugin5.Schema_Attribute{text("id"), {Name: "names", Type: []byte(`["list","string"]`)}}}
	all := &tfplugin5.GetProviderSchema_Response{
		Provider:          &tfplugin5.Schema{Block: &tfplugin5.Schema_Block{Attributes: []*tfplugin5.Schema_Attribute{text("region")}}},
		ResourceSchemas:   map[string]*tfplugin5.Schema{"aws_thing": {Block: thing}, "aws_other": {Block: thing}},
		DataSourceSchemas: map[string]*tfplugin5.Schema{"aws_zones": {Block: zones}},
	}
	load := func() (*tfplugin5.GetProviderSchema_Response, error) { return all, nil }
	return New(Run{
		Source: runstate.Open(".", here), Schemas: upstream.NewSchemas(load), RecordValues: true,
		ProviderConfig: tfvalue.Object{"region": tfvalue.EncodeString(region)},
	})
}

// addressOf returns the address of the one aws_thing that fits a request, or "".
func addressOf(l *Locator, config tfvalue.Object, exists bool) string {
	return Only(l.Match(addrs.Managed, "aws_thing", config, exists)).String()
}

// object is a configuration or an object, null in all that is not given.
func (l *Locator) object(t *testing.T, mode addrs.Mode, typeName string, given map[string]cty.Value) tfvalue.Object {
	t.Helper()
	typ := l.schemaOf(mode, typeName).typ
	all := map[string]cty.Value{}
	for name, inner := range typ.AttributeTypes() {
		all[name] = cty.NullVal(inner)
		if inner.IsSetType() {
			all[name] = cty.SetValEmpty(inner.ElementType())
		}
		if v, ok := given[name]; ok {
			all[name] = v
		}
	}
	raw, err := msgpack.Marshal(cty.ObjectVal(all), typ)
	if err != nil {
		t.Fatal(err)
	}
	return tfvalue.AsObject(raw)
}

func rule(port string) cty.Value {
	return cty.SetVal([]cty.Value{cty.ObjectVal(map[string]cty.Value{"port": cty.StringVal(port)})})
}

// A request has the address of the one instance that says the same, and none where several may.
func TestAddressOfARequest(t *testing.T) {
	l := newTestLocator(t, map[string]string{"main.tf": `
provider "aws" {
  region = "here"
}
provider "aws" {
  alias  = "there"
  region = "there"
}
variable "env" {
  default = "dev"
}
data "aws_zones" "all" {}
resource "random_pet" "p" {}
resource "aws_thing" "named" {
  name = "pet-${random_pet.p.id}"
}
resource "aws_thing" "also" {
  name = "dog-${random_pet.p.id}"
}
resource "aws_other" "a" {}
resource "aws_other" "b" {
  name = "b"
}
resource "aws_thing" "zone" {
  count = length(data.aws_zones.all.names)
  name  = data.aws_zones.all.names[count.index]
}
resource "aws_thing" "child" {
  for_each = { a = aws_other.a.id, b = aws_other.b.id }
  name     = "child"
  parent   = each.value
}
resource "aws_thing" "twin" {
  count = 2
  name  = "twin"
}
resource "aws_thing" "ruled" {
  for_each = toset(["80", "443"])
  name     = "ruled"
  dynamic "rule" {
    for_each = [each.key]
    content {
      port = rule.value
    }
  }
}
resource "aws_thing" "away" {
  provider = aws.there
  name     = "away"
}
module "m" {
  source = "./m"
  name   = "${var.env}-m"
}
`, "m/main.tf": `
variable "name" {}
resource "aws_thing" "x" {
  name = var.name
  lifecycle {
    ignore_changes = [tags]
  }
}
resource "aws_thing" "away" {
  name = "away"
}
`}, "here", location.Location{Variables: []tfcli.Option{{Name: "var", Value: "env=prod"}}})
	str, null := cty.StringVal, cty.NullVal(cty.String)
	ask := func(want string, given map[string]cty.Value) {
		t.Helper()
		if got := addressOf(l, l.object(t, addrs.Managed, "aws_thing", given), false); got != want {
			t.Errorf("%v is %q, want %q", given, got, want)
		}
	}
	parented := map[string]cty.Value{"name": str("child"), "parent": str("id-b")}
	ask("", map[string]cty.Value{"name": str("zone-b")}) // how many there are is not known yet
	ask("", parented)

	l.RecordDataSource("aws_zones", l.object(t, addrs.Data, "aws_zones", nil), l.object(t, addrs.Data, "aws_zones", map[string]cty.Value{
		"names": cty.ListVal([]cty.Value{str("zone-a"), str("zone-b")}),
	}))
	for name, id := range map[string]string{"a": "id-a", "b": "id-b"} {
		l.Record(addrs.Managed, "aws_other", "aws_other."+name, l.object(t, addrs.Managed, "aws_other", map[string]cty.Value{"id": str(id)}))
	}
	ask("aws_thing.zone[1]", map[string]cty.Value{"name": str("zone-b")})
	ask(`aws_thing.child["b"]`, parented)
	ask("", map[string]cty.Value{"name": str("child"), "parent": cty.UnknownVal(cty.String)})
	ask("", map[string]cty.Value{"name": str("twin")})
	ask(`aws_thing.ruled["443"]`, map[string]cty.Value{"name": str("ruled"), "rule": rule("443")})
	ask("", map[string]cty.Value{"name": str("ruled"), "rule": rule("8080")})
	ask("aws_thing.also", map[string]cty.Value{"name": str("dog-rex")})
	ask("aws_thing.named", map[string]cty.Value{"name": cty.UnknownVal(cty.String).Refine().NotNull().StringPrefix("pet-").NewValue()})
	ask("module.m.aws_thing.away", map[string]cty.Value{"name": str("away")})
	ask("module.m.aws_thing.x", map[string]cty.Value{"name": str("prod-m")})
	ask("", map[string]cty.Value{"name": null})

	// The tags of an object that exists are those that ignore_changes leaves on it.
	tagged := l.object(t, addrs.Managed, "aws_thing", map[string]cty.Value{"name": str("prod-m"), "tags": cty.MapVal(map[string]cty.Value{"k": str("v")})})
	if made, kept := addressOf(l, tagged, false), addressOf(l, tagged, true); made != "" || kept != "module.m.aws_thing.x" {
		t.Errorf("with other tags a new object is %q, and an old one %q", made, kept)
	}

	var identical []string
	for _, a := range l.Identical() {
		identical = append(identical, a.String())
	}
	if len(identical) != 2 || identical[0] != "aws_thing.twin[0]" {
		t.Errorf("the twins are %q", identical)
	}
}

// An object keeps its address while its block is there, and has its block's new one where that has moved.
func TestAddressOfAnObject(t *testing.T) {
	l := newTestLocator(t, map[string]string{"main.tf": `
resource "aws_thing" "twin" {
  count = 2
  name  = "twin"
}
resource "aws_thing" "new" {
  name = "one"
}
`}, "", location.Location{})
	for name, c := range map[string]struct{ was, says, want string }{
		"a twin":               {"aws_thing.twin[1]", "twin", "aws_thing.twin[1]"},
		"moved":                {"aws_thing.old", "one", "aws_thing.new"},
		"moved to one of many": {"aws_thing.old", "twin", ""},
		"not understood":       {"aws_thing.new", "strange", "aws_thing.new"},
	} {
		was, err := markers.Parse(c.was)
		if err != nil {
			t.Fatal(err)
		}
		given := l.object(t, addrs.Managed, "aws_thing", map[string]cty.Value{"name": cty.StringVal(c.says)})
		if got := l.AfterMoves("aws_thing", given, was).String(); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

// An instance that is being made refers to nothing that is yet to come.
func TestAddressOfANewObject(t *testing.T) {
	l := newTestLocator(t, map[string]string{"main.tf": `
resource "aws_other" "a" {}
resource "aws_other" "b" {}
resource "aws_thing" "child" {
  for_each = { a = aws_other.a.id, b = aws_other.b.id }
  parent   = each.value
}
resource "random_pet" "p" {}
resource "aws_thing" "open" {
  name   = "open"
  parent = random_pet.p.id
}
resource "aws_thing" "shut" {
  name   = "open"
  parent = aws_other.a.id
}
`}, "", location.Location{})
	l.Record(addrs.Managed, "aws_other", "aws_other.b", l.object(t, addrs.Managed, "aws_other", map[string]cty.Value{"id": cty.StringVal("id-b")}))
	child := map[string]cty.Value{"parent": cty.StringVal("id-b")}
	for want, given := range map[string]map[string]cty.Value{
		`aws_thing.child["b"]`: child,
		"":                     {"name": cty.StringVal("open"), "parent": cty.StringVal("id-b")}, // nobody here sees what the pet is called
	} {
		config := l.object(t, addrs.Managed, "aws_thing", given)
		if got := Only(l.MatchCreate("aws_thing", config, markers.Address{}, func() bool { return true }).Instances).String(); got != want {
			t.Errorf("%v is %q, want %q", given, got, want)
		}
	}
	if got := addressOf(l, l.object(t, addrs.Managed, "aws_thing", child), false); got != "" {
		t.Errorf("before all is there it is %q", got)
	}
}

// What a plan has seen is kept for its apply, though no secrets.
func TestSecretsAreNotKept(t *testing.T) {
	l := newTestLocator(t, map[string]string{"main.tf": `
resource "aws_thing" "a" {}
resource "aws_thing" "b" {
  name   = aws_thing.a.password
  parent = aws_thing.a.id
}
`}, "", location.Location{})
	made := map[string]cty.Value{"id": cty.StringVal("id-a"), "password": cty.StringVal("hunter2")}
	l.Record(addrs.Managed, "aws_thing", "aws_thing.a", l.object(t, addrs.Managed, "aws_thing", made))
	if kept := tfvalue.AsObject([]byte(l.recorded["aws_thing.a"])); tfvalue.AsString(kept["id"]) != "id-a" || kept["password"] != nil {
		t.Errorf("kept: %q", kept)
	}
}

// If a saved plan cannot be read, its variables are unknown: they do not take their defaults.
func TestAddressesOfASavedPlan(t *testing.T) {
	l := newTestLocator(t, map[string]string{"main.tf": `
variable "env" {
  default = "dev"
}
resource "aws_thing" "a" {
  name = "${var.env}-a"
}
`}, "", location.Location{Saved: true})
	given := l.object(t, addrs.Managed, "aws_thing", map[string]cty.Value{"name": cty.StringVal("prod-a")})
	if got := addressOf(l, given, false); got != "aws_thing.a" {
		t.Errorf("%q", got)
	}
}

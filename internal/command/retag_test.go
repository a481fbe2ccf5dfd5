package command

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
)

// marked returns the tags of a topic from "ESTATE MODULE LOCATION". For "", it has no owner.
func marked(t *testing.T, name, text string) map[string]string {
	t.Helper()
	tags := map[string]string{"Team": "web"}
	if text == "" {
		return tags
	}
	parts := strings.Fields(text)
	address, err := markers.Parse(parts[1] + ".aws_sns_topic." + name)
	if err != nil {
		t.Fatal(err)
	}
	marker, err := markers.Marker{Estate: parts[0], Address: address, Binding: markers.NewBinding(parts[2])}.Tags()
	if err != nil {
		t.Fatal(err)
	}
	maps.Copy(tags, marker)
	return tags
}

// summarize describes the tags of each resource. Of a binding it keeps only the location.
func summarize(all map[string]map[string]string) map[string]string {
	out := map[string]string{}
	for name, tags := range all {
		o := markers.Observe(tags, false)
		out[name] = fmt.Sprint(o.Estate, " ", o.Value, " ", markers.BindingLocation(o.Binding), " ", markers.Strip(tags, false))
	}
	return out
}

// TestInterruptedWrites interrupts each command that writes tags after each of its writes. A second run must finish the
// work, and no run may change the resources of another owner.
func TestInterruptedWrites(t *testing.T) {
	names := []string{"a", "b", "bank", "copied", "hidden", "renamed"} // no listing shows the tags of the hidden one
	var resources []string
	for _, name := range names {
		resources = append(resources, fmt.Sprintf(`{"module":"module.net","mode":"managed","type":"aws_sns_topic","name":%q,"instances":[{"attributes":{"arn":%q,"tags":null,"tags_all":{"Team":"web"}}}]}`, name, topic(name)))
	}
	enter(t, map[string]string{"main.tf": "", "a.tfstate": `{"version":4,"resources":[` + strings.Join(resources, ",") + `]}`})
	where, err := location.Here()
	if err != nil {
		t.Fatal(err)
	}
	fake := startFake(t)
	here, long := " "+where.ID, "module."+strings.Repeat("x", 300) // whose addresses take two tags

	for args, c := range map[string]struct {
		// The topics a and b start with the tags before. Those that are named end with the tags after.
		before, after, named string
	}{
		"mark":                       {"", "shop module.net" + here, "a b renamed"},
		"mark -anywhere":             {"", "shop module.net" + here, "a b copied renamed"},
		"mark -remove":               {"shop module.net" + here, "", "a b renamed"},
		"release module.net":         {"shop module.net" + here, "", "a b"},
		"mv module.old module.net":   {"shop module.old" + here, "shop module.net" + here, "a b"},
		"mv " + long + " module.net": {"shop " + long + here, "shop module.net" + here, "a b"},
		"adopt module.net.aws_sns_topic.a " + topic("a"):            {"", "shop module.net" + here, "a"},
		"adopt -from port module.net.aws_sns_topic.a " + topic("a"): {"port " + long + " there", "shop module.net" + here, "a"},
	} {
		t.Run(args, func(t *testing.T) {
			reset := func() {
				fake.Tags = map[string]map[string]string{
					topic("a"): marked(t, "a", c.before), topic("b"): marked(t, "b", c.before),
					topic("bank"): marked(t, "bank", "bank module.net"+here), topic("renamed"): marked(t, "renamed", "shop module.third"+here),
					topic("copied"): marked(t, "copied", "shop module.net there"),
				}
			}
			// run returns how many writes there were.
			run := func(left int, more ...string) int {
				fake.WritesLeft, fake.Writes = left, 0
				verb, rest, _ := strings.Cut(args, " ")
				var out, errs bytes.Buffer
				Run(slices.Concat([]string{verb, "-estate", "shop", "-state", "a.tfstate"}, more, strings.Fields(rest)), &out, &errs)
				t.Log(out.String(), errs.String())
				return fake.Writes
			}
			reset()
			want := maps.Clone(fake.Tags)
			for _, name := range strings.Fields(c.named) {
				want[topic(name)] = marked(t, name, c.after)
			}
			if n := run(-1); n > 0 {
				t.Fatalf("without -write it writes %d times", n)
			}
			for cut := 0; ; cut++ {
				reset()
				whole := run(cut, "-write") < cut
				run(-1, "-write")
				if got := summarize(fake.Tags); !reflect.DeepEqual(got, summarize(want)) {
					t.Fatalf("interrupted after %d writes, and run again: the tags are\n%v\nwant\n%v", cut, got, summarize(want))
				}
				if n := run(-1, "-write"); n > 0 {
					t.Fatalf("a third run writes %d times", n)
				}
				if whole {
					return
				}
			}
		})
	}
}

// TestRecover finds what a partly lost state lacks. An ID that another block refers to comes from tags, or from the
// rest of the state. An instance that the configuration does not identify is reported, and never left out.
func TestRecover(t *testing.T) {
	const kept = `{"version":4,"resources":[{"mode":"managed","type":"aws_sns_topic","name":"kept","instances":[{"attributes":{"arn":"kept-arn"}}]}]}`
	enter(t, map[string]string{"dir/terraform.tfstate": kept, "state/terraform.tfstate": kept, "dir/names": "a", "wrong/main.tf": `resource "aws_sns_topic" "a" { for_each = 7 }`, "dir/main.tf": `
resource "aws_sns_topic" "here" {}
resource "aws_sns_topic" "far" { region = "eu-west-1" }
resource "aws_sns_topic" "twice" {}
resource "aws_sns_topic" "copied" {}
resource "aws_sns_topic" "kept" {}
resource "aws_sns_topic" "new" {}
resource "aws_sns_topic" "listed" { for_each = toset(split(" ", file("names"))) }
resource "aws_sns_topic" "open" { for_each = toset(data.aws_regions.all.names) }
resource "aws_sns_topic_policy" "here" { arn = aws_sns_topic.here.arn }
resource "aws_sns_topic_policy" "kept" { arn = aws_sns_topic.kept.arn }
resource "aws_sns_topic_policy" "new" { arn = aws_sns_topic.new.arn }
resource "aws_sns_topic_subscription" "here" {
  topic_arn = aws_sns_topic.here.arn
  protocol  = "email"
  endpoint  = "a@example.com"
}
data "aws_regions" "all" {}
resource "aws_route53_zone" "here" { name = "example.com" }
resource "aws_route53_record" "here" {
  zone_id = aws_route53_zone.here.zone_id
  name    = "www"
  type    = "A"
}
`})
	where, err := location.In("dir")
	if err != nil {
		t.Fatal(err)
	}
	fake := startFake(t)
	fake.Tags = map[string]map[string]string{}
	for name, address := range map[string]string{"a": "here", "b": "twice", "c": "twice", "d": "copied", "e": "listed[\"a\"]", "f": "far", "g": "open[\"a\"]", "h": "gone"} {
		a, err := markers.Parse("aws_sns_topic." + address)
		if err != nil {
			t.Fatal(err)
		}
		at := map[bool]string{true: "elsewhere", false: where.ID}[name == "d"]
		if fake.Tags[topic(name)], err = (markers.Marker{Estate: "shop", Address: a, Binding: markers.NewBinding(at)}).Tags(); err != nil {
			t.Fatal(err)
		}
	}
	zone := markers.Marker{Estate: "shop", Address: markers.Address{Type: "aws_route53_zone", Name: "here"}}
	if fake.Tags["arn:aws:route53:::hostedzone/Z1"], err = zone.Tags(); err != nil {
		t.Fatal(err)
	}
	out, _ := must(t, Findings, "recover", "-estate", "shop", "-json", "dir")
	var result struct{ Recover []recovery.Import }
	if err := json.Unmarshal([]byte(out), &result); err != nil {
		t.Fatal(err, out)
	}
	got := map[string]string{}
	for _, i := range result.Recover {
		if got[i.Address] = i.ID; (i.ID == "") != (i.Why != "") {
			t.Errorf("%+v", i)
		}
	}
	want := map[string]string{
		"aws_sns_topic.here": topic("a"), "aws_sns_topic.far": topic("f") + "@eu-west-1", `aws_sns_topic.listed["a"]`: topic("e"),
		"aws_sns_topic.twice": "", "aws_sns_topic.copied": "", "aws_sns_topic.new": "", "aws_sns_topic.open": "",
		"aws_sns_topic_policy.here": topic("a"), "aws_sns_topic_policy.kept": "kept-arn", "aws_sns_topic_policy.new": "", "aws_sns_topic_subscription.here": "",
		"aws_route53_zone.here": "Z1", "aws_route53_record.here": "Z1_www_A",
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("it finds\n%v\nwant\n%v", got, want)
	}
	out, _ = must(t, Findings, "audit", "-estate", "shop", "dir")
	_, orphans, _ := strings.Cut(out, "orphan: ")
	if orphans, _, _ = strings.Cut(orphans, "missing: "); !strings.Contains(orphans, "aws_sns_topic.gone") || strings.Contains(orphans, "open") {
		t.Errorf("an audit takes for orphans\n%s", orphans)
	}
	for _, verb := range []string{"recover", "audit"} { // an instance that is missing for an error would be made twice, or taken for an orphan
		if _, errs := must(t, Failed, verb, "-estate", "shop", "wrong"); !strings.Contains(errs, "Invalid for_each argument") {
			t.Errorf("%s prints %s", verb, errs)
		}
	}
	if _, errs := must(t, Failed, "mark", "-estate", "shop", "-state", "state/terraform.tfstate", "state"); !strings.Contains(errs, "has no configuration files") {
		t.Errorf("it marks for a state in another directory: %s", errs)
	}
}

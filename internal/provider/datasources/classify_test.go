package datasources

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

// noon is the time at which the audits of these tests run.
var noon = time.Date(2026, 6, 1, 12, 0, 0, 0, time.UTC)

// binding is a binding that was made at a time; salt tells two of one time apart.
func binding(at time.Time, salt string) string {
	const digits = "0123456789abcdefghjkmnpqrstvwxyz"
	ms := at.UnixMilli()
	var out []byte
	for range 10 {
		out = append(out, digits[ms&31])
		ms >>= 5
	}
	slices.Reverse(out)
	return string(out) + strings.Repeat("0", 16-len(salt)) + salt
}

// seen is a living object of the estate prod, verified, in eu-west-1; edits change it.
func seen(kind, id, address string, edits ...func(*listedResource)) *listedResource {
	s := &listedResource{verified: true, Entry: engine.Entry{
		Type: kind, ID: id, ARN: "arn:aws:ec2:eu-west-1:1:x/" + id, Region: "eu-west-1", Account: "1",
		Created: noon.Add(-24 * time.Hour), Tags: map[string]string{"tofu-estate": "prod", "tofu-address": markers.Escape(address)},
	}}
	for _, edit := range edits {
		edit(s)
	}
	s.Marker = markers.Observe(s.Tags, false)
	return s
}

func tag(key, value string) func(*listedResource) {
	return func(s *listedResource) { s.Tags[key] = value }
}

func boundAt(at time.Time, salt string) func(*listedResource) {
	return tag("tofu-binding", binding(at, salt))
}

func untagged(s *listedResource) { s.Tags = map[string]string{} }

// servedType is a type as far as an audit asks it.
type servedType struct {
	engine.Type
	name, under string
	tagged      bool
}

func (s servedType) Name() string  { return s.name }
func (s servedType) Under() string { return s.under }
func (s servedType) Tagged() bool  { return s.tagged }

func TestAudit(t *testing.T) {
	hour, day := noon.Add(-time.Hour), noon.Add(-24*time.Hour)
	vpc := func(id, address string, edits ...func(*listedResource)) *listedResource {
		return seen("estate_vpc", id, address, edits...)
	}
	role := &listedResource{Entry: engine.Entry{Type: "estate_iam_role", ID: "app", Tags: map[string]string{"tofu-estate": "prod", "tofu-address": "aws_iam_role.app"}, Created: day}, verified: true}
	role.Marker = markers.Observe(role.Tags, true)
	a := auditor{
		estates: []string{"prod", "prod-old"}, grace: 15 * time.Minute, now: noon, home: "eu-west-1",
		native: []engine.Type{servedType{name: "vpc", tagged: true}, servedType{name: "iam_role", tagged: true}, servedType{name: "iam_role_policy"}, servedType{name: "subnet", tagged: true}},
		resources: []*listedResource{
			vpc("bound", "aws_vpc.bound"), // declared as estate_vpc
			vpc("previous", "estate_vpc.previous", tag("tofu-estate", "prod-old")),
			vpc("orphan", "estate_vpc.orphan"),
			vpc("young", "estate_vpc.young", func(s *listedResource) { s.Created = noon.Add(-time.Minute) }),
			vpc("youngbound", "estate_vpc.youngbound", boundAt(noon.Add(-time.Minute), "a")),
			vpc("west", "estate_vpc.twice", boundAt(day, "a")),
			vpc("east", "estate_vpc.twice", boundAt(hour, "b"), func(s *listedResource) { s.Region = "us-east-1" }),
			vpc("race1", "estate_vpc.race", boundAt(hour, "a")),
			vpc("race2", "estate_vpc.race", boundAt(hour.Add(time.Second), "b")),
			vpc("noword1", "estate_vpc.noword"),
			vpc("noword2", "estate_vpc.noword", boundAt(hour, "a")),
			vpc("old", "estate_vpc.replaced", boundAt(day, "a")),
			vpc("new", "estate_vpc.replaced", boundAt(hour, "b")),
			vpc("gap", "estate_vpc.gap", tag("tofu-address-3", "x")),
			vpc("short", "estate_vpc.short", tag("tofu-address-2", "x")),
			vpc("empty", ""),
			vpc("theirs", "estate_vpc.bound", tag("tofu-estate", "other")),
			vpc("shared", "estate_vpc.bound", func(s *listedResource) { s.Foreign, s.Account = true, "2" }),
			vpc("wrongtype", "estate_subnet.a"),
			vpc("default", "", untagged, func(s *listedResource) { s.CreatedByAWS = true }),
			vpc("adopted-default", "estate_vpc.default", func(s *listedResource) { s.CreatedByAWS = true }),
			vpc("released", "", untagged, tag(markers.ReleasedKey, "yes")),
			vpc("nobodys", "", untagged),
			vpc("ending", "estate_vpc.ending", func(s *listedResource) { s.gone = "it is being deleted" }),
			role,
		},
		listings: []coverage{
			newCoverage("estate_vpc", "eu-west-1", 1, nil), newCoverage("estate_iam_role", "", 1, nil), newCoverage("estate_iam_role_policy", "", 1, nil),
			newCoverage("estate_subnet", "eu-west-1", 0, errors.New("denied")), newCoverage("", "eu-west-1", 0, nil),
		},
	}
	for _, text := range []string{
		"estate_vpc.bound", "estate_vpc.previous", "estate_vpc.replaced", "estate_vpc.default", "estate_iam_role.app",
		"estate_vpc.ending", "estate_vpc.missing", "estate_iam_role_policy.p", "estate_subnet.a", "aws_unheard_of.x",
	} {
		address, err := markers.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		a.addresses = append(a.addresses, address)
	}
	want := []string{
		"bound adopted-default", "bound app", "bound bound", "bound new", "bound previous",
		"collision east", "collision noword1", "collision noword2", "collision race1", "collision race2", "collision west",
		"copied wrongtype", "dead ending", "in_the_way shared", "in_the_way theirs", "malformed empty", "malformed gap", "malformed short",
		"missing estate_vpc.ending", "missing estate_vpc.missing", "orphan orphan", "released released", "service_made default", "superseded old",
		"unscanned aws_unheard_of.x", "unscanned estate_iam_role_policy.p", "unscanned estate_subnet.a", "young young", "young youngbound",
	}
	var got []string
	for _, f := range a.run() {
		name := cmp.Or(f.ID.ValueString(), f.Address.ValueString())
		got = append(got, fmt.Sprintf("%s %s", f.Class, name))
		if f.Reason == "" || !strings.HasSuffix(f.Reason, ".") {
			t.Errorf("%s %s has the reason %q", f.Class, name, f.Reason)
		}
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Errorf("got\n  %s\nwant\n  %s", strings.Join(got, "\n  "), strings.Join(want, "\n  "))
	}
}

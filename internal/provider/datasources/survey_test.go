package datasources

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
)

const (
	home    = "eu-west-1"
	global  = "us-east-1"
	account = "111122223333"
)

// tagged are the tags of an object of an estate.
func tagged(estate, address string) map[string]string {
	return map[string]string{"tofu-estate": estate, "tofu-address": markers.Escape(address)}
}

// surveyOf is a survey of the estate prod whose tagging API answers from a table, by region.
func surveyOf(answers map[string]map[string]map[string]string) *survey {
	v := newSurvey(query{estates: []string{"prod"}, regions: []string{home}},
		nativeTypes{servedType{name: "vpc", tagged: true}, servedType{name: "iam_role", tagged: true}, servedType{name: "iam_role_policy", under: "iam_role"}},
		&engine.Walk{Configuration: engine.Configuration{Session: awsclient.New(aws.Config{}, account, home)}})
	v.tags = func(_ context.Context, s *awsclient.Session) (map[string]map[string]string, error) {
		if answers[s.Region] == nil {
			return nil, errors.New("denied")
		}
		return answers[s.Region], nil
	}
	v.deleted = func(context.Context, *awsclient.Session, []string) (map[string]bool, error) { return nil, nil }
	return v
}

// describe is a sighting in a word or two.
func describe(s *listedResource) string {
	out := s.Type + " " + s.ARN[strings.LastIndexAny(s.ARN, ":/")+1:]
	if s.gone != "" {
		out += " gone"
	}
	if s.verified {
		out += " verified"
	}
	return out
}

func TestWhatTheTaggingAPIAloneKnows(t *testing.T) {
	ec2 := "arn:aws:ec2:" + home + ":" + account + ":"
	answers := map[string]map[string]map[string]string{
		home: {
			ec2 + "vpc/vpc-seen":                            tagged("prod", "aws_vpc.seen"),
			ec2 + "vpc/vpc-ghost":                           tagged("prod", "aws_vpc.ghost"),
			ec2 + "instance/i-lives":                        tagged("prod", "aws_instance.lives"),
			ec2 + "instance/i-ended":                        tagged("prod", "aws_instance.ended"),
			ec2 + "instance/i-nowhere":                      tagged("prod", "aws_instance.nowhere"),
			ec2 + "volume/vol-theirs":                       tagged("others", "aws_ebs_volume.theirs"),
			"arn:aws:sqs:" + home + ":" + account + ":jobs": tagged("prod", "aws_sqs_queue.jobs"),
		},
		global: {
			"arn:aws:sqs:" + global + ":" + account + ":elsewhere": tagged("prod", "aws_sqs_queue.elsewhere"),
			"arn:aws:cloudfront::" + account + ":distribution/EDF": tagged("prod", "aws_cloudfront_distribution.site"),
		},
	}
	instances := func(_ context.Context, s *awsclient.Session, ids []string) (map[string]string, error) {
		if s.Region == home && !slices.Equal(ids, []string{"i-ended", "i-lives", "i-nowhere"}) {
			t.Errorf("asked about %q in %s", ids, s.Region)
		}
		return map[string]string{"i-lives": "", "i-ended": "it is terminated"}, nil
	}
	seen := []*listedResource{{Entry: engine.Entry{ARN: ec2 + "vpc/vpc-seen", Type: "estate_vpc"}}}
	for name, c := range map[string]struct {
		listings []coverage
		types    []string
		want     []string
	}{
		"its own listing says that it is gone": {
			listings: []coverage{newCoverage("estate_vpc", home, 1, nil)},
			want: []string{
				"aws_cloudfront_distribution EDF", "aws_instance i-ended gone verified", "aws_instance i-lives verified",
				"aws_instance i-nowhere gone verified", "aws_sqs_queue jobs", "aws_vpc vpc-ghost gone",
			},
		},
		"its own listing failed": {
			listings: []coverage{newCoverage("estate_vpc", home, 0, errors.New("denied"))},
			types:    []string{"estate_vpc"},
			want:     []string{"aws_vpc vpc-ghost"},
		},
		"its own listing was of another region": {
			listings: []coverage{newCoverage("estate_vpc", global, 1, nil)},
			types:    []string{"aws_vpc"},
			want:     []string{"aws_vpc vpc-ghost"},
		},
		"one type": {types: []string{"aws_sqs_queue"}, want: []string{"aws_sqs_queue jobs"}},
	} {
		v := surveyOf(answers)
		v.types, v.instances = c.types, instances
		found, listings := v.fromTaggingAPI(t.Context(), seen, c.listings)
		var got []string
		for _, s := range found {
			got = append(got, describe(s))
		}
		slices.Sort(got)
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: found\n  %s\nwant\n  %s", name, strings.Join(got, "\n  "), strings.Join(c.want, "\n  "))
		}
		regions := []string{home, global, "us-west-2"}
		if len(c.types) > 0 {
			regions = regions[:1]
		}
		if !slices.EqualFunc(listings, regions, func(c coverage, region string) bool { return c.Region.ValueString() == region }) {
			t.Errorf("%s: listings %v", name, listings)
		}
	}
}

// TestTaggingAPIFails shows that a failure is of its region alone, and one to ask about instances is told.
func TestTaggingAPIFails(t *testing.T) {
	arn := "arn:aws:ec2:" + home + ":" + account + ":instance/i-1"
	v := surveyOf(map[string]map[string]map[string]string{home: {arn: tagged("prod", "aws_instance.a")}})
	v.instances = func(context.Context, *awsclient.Session, []string) (map[string]string, error) {
		return nil, errors.New("lost")
	}
	found, listings := v.fromTaggingAPI(t.Context(), nil, nil)
	if len(found) != 1 || found[0].gone != "" || found[0].verified {
		t.Errorf("found %v; what could not be verified is neither verified nor gone", found)
	}
	if len(listings) != 3 || listings[0].Complete || listings[0].Problem.ValueString() != "Reason: lost." || listings[1].Complete {
		t.Errorf("listings %+v", listings)
	}
}

func TestUnlisted(t *testing.T) {
	for _, c := range []struct {
		estates, types, want []string
	}{
		{[]string{"prod"}, nil, nil},
		{[]string{"prod"}, []string{"aws_vpc", "estate_iam_role", "aws_iam_role_policy", "aws_sqs_queue", "aws_alb"}, nil},
		{[]string{"prod"}, []string{"aws_vcp", "aws_iam_user", "aws_autoscaling_group"}, []string{
			"aws_vcp " + notShown, "aws_iam_user " + notShown,
		}},
		{nil, []string{"estate_vpc", "aws_sqs_queue"}, []string{"aws_sqs_queue unmarked objects are listed of types that this provider serves alone"}},
	} {
		v := surveyOf(nil)
		v.estates, v.types = c.estates, c.types
		var got []string
		for _, l := range v.unlisted() {
			got = append(got, l.Type.ValueString()+" "+l.Problem.ValueString())
			if l.API != "tagging" || l.Complete {
				t.Errorf("coverage says %+v", l)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("of %q not listed are %q, want %q", c.types, got, c.want)
		}
	}
}

// TestTypeOf names the type of an object whose ARN fits several by its address, and by what is served.
func TestTypeOf(t *testing.T) {
	cluster, vpc := "arn:aws:rds:"+home+":"+account+":cluster:a", "arn:aws:ec2:"+home+":"+account+":vpc/vpc-1"
	for _, c := range []struct{ arn, addressed, want string }{
		{cluster, "aws_docdb_cluster", "aws_docdb_cluster"},
		{cluster, "estate_docdb_cluster", "aws_docdb_cluster"},
		{cluster, "", ""},
		{vpc, "aws_default_vpc", "aws_default_vpc"},
		{vpc, "", "estate_vpc"},
		{"arn:aws:sqs:" + home + ":" + account + ":jobs", "", "aws_sqs_queue"},
		{"no arn", "aws_vpc", ""},
	} {
		if got := surveyOf(nil).typeOf(c.arn, c.addressed); got != c.want {
			t.Errorf("%s with an address of type %q is of type %q, want %q", c.arn, c.addressed, got, c.want)
		}
	}
}

// TestWhatAnInventoryShows is which sightings have which status and which target selects them.
func TestWhatAnInventoryShows(t *testing.T) {
	role := seen("estate_iam_role", "app", "module.a.aws_iam_role.app")
	for name, c := range map[string]struct {
		s      *listedResource
		status string
		// first says that it is listed without a status, asked that it is with its own one, under that module.a selects it.
		first, asked, under bool
	}{
		"marked":             {role, "marked", true, true, true},
		"marked elsewhere":   {seen("estate_vpc", "vpc-1", "module.ab.aws_vpc.x"), "marked", true, true, false},
		"under a parent":     {&listedResource{Entry: engine.Entry{Type: "estate_iam_role_policy", ID: "app:p"}, parent: role, verified: true}, "by_parent", true, true, true},
		"malformed":          {seen("estate_vpc", "vpc-1", "", tag("tofu-address-2", "x")), "malformed", true, true, false},
		"gone":               {seen("estate_vpc", "vpc-1", "module.a.aws_vpc.x", func(s *listedResource) { s.gone = "it is being deleted" }), "gone", false, true, true},
		"nobody's":           {seen("estate_vpc", "vpc-1", "", untagged), "unmarked", false, true, false},
		"made by AWS":        {seen("estate_vpc", "vpc-1", "", untagged, func(s *listedResource) { s.CreatedByAWS = true }), "unmarked", false, false, false},
		"a parent that ends": {&listedResource{parent: role, gone: "it is being deleted"}, "gone", false, true, true},
	} {
		if is := c.s.status(); is != c.status {
			t.Errorf("%s: the status is %s, want %s", name, is, c.status)
		}
		if first, asked := hasStatus(c.s, ""), hasStatus(c.s, c.status); first != c.first || asked != c.asked {
			t.Errorf("%s: listed without a status %v, with its own %v; want %v, %v", name, first, asked, c.first, c.asked)
		}
		for _, other := range statuses {
			if other != c.status && hasStatus(c.s, other) {
				t.Errorf("%s is listed as %s", name, other)
			}
		}
		target, err := markers.ParseTarget("module.a")
		if err != nil {
			t.Fatal(err)
		}
		if under := c.s.isTargeted(target); under != c.under {
			t.Errorf("%s: module.a selects it: %v, want %v", name, under, c.under)
		}
	}
}

// TestYoungByTheLaterTime shows that the grace period counts from the creation where that is later than the binding, as after a
// restored copy of the tags; and that holders in two accounts are no replacement.
func TestYoungByTheLaterTime(t *testing.T) {
	lastClass := func(all ...*listedResource) string {
		a := auditor{estates: []string{"prod"}, grace: time.Hour, now: noon, resources: all}
		return a.run()[len(all)-1].Class
	}
	s := seen("estate_vpc", "vpc-1", "aws_vpc.a", boundAt(noon.Add(-48*time.Hour), "a"), func(s *listedResource) { s.Created = noon.Add(-time.Minute) })
	if class := lastClass(s); class != "young" {
		t.Errorf("an object of a minute with an old binding is %s", class)
	}
	old, newer := seen("estate_vpc", "vpc-1", "aws_vpc.a", boundAt(noon.Add(-48*time.Hour), "a")), seen("estate_vpc", "vpc-2", "aws_vpc.a", boundAt(noon.Add(-24*time.Hour), "b"))
	if lastClass(old, newer) != "superseded" {
		t.Error("one bound a day after the other is no replacement")
	}
	newer.Account = "2"
	if lastClass(old, newer) != "collision" {
		t.Error("objects of two accounts are a replacement")
	}
}

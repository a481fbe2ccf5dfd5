package route53

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/aws/aws-sdk-go-v2/aws"
	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// The emulator's changes arrive at once; its zones have no DNSSEC and no accelerated recovery.

// body is an XML document of Route 53's namespace.
func body(root string, inside ...string) string {
	return "<" + root + ` xmlns="https://route53.amazonaws.com/doc/2013-04-01/">` + strings.Join(inside, "") + "</" + root + ">"
}

const (
	exampleZone = "<HostedZone><Id>/hostedzone/Z1</Id><Name>example.com.</Name><CallerReference>ref</CallerReference></HostedZone>"
	gone        = "!404 NoSuchHostedZone No hosted zone found with ID: Z1"
	denied      = "!403 AccessDenied no"
	path        = "/2013-04-01/hostedzone/Z1"
)

func oneZone() string { return body("GetHostedZoneResponse", exampleZone) }

func tagsOf(id string) string {
	return "<ResourceTagSet><ResourceId>" + id + "</ResourceId><Tags><Tag><Key>n</Key><Value>" + id + "</Value></Tag></Tags></ResourceTagSet>"
}

func changeInfo(id, status string) string {
	return "<ChangeInfo><Id>/change/" + id + "</Id><Status>" + status + "</Status><SubmittedAt>2026-11-30T12:00:00Z</SubmittedAt></ChangeInfo>"
}

func getChange(status string) string { return body("GetChangeResponse", changeInfo("C1", status)) }

func recordXML(name, kind, inside string) string {
	return "<ResourceRecordSet><Name>" + name + "</Name><Type>" + kind + "</Type>" + inside + "</ResourceRecordSet>"
}

// recordsXML is a page of records; rest says which record the next one begins with.
func recordsXML(rest string, records ...string) string {
	return body("ListResourceRecordSetsResponse", "<ResourceRecordSets>"+strings.Join(records, "")+"</ResourceRecordSets>", rest)
}

const values = "<TTL>60</TTL><ResourceRecords><ResourceRecord><Value>192.0.2.1</Value></ResourceRecord></ResourceRecords>"

// A change is asked for until it has arrived, and never again; one that AWS has forgotten has.
func TestArrival(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, server := canned.New(t, canned.Answers{"GetChange": {getChange("PENDING"), "!Throttling Rate exceeded", getChange("INSYNC"), "!404 NoSuchChange unknown"}})
		pending := func(id string) *r53types.ChangeInfo {
			return &r53types.ChangeInfo{Id: aws.String("/change/" + id), Status: "PENDING"}
		}
		trackChange(s, "Z1", pending("C1"))
		trackChange(s, "Z1", nil)
		for _, want := range []struct {
			state engine.State
			fails bool
		}{{engine.Pending, false}, {engine.Ready, true}, {engine.Ready, false}, {engine.Ready, false}} {
			if state, reason, err := changeStatus(t.Context(), s, "Z1"); state != want.state || (err != nil) != want.fails || (reason == "") == (state == engine.Pending) {
				t.Errorf("got %v %q, %v, want %+v", state, reason, err, want)
			}
		}
		trackChange(s, "Z2", pending("C2"))
		if state, _, err := changeStatus(t.Context(), s, "Z2"); state != engine.Ready || err != nil {
			t.Errorf("a change that AWS has forgotten: got %v, %v", state, err)
		}
		const ask = "GetChange GET /2013-04-01/change/"
		server.Want(ask+"C1", ask+"C1", ask+"C1", ask+"C2")
	})
}

// Route 53 takes ten tags a call. The whole marker is in the first one, whatever the user's keys: a zone that was cut off between two
// is ours, or untagged.
func TestTags(t *testing.T) {
	const done = `<ChangeTagsForResourceResponse xmlns="https://route53.amazonaws.com/doc/2013-04-01/"/>`
	s, server := canned.New(t, canned.Answers{"ChangeTagsForResource": {done, done, done, done}})
	set, remove := markers.Tags{markers.EstateKey: "prod", markers.AddressKeys[0]: "a", markers.BindingKey: "1"}, []string{}
	for i := range 12 {
		set[fmt.Sprintf("a%02d", i)] = "x"
		remove = append(remove, fmt.Sprintf("r%02d", i))
	}
	if err := zoneTags.Write(t.Context(), s, engine.Key{"Z1"}, set, remove); err != nil {
		t.Fatal(err)
	}
	calls := server.Calls()
	for i, n := range []int{10, 2, 10, 5} {
		if len(calls) != 4 || strings.Count(calls[i], "<Key>") != n || strings.Contains(calls[i], "AddTags") != (i > 1) {
			t.Fatalf("call %d should change %d tags: %q", i, n, calls)
		}
	}
	for _, key := range []string{markers.EstateKey, markers.AddressKeys[0], markers.BindingKey} {
		if !strings.Contains(calls[2], "<Key>"+key+"</Key>") {
			t.Errorf("the first call does not write %s: %s", key, calls[2])
		}
	}
}

// Tags come for ten zones a call. One that has gone since the listing fails the call, and hides no other.
func TestListZones(t *testing.T) {
	var zones, sets string
	for i := range 12 {
		zones += strings.Replace(exampleZone, "Z1", fmt.Sprintf("Z%02d", i), 1)
	}
	for i := range 10 {
		sets += tagsOf(fmt.Sprintf("Z%02d", i))
	}
	tags := func(sets string) string {
		return body("ListTagsForResourcesResponse", "<ResourceTagSets>"+sets+"</ResourceTagSets>")
	}
	page := body("ListHostedZonesResponse", "<HostedZones>"+zones+"</HostedZones><IsTruncated>true</IsTruncated><NextMarker>Z12</NextMarker>")
	for name, tt := range map[string]struct {
		tags []string
		last string
	}{
		"a zone has gone":       {[]string{tags(sets), gone, gone, tags(tagsOf("Z11"))}, "Z11"},
		"tags may not be read":  {[]string{tags(sets), denied}, "Z09"},
		"nor those of one zone": {[]string{tags(sets), gone, denied}, "Z09"},
	} {
		s, _ := canned.New(t, canned.Answers{"ListHostedZones": {page, denied}, "ListTagsForResources": tt.tags})
		var last string
		var failure error
		for l, err := range listZones(t.Context(), s, markers.Filter{}) {
			if failure = err; err == nil {
				last = l.Key.String()
				if !l.Partial || l.Tags["n"] != last || l.Token == "" {
					t.Errorf("%s: got %+v", name, l)
				}
			}
		}
		if last != tt.last || !awsclient.IsDenied(failure) {
			t.Errorf("%s: got %s, %v; want %s and the denial", name, last, failure, tt.last)
		}
	}
}

// Accelerated recovery takes a while; its failure is that of the run which asked.
func TestZoneRecovery(t *testing.T) {
	with := func(status string) string {
		return strings.Replace(oneZone(), "</HostedZone>", "<Features><AcceleratedRecoveryStatus>"+status+"</AcceleratedRecoveryStatus></Features></HostedZone>", 1)
	}
	tags := body("ListTagsForResourceResponse", tagsOf("Z1"))
	for status, want := range map[string]struct {
		on            bool
		before, asked engine.State
	}{
		"ENABLING": {true, engine.Pending, engine.Pending}, "ENABLED": {true, engine.Ready, engine.Ready},
		"ENABLE_FAILED": {false, engine.Ready, engine.Failed}, "DISABLE_FAILED": {true, engine.Ready, engine.Failed},
	} {
		s, _ := canned.New(t, canned.Answers{
			"GetHostedZone": {with(status), with(status)}, "ListTagsForResource": {tags, tags}, "UpdateHostedZoneFeatures": {body("UpdateHostedZoneFeaturesResponse")},
		})
		k := engine.Key{"Z1"}
		before, err := getZone(t.Context(), s, k)
		asking := setZoneRecovery(t.Context(), s, k, nil, &zone{})
		after, again := getZone(t.Context(), s, k)
		if err := errors.Join(err, asking, again); err != nil || before.State != want.before || after.State != want.asked || before.Model.Accelerated.ValueBool() != want.on {
			t.Errorf("%s: got %v, then %v, %v", status, before.State, after.State, err)
		}
	}
}

package route53

import (
	"errors"
	"strings"
	"testing"

	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"
	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestAbsolute(t *testing.T) {
	for _, tt := range []struct{ name, zone, want string }{
		{"www", "example.com", "www.example.com"},
		{"WWW.example.COM.", "example.com", "www.example.com"},
		{"", "example.com", "example.com"},
		{"myexample.com", "example.com", "myexample.com.example.com"},
		{`\052.www`, "example.com", "*.www.example.com"},
		{"www.example.com", ".", "www.example.com"},
	} {
		if got := absolute(tt.name, tt.zone); got != tt.want {
			t.Errorf("%q in %s: got %s, want %s", tt.name, tt.zone, got, tt.want)
		}
	}
}

// plain is a record without policies, as Route 53 shows it under the name www.
func plain(change func(*record)) record {
	m := record{
		AliasTarget: []aliasTarget{}, CidrRoutingConfig: []cidrPolicy{}, Failover: []failover{}, GeoLocation: []geolocation{},
		GeoProximityLocation: []geoproximity{}, Region: []latency{}, Weight: []weighted{}, FQDN: types.StringValue("www.example.com"),
		MultiValueAnswer: types.BoolValue(false),
		Name:             attrs.DNSName{StringValue: types.StringValue("www")}, Records: []string{"192.0.2.1"}, TTL: types.Int64Value(60),
		Type: types.StringValue("A"), ZoneID: types.StringValue("Z1"),
	}
	if change != nil {
		change(&m)
	}
	return m
}

// What a model asks for shows as that model again: each policy, the quotes of texts, no caching, no weight.
func TestRecordSetRoundTrip(t *testing.T) {
	text := types.StringValue
	known := map[[7]bool]bool{}
	for policy, change := range map[string]func(*record){
		"": func(m *record) {
			m.Type, m.Records, m.TTL, m.HealthCheckID = text("TXT"), []string{`first\"\"second`, ""}, types.Int64Value(0), text("h1")
		},
		"CIDR":        func(m *record) { m.CidrRoutingConfig = []cidrPolicy{{text("c1"), text("*")}} },
		"failover":    func(m *record) { m.Failover = []failover{{text("PRIMARY")}} },
		"geolocation": func(m *record) { m.GeoLocation = []geolocation{{CountryCode: text("US"), SubdivisionCode: text("NY")}} },
		"geoproximity": func(m *record) {
			m.GeoProximityLocation = []geoproximity{{Bias: types.Int64Value(-5), Coordinates: []coordinates{{text("49.22"), text("-74.01")}}}}
		},
		"latency":    func(m *record) { m.Region = []latency{{text("eu-west-1")}} },
		"multivalue": func(m *record) { m.MultiValueAnswer = types.BoolValue(true) },
		"weighted":   func(m *record) { m.Weight = []weighted{{types.Int64Value(0)}} },
	} {
		m := plain(change)
		m.SetIdentifier = text("one")
		set := recordSet(&m, "www.example.com")
		if known[policyOf(set)] {
			t.Errorf("%s is taken for another policy", policy)
		}
		known[policyOf(set)] = true
		if diff := cmp.Diff(m, liveRecord(engine.Key{"Z1", "www", "A", "one"}, *set).Model); diff != "" {
			t.Errorf("%s: want - got +\n%s", policy, diff)
		}
	}
	alias := plain(func(m *record) {
		m.AliasTarget = []aliasTarget{{types.BoolValue(true), attrs.DNSName{}.FromAWS("lb.example.net"), text("Z2")}}
	})
	if got := liveRecord(engine.Key{"Z1", "www", "A", ""}, *recordSet(&alias, "www.example.com")).Model; !got.TTL.IsNull() || !cmp.Equal(got.AliasTarget, alias.AliasTarget) {
		t.Errorf("an alias has its target's TTL: %+v", got)
	}
}

// Route 53 lists from a name on: what comes first may be another record.
func TestGetRecord(t *testing.T) {
	set := func(name string) string {
		return recordXML("www.example.com.", "A", "<SetIdentifier>"+name+"</SetIdentifier><Weight>1</Weight>"+values)
	}
	const more = "<IsTruncated>true</IsTruncated><NextRecordName>www.example.com.</NextRecordName><NextRecordType>A</NextRecordType>" +
		"<NextRecordIdentifier>two</NextRecordIdentifier>"
	for name, tt := range map[string]struct {
		set   string
		pages []string
		found bool
	}{
		"there":                      {"", []string{recordsXML("", recordXML("www.example.com.", "A", values))}, true},
		"another name":               {"", []string{recordsXML("", recordXML("xyz.example.com.", "A", values))}, false},
		"another type":               {"", []string{recordsXML("", recordXML("www.example.com.", "AAAA", values))}, false},
		"one of several":             {"", []string{recordsXML("", set("one"))}, false},
		"on the second page":         {"two", []string{recordsXML(more, set("one")), recordsXML("", set("two"))}, true},
		"a zone that has gone since": {"", []string{gone}, false},
	} {
		s, _ := canned.New(t, canned.Answers{"GetHostedZone": {oneZone()}, "ListResourceRecordSets": tt.pages})
		l, err := getRecord(t.Context(), s, engine.Key{"/hostedzone/Z1", "WWW", "A", tt.set})
		if errors.Is(err, engine.ErrNotFound) == tt.found || tt.found && (err != nil || l.Model.SetIdentifier.ValueString() != tt.set) {
			t.Errorf("%s: got %+v, %v", name, l.Model, err)
		}
		if tt.found && (l.Key[0] != "/hostedzone/Z1" || l.Model.Name.ValueString() != "WWW" || l.Model.FQDN.ValueString() != "www.example.com") {
			t.Errorf("%s: the record is not spelled as it was asked for: %+v", name, l)
		}
	}
}

// batches are the calls that change records, each as its actions and record sets.
func batches(server *canned.AWS) []string {
	var out []string
	for _, c := range server.Calls() {
		if _, changes, ok := strings.Cut(c, "<ChangeBatch><Changes>"); ok {
			changes, _, _ = strings.Cut(changes, "</Changes>")
			out = append(out, strings.NewReplacer("<Change><Action>", "", "</Action><ResourceRecordSet>", " ", "</ResourceRecordSet></Change>", ";",
				"<ResourceRecords><ResourceRecord><Value>192.0.2.1</Value></ResourceRecord></ResourceRecords>", "", "<TTL>60</TTL>", "").Replace(changes))
		}
	}
	return out
}

func accepted(n int) []string {
	var out []string
	for range n {
		out = append(out, body("ChangeResourceRecordSetsResponse", changeInfo("C1", "PENDING")))
	}
	return out
}

// A create never overwrites. A change is an UPSERT; another routing policy is a DELETE of what is there and a CREATE in one call.
func TestChangeRecord(t *testing.T) {
	live := recordsXML("", recordXML("www.example.com.", "A", "<SetIdentifier>one</SetIdentifier><Weight>7</Weight>"+values))
	s, server := canned.New(t, canned.Answers{
		"GetHostedZone": {oneZone()}, "ListResourceRecordSets": {live},
		"ChangeResourceRecordSets": append(accepted(2), "!InvalidChangeBatch [Tried to create resource record set [name='www.example.com.', type='A'] but it already exists]"),
	})
	weight := func(n int64) *record {
		m := plain(func(m *record) {
			m.SetIdentifier, m.Weight = types.StringValue("one"), []weighted{{types.Int64Value(n)}}
		})
		return &m
	}
	near := plain(func(m *record) {
		m.SetIdentifier, m.Region = types.StringValue("one"), []latency{{types.StringValue("eu-west-1")}}
	})
	k := engine.Key{"Z1", "www", "A", "one"}
	if err := errors.Join(setRecord(t.Context(), s, k, weight(1), weight(2)), setRecord(t.Context(), s, k, weight(2), &near)); err != nil {
		t.Error(err)
	}
	if _, err := createRecord(t.Context(), s, weight(2), nil, ""); !recordExists(err) || recordNotReadyYet(err) {
		t.Errorf("got %v", err)
	}
	const name, own = "<Name>www.example.com</Name>", "<SetIdentifier>one</SetIdentifier><Type>A</Type>"
	want := []string{
		"UPSERT " + name + own + "<Weight>2</Weight>;",
		"DELETE <Name>www.example.com.</Name>" + own + "<Weight>7</Weight>;CREATE " + name + "<Region>eu-west-1</Region>" + own + ";",
		"CREATE " + name + own + "<Weight>2</Weight>;",
	}
	if diff := cmp.Diff(want, batches(server)); diff != "" {
		t.Errorf("want - got +\n%s", diff)
	}
}

// A deletion names what is there, to the letter. What has gone meanwhile is gone; what has changed meanwhile is an error.
func TestDeleteRecord(t *testing.T) {
	there := recordsXML("", recordXML("www.example.com.", "A", values))
	refused := func(why string) string {
		return "!InvalidChangeBatch [Tried to delete resource record set [name='www.example.com.', type='A'] but " + why + "]"
	}
	for name, tt := range map[string]struct {
		listed, answer string
		gone, fails    bool
	}{
		"there":         {there, accepted(1)[0], false, false},
		"gone":          {recordsXML(""), "", true, true},
		"gone since":    {there, refused("it was not found"), true, true},
		"changed since": {there, refused("the values provided do not match the current values"), false, true},
	} {
		s, server := canned.New(t, canned.Answers{"GetHostedZone": {oneZone()}, "ListResourceRecordSets": {tt.listed}, "ChangeResourceRecordSets": {tt.answer}})
		err := deleteRecord(t.Context(), s, engine.Key{"Z1", "www", "A", ""}, &record{Records: []string{"of the state"}})
		if (err != nil) != tt.fails || errors.Is(err, engine.ErrNotFound) != tt.gone {
			t.Errorf("%s: got %v", name, err)
		}
		for _, got := range batches(server) {
			if got != "DELETE <Name>www.example.com.</Name><Type>A</Type>;" {
				t.Errorf("%s: got %s", name, got)
			}
		}
	}
}

// That the zone of a new record is not known passes, whichever call says so, and is no absence of the record. So may a record of another type,
// which is none of the same name.
func TestNewRecordIsTooFresh(t *testing.T) {
	const (
		fromCNAME = "!InvalidChangeBatch [RRSet of type A with DNS name www.example.com. is not permitted because a conflicting RRSet of type CNAME with the same DNS name already exists in zone example.com.]"
		toCNAME   = "!InvalidChangeBatch [RRSet of type CNAME with DNS name www.example.com. is not permitted as it conflicts with other records with the same DNS name in zone example.com.]"
	)
	s, _ := canned.New(t, canned.Answers{"GetHostedZone": {gone, oneZone()}, "ChangeResourceRecordSets": {gone, fromCNAME, toCNAME}})
	m := plain(nil)
	for range 4 {
		if _, err := createRecord(t.Context(), s, &m, nil, ""); !recordNotReadyYet(err) || recordExists(err) || errors.Is(err, engine.ErrNotFound) {
			t.Errorf("got %v", err)
		}
	}
}

// The NS and SOA records of the zone itself are let go of, not deleted; the same run may take them back.
func TestApexRecordsStay(t *testing.T) {
	apex := recordsXML("", recordXML("example.com.", "NS", values))
	s, server := canned.New(t, canned.Answers{
		"GetHostedZone": {oneZone()}, "ListResourceRecordSets": {apex, apex, apex}, "ChangeResourceRecordSets": accepted(1), "GetChange": {getChange("INSYNC")},
	})
	m := plain(func(m *record) {
		m.Name, m.Type = attrs.DNSName{StringValue: types.StringValue("")}, types.StringValue(string(r53types.RRTypeNs))
	})
	k := engine.Key{"Z1", "", "NS", ""}
	if err := deleteRecord(t.Context(), s, k, nil); err != nil {
		t.Error(err)
	}
	if l, err := getRecord(t.Context(), s, k); err != nil || l.State != engine.Gone {
		t.Errorf("a wait for its end would not end: %v, %v", l.State, err)
	}
	if _, err := createRecord(t.Context(), s, &m, nil, ""); err != nil {
		t.Error(err)
	}
	if l, err := getRecord(t.Context(), s, k); err != nil || l.State != engine.Ready {
		t.Errorf("got %v, %v after it was taken back", l.State, err)
	}
	if got := batches(server); len(got) != 1 || !strings.HasPrefix(got[0], "UPSERT ") {
		t.Errorf("got %q", got)
	}
}

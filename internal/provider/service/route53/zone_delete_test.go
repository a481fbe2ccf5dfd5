package route53

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// Only force_destroy ends the signing and takes the records, all pages of them, and never the zone's own two, and only where they keep the
// zone. Each step waits for the one before.
func TestDeleteZone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		records := recordsXML("<IsTruncated>true</IsTruncated><NextRecordName>b.example.com.</NextRecordName><NextRecordType>A</NextRecordType>",
			recordXML("example.com.", "NS", values), recordXML("example.com.", "SOA", values), recordXML("a.example.com.", "NS", values))
		signed := func(status, key string) string {
			return body("GetDNSSECResponse", "<KeySigningKeys><member><Name>ksk</Name><Status>"+key+"</Status></member></KeySigningKeys><Status><ServeSignature>"+status+"</ServeSignature></Status>")
		}
		const full = "!HostedZoneNotEmpty it has records"
		done := body("DeleteHostedZoneResponse", changeInfo("C9", "PENDING"))
		s, server := canned.New(t, canned.Answers{
			"DeleteHostedZone": {done, denied, full, full, full, full, done}, "GetHostedZone": {oneZone()},
			"ListResourceRecordSets":   {records, recordsXML("", recordXML("b.example.com.", "A", values)), recordsXML("", recordXML("example.com.", "NS", values))},
			"ChangeResourceRecordSets": {body("ChangeResourceRecordSetsResponse", changeInfo("C2", "PENDING"))},
			"GetDNSSEC":                {signed("SIGNING", "ACTIVE"), signed("NOT_SIGNING", "ACTIVE"), signed("NOT_SIGNING", "INACTIVE"), "!DNSSECNotFound none"},
			"DisableHostedZoneDNSSEC":  {body("DisableHostedZoneDNSSECResponse", changeInfo("C3", "PENDING"))},
			"DeactivateKeySigningKey":  {body("DeactivateKeySigningKeyResponse", changeInfo("C4", "PENDING"))},
			"DeleteKeySigningKey":      {body("DeleteKeySigningKeyResponse", changeInfo("C5", "PENDING"))},
			"GetChange":                append([]string{getChange("PENDING")}, slices.Repeat([]string{getChange("INSYNC")}, 4)...),
		})
		k := engine.Key{"Z1"}
		if err := deleteZone(t.Context(), s, k, &zone{}); err != nil {
			t.Fatal(err)
		}
		for call, want := range []string{"AccessDenied", "HostedZoneNotEmpty", "C3", "HostedZoneNotEmpty", "HostedZoneNotEmpty", "HostedZoneNotEmpty", ""} {
			err := deleteZone(t.Context(), s, k, &zone{ForceDestroy: types.BoolValue(true)})
			if _, passes := errors.AsType[engine.RetryableError](err); passes != (call > 0 && want != "") || !strings.Contains(fmt.Sprint(err), want) {
				t.Fatalf("call %d: got %v, want %q", call, err, want)
			}
		}
		removed := func(name, kind string) string {
			return "<Change><Action>DELETE</Action><ResourceRecordSet><Name>" + name + "</Name><ResourceRecords><ResourceRecord><Value>192.0.2.1</Value></ResourceRecord>" +
				"</ResourceRecords><TTL>60</TTL><Type>" + kind + "</Type></ResourceRecordSet></Change>"
		}
		const ask, list, change = "GetDNSSEC GET " + path + "/dnssec", "ListResourceRecordSets GET " + path + "/rrset", "GetChange GET /2013-04-01/change/"
		const remove, key = "DeleteHostedZone DELETE " + path, "/2013-04-01/keysigningkey/Z1/ksk"
		server.Want(remove, remove, // the second is denied
			remove, ask, "DisableHostedZoneDNSSEC POST "+path+"/disable-dnssec", change+"C3",
			change+"C3", remove, ask, "DeactivateKeySigningKey POST "+key+"/deactivate",
			change+"C4", remove, ask, "DeleteKeySigningKey DELETE "+key,
			change+"C5", remove, ask, "GetHostedZone GET "+path, list, list+"?name=b.example.com.&type=A",
			"ChangeResourceRecordSets POST "+path+"/rrset "+body("ChangeResourceRecordSetsRequest",
				"<ChangeBatch><Changes>", removed("a.example.com.", "NS"), removed("b.example.com.", "A"), "</Changes></ChangeBatch>"),
			change+"C2", remove)
	})
}

// A zone that was deleted is on its way until all name servers know; then it is gone.
func TestDeletedZoneIsPending(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := canned.New(t, canned.Answers{
			"DeleteHostedZone": {body("DeleteHostedZoneResponse", changeInfo("C1", "PENDING"))},
			"GetChange":        {getChange("PENDING"), denied, getChange("INSYNC")},
		})
		k := engine.Key{"Z1"}
		if err := deleteZone(t.Context(), s, k, &zone{}); err != nil {
			t.Fatal(err)
		}
		if reason, err := propagating(t.Context(), s, k); err != nil || reason == "" {
			t.Errorf("got %q, %v", reason, err)
		}
		if _, err := propagating(t.Context(), s, k); !awsclient.IsDenied(err) {
			t.Errorf("got %v, want the denial of GetChange", err)
		}
		if reason, err := propagating(t.Context(), s, k); err != nil || reason != "" {
			t.Errorf("got %q, %v", reason, err)
		}
	})
}

// Whether a zone is signed is asked for before a record goes; only words that say that it cannot be are taken for no.
func TestUnsignZone(t *testing.T) {
	signing := body("GetDNSSECResponse", "<Status><ServeSignature>SIGNING</ServeSignature></Status>")
	const private = "!InvalidArgument Operation is unsupported for private hosted zones"
	for _, tt := range []struct {
		answer, disabled string
		fails            bool
	}{
		{"!DNSSECNotFound none", "", false},
		{private, "", false},
		{"!403 AccessDenied The operation GetDNSSEC is not available for the current AWS account", "", false},
		{"!InvalidArgument something else", "", true},
		{denied, "", true},
		{signing, private, false},
		{signing, "!KeySigningKeyInParentDSRecord Due to DNS lookup failure", true},
	} {
		s, _ := canned.New(t, canned.Answers{"GetDNSSEC": {tt.answer}, "DisableHostedZoneDNSSEC": {tt.disabled}})
		if done, err := unsignZone(t.Context(), s, "Z1", &zone{}); done || (err != nil) != tt.fails {
			t.Errorf("%s, %s: got %v", tt.answer, tt.disabled, err)
		}
	}
}

// No change is larger than Route 53 takes, but for a record that is too large alone.
func TestBatches(t *testing.T) {
	for _, tt := range []struct{ records, values, length, want int }{{3, 1, 9, 3}, {901, 0, 0, 900}, {4, 400, 1, 2}, {5, 1, 14000, 2}, {2, 1, 40000, 1}} {
		value := "<ResourceRecord><Value>" + strings.Repeat("x", tt.length) + "</Value></ResourceRecord>"
		one := recordXML("www.example.com.", "TXT", "<ResourceRecords>"+strings.Repeat(value, tt.values)+"</ResourceRecords>")
		s, server := canned.New(t, canned.Answers{
			"GetHostedZone": {oneZone()}, "ListResourceRecordSets": {recordsXML("", slices.Repeat([]string{one}, tt.records)...)},
			"ChangeResourceRecordSets": accepted(1),
		})
		if _, err := emptyZone(t.Context(), s, "Z1", nil); err != nil {
			t.Error(err)
		}
		if calls := server.Calls(); strings.Count(calls[len(calls)-1], "<Change>") != tt.want {
			t.Errorf("%+v: a change has %d", tt, strings.Count(calls[len(calls)-1], "<Change>"))
		}
	}
}

package route53

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

// canonicalRecord completes a relative name, once the zone's name is known.
func canonicalRecord(s *awsclient.Session, k engine.Key) engine.Key {
	id := zoneID(k[0])
	name := attrs.CanonicalName(k[1])
	if zone := cacheOf(s).zoneName(id); zone != "" {
		name = absolute(name, zone)
	}
	return engine.Key{id, name, k[2], k[3]}
}

// resolveKey looks up the zone's name, and returns the key in canonical form.
func resolveKey(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Key, error) {
	_, err := lookUpZoneName(ctx, s, zoneID(k[0]))
	return canonicalRecord(s, k), absent(err)
}

func getRecord(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Live[record], error) {
	at, err := resolveKey(ctx, s, k)
	if err != nil {
		return engine.Live[record]{}, err
	}
	r, err := findRecord(ctx, s, at)
	if err != nil {
		return engine.Live[record]{}, err
	}
	l := liveRecord(k, *r)
	if _, released := cacheOf(s).released.Load(at.String()); released {
		l.State, l.Reason = engine.Gone, "Route 53 keeps this record of the zone, and it was let go of"
	}
	return l, nil
}

// findRecord reads one record by its canonical key, without any cache.
func findRecord(ctx context.Context, s *awsclient.Session, at engine.Key) (*r53types.ResourceRecordSet, error) {
	in := &route53.ListResourceRecordSetsInput{
		HostedZoneId: &at[0], StartRecordName: &at[1], StartRecordType: r53types.RRType(at[2]),
		MaxItems: aws.Int32(100), // the records of one name and type differ in their set identifiers
	}
	for r, err := range recordsOf(ctx, s, in) {
		switch {
		case err != nil:
			return nil, err
		case attrs.CanonicalName(aws.ToString(r.Name)) != at[1] || string(r.Type) != at[2]:
			return nil, fmt.Errorf("%w: the zone has no such record", engine.ErrNotFound)
		case aws.ToString(r.SetIdentifier) == at[3]:
			return &r, nil
		case at[3] == "":
			return nil, fmt.Errorf("%w: the records of this name and type have set identifiers", engine.ErrNotFound)
		}
	}
	return nil, fmt.Errorf("%w: the zone has no such record", engine.ErrNotFound)
}

func recordsOf(
	ctx context.Context, s *awsclient.Session, in *route53.ListResourceRecordSetsInput,
) iter.Seq2[r53types.ResourceRecordSet, error] {
	p := route53.NewListResourceRecordSetsPaginator(api(s), in)
	all := awsclient.Pages(ctx, p, func(o *route53.ListResourceRecordSetsOutput) []r53types.ResourceRecordSet {
		return o.ResourceRecordSets
	})
	return func(yield func(r53types.ResourceRecordSet, error) bool) {
		for r, err := range all {
			if !yield(r, absent(err)) {
				return
			}
		}
	}
}

func listRecords(ctx context.Context, s *awsclient.Session, k engine.Key) iter.Seq2[engine.Live[record], error] {
	at, err := resolveKey(ctx, s, k)
	if err != nil {
		return func(yield func(engine.Live[record], error) bool) { yield(engine.Live[record]{}, err) }
	}
	all := recordsOf(ctx, s, &route53.ListResourceRecordSetsInput{HostedZoneId: &at[0]})
	return awsclient.Map(all, func(r r53types.ResourceRecordSet) (engine.Live[record], error) {
		name := attrs.CanonicalName(aws.ToString(r.Name))
		return liveRecord(engine.Key{at[0], name, string(r.Type), aws.ToString(r.SetIdentifier)}, r), nil
	})
}

// change applies changes to one zone's records, all or none, and tracks them for a resource.
func change(ctx context.Context, s *awsclient.Session, zone, resource string, changes ...r53types.Change) error {
	out, err := api(s).ChangeResourceRecordSets(ctx, &route53.ChangeResourceRecordSetsInput{
		HostedZoneId: &zone, ChangeBatch: &r53types.ChangeBatch{Changes: changes},
	})
	if rejection, ok := errors.AsType[*r53types.InvalidChangeBatch](err); ok && len(rejection.Messages) > 0 {
		rejection.Message = aws.String(strings.Join(rejection.Messages, "; ")) // Route 53 returns a message for each change
	}
	if err == nil {
		trackChange(s, resource, out.ChangeInfo)
	}
	return err
}

// invalidChangeBatch is Route 53's code for every rejected change of records. Only the message tells the causes apart.
const invalidChangeBatch = "InvalidChangeBatch"

// recordExists reports whether a create found a record with the same name, type and set identifier.
func recordExists(err error) bool {
	return service.HasMessage(err, invalidChangeBatch, "but it already exists")
}

// recordNotReadyYet reports whether a create failed because a new zone is not visible yet, or because of a record of
// another type, such as a CNAME that this one replaces. The same run may be deleting that record.
func recordNotReadyYet(err error) bool {
	return awsclient.HasCode(err, noZone) || service.HasMessage(err, invalidChangeBatch, "conflict")
}

// createRecord never overwrites, because Route 53 rejects the CREATE of an existing record. A missing zone is an ordinary
// error and not absence: for a new zone it is temporary.
func createRecord(ctx context.Context, s *awsclient.Session, plan *record, _ markers.Tags, _ engine.Token) (engine.Key, error) {
	k := engine.Key{plan.ZoneID.ValueString(), plan.Name.ValueString(), plan.Type.ValueString(), plan.SetIdentifier.ValueString()}
	if _, err := lookUpZoneName(ctx, s, zoneID(k[0])); err != nil {
		return nil, err
	}
	at := canonicalRecord(s, k)
	action := r53types.ChangeActionCreate
	if _, released := cacheOf(s).released.LoadAndDelete(at.String()); released {
		action = r53types.ChangeActionUpsert // this run has destroyed it, and Route 53 has kept it
	}
	return k, change(ctx, s, at[0], at.String(), r53types.Change{Action: action, ResourceRecordSet: recordSet(plan, at[1])})
}

// setRecord replaces the record in one step if its routing policy changes: Route 53 would take an UPSERT for the
// create of a record that conflicts with the old one.
func setRecord(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *record) error {
	at, err := resolveKey(ctx, s, k)
	if err != nil {
		return err
	}
	next := recordSet(plan, at[1])
	changes := []r53types.Change{{Action: r53types.ChangeActionUpsert, ResourceRecordSet: next}}
	if policyOf(recordSet(prior, at[1])) != policyOf(next) {
		now, err := findRecord(ctx, s, at)
		if err != nil {
			return err
		}
		changes = []r53types.Change{
			{Action: r53types.ChangeActionDelete, ResourceRecordSet: now},
			{Action: r53types.ChangeActionCreate, ResourceRecordSet: next},
		}
	}
	return absent(change(ctx, s, at[0], at.String(), changes...))
}

// deleteRecord reads the record first, because Route 53 deletes only an exact match. The zone's own NS and SOA records
// stay.
func deleteRecord(ctx context.Context, s *awsclient.Session, k engine.Key, _ *record) error {
	at, err := resolveKey(ctx, s, k)
	if err != nil {
		return err
	}
	now, err := findRecord(ctx, s, at)
	if err != nil {
		return err
	}
	if isApex(now, cacheOf(s).zoneName(at[0])) {
		cacheOf(s).released.Store(at.String(), true)
		return nil
	}
	err = change(ctx, s, at[0], deletionKey(at), r53types.Change{Action: r53types.ChangeActionDelete, ResourceRecordSet: now})
	if service.HasMessage(err, invalidChangeBatch, "but it was not found") {
		return service.Absent(err, invalidChangeBatch)
	}
	return absent(err)
}

func recordParents(ctx context.Context, s *awsclient.Session, k engine.Key) ([]engine.Parent, error) {
	id := zoneID(k[0])
	tags, err := readTagsInBatch(ctx, s, id)
	switch {
	case errors.Is(err, engine.ErrNotFound):
		return nil, nil
	case err != nil:
		return nil, err
	}
	return []engine.Parent{{Type: "route53_zone", ID: id, Tags: tags, FoldsCase: zoneTags.FoldsCase()}}, nil
}

// absolute is the canonical name of a record whose name may be relative to that of its zone.
func absolute(name, zone string) string {
	name = attrs.CanonicalName(name)
	switch {
	case name == "" || name == ".":
		return zone
	case zone == "." || name == zone || strings.HasSuffix(name, "."+zone):
		return name
	}
	return name + "." + zone
}

// isApex reports whether a record is the zone's own NS or SOA record, which Route 53 never deletes.
func isApex(r *r53types.ResourceRecordSet, zone string) bool {
	return (r.Type == r53types.RRTypeNs || r.Type == r53types.RRTypeSoa) && r.SetIdentifier == nil &&
		attrs.CanonicalName(aws.ToString(r.Name)) == zone
}

// quoted reports whether Route 53 needs quotes around the values, which the configuration omits.
func quoted(r *r53types.ResourceRecordSet) bool {
	return r.Type == r53types.RRTypeTxt || r.Type == r53types.RRTypeSpf
}

// recordSet converts a model to a record with an absolute name.
func recordSet(m *record, name string) *r53types.ResourceRecordSet {
	r := &r53types.ResourceRecordSet{}
	attrs.ToAWS(r, m)
	r.Name = &name
	if !m.MultiValueAnswer.ValueBool() {
		r.MultiValueAnswer = nil
	}
	for _, v := range m.Records {
		if quoted(r) {
			v = `"` + v + `"`
		}
		r.ResourceRecords = append(r.ResourceRecords, r53types.ResourceRecord{Value: &v})
	}
	return r
}

// policyOf returns which routing policy a record has.
func policyOf(r *r53types.ResourceRecordSet) [7]bool {
	return [...]bool{
		r.CidrRoutingConfig != nil, r.Failover != "", r.GeoLocation != nil, r.GeoProximityLocation != nil, r.Region != "",
		aws.ToBool(r.MultiValueAnswer), r.Weight != nil,
	}
}

// liveRecord converts a record of Route 53. It keeps the key by which the record was requested.
func liveRecord(k engine.Key, r r53types.ResourceRecordSet) engine.Live[record] {
	if near := r.GeoProximityLocation; near != nil {
		near.Bias = cmp.Or(near.Bias, aws.Int32(0))
	}
	var m record
	attrs.FromAWS(&m, r)
	m.FQDN = types.StringValue(attrs.CanonicalName(aws.ToString(r.Name)))
	m.Name = attrs.DNSName{StringValue: types.StringValue(k[1])}
	m.ZoneID = types.StringValue(k[0])
	if r.AliasTarget != nil {
		m.TTL = types.Int64Null() // an alias has its target's
	}
	for _, v := range r.ResourceRecords {
		value := aws.ToString(v.Value)
		if quoted(&r) {
			value = strings.TrimSuffix(strings.TrimPrefix(value, `"`), `"`)
		}
		m.Records = append(m.Records, value)
	}
	return engine.Live[record]{Key: k, Model: m}
}

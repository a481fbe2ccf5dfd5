package route53

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

// createZone creates the zone without tags, which the call does not accept, and with at most one VPC.
func createZone(ctx context.Context, s *awsclient.Session, plan *zone, _ markers.Tags, token engine.Token) (engine.Key, error) {
	in := &route53.CreateHostedZoneInput{
		CallerReference:  aws.String(string(token)),
		DelegationSetId:  attrs.Ptr(plan.DelegationSet),
		HostedZoneConfig: &r53types.HostedZoneConfig{Comment: aws.String(plan.Comment.ValueString()), PrivateZone: plan.private()},
		Name:             aws.String(attrs.CanonicalName(plan.Name.ValueString())),
	}
	if plan.private() {
		in.VPC = network(s, plan.VPCs[0])
	}
	out, err := api(s).CreateHostedZone(ctx, in)
	if err != nil {
		return nil, err
	}
	id := zoneID(aws.ToString(out.HostedZone.Id))
	trackChange(s, id, out.ChangeInfo)
	return engine.Key{id}, nil
}

// network converts a VPC for a request. One without a region is in the provider's.
func network(s *awsclient.Session, v zoneVPC) *r53types.VPC {
	return &r53types.VPC{VPCId: attrs.Ptr(v.ID), VPCRegion: r53types.VPCRegion(cmp.Or(v.Region.ValueString(), s.Region))}
}

func setZoneComment(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *zone) error {
	_, err := api(s).UpdateHostedZoneComment(ctx, &route53.UpdateHostedZoneCommentInput{
		Id: &k[0], Comment: aws.String(plan.Comment.ValueString()),
	})
	return absent(err)
}

// setZoneVPCs associates before it disassociates: a private zone is never without a VPC.
func setZoneVPCs(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *zone) error {
	for _, v := range without(plan.VPCs, prior.VPCs) {
		out, err := api(s).AssociateVPCWithHostedZone(ctx, &route53.AssociateVPCWithHostedZoneInput{
			HostedZoneId: &k[0], VPC: network(s, v),
		})
		if err != nil {
			return fmt.Errorf("associating %s: %w", v.ID.ValueString(), err)
		}
		trackChange(s, k.String(), out.ChangeInfo)
	}
	for _, v := range without(prior.VPCs, plan.VPCs) {
		out, err := api(s).DisassociateVPCFromHostedZone(ctx, &route53.DisassociateVPCFromHostedZoneInput{
			HostedZoneId: &k[0], VPC: network(s, v),
		})
		if err != nil {
			return fmt.Errorf("disassociating %s: %w", v.ID.ValueString(), err)
		}
		trackChange(s, k.String(), out.ChangeInfo)
	}
	return nil
}

// without returns the VPCs of a that are not in b.
func without(a, b []zoneVPC) []zoneVPC {
	return slices.DeleteFunc(slices.Clone(a), func(v zoneVPC) bool {
		return slices.ContainsFunc(b, func(w zoneVPC) bool { return v.ID.Equal(w.ID) })
	})
}

func setZoneRecovery(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *zone) error {
	cacheOf(s).recoveryRequested.Store(k.String(), true)
	_, err := api(s).UpdateHostedZoneFeatures(ctx, &route53.UpdateHostedZoneFeaturesInput{
		HostedZoneId: &k[0], EnableAcceleratedRecovery: plan.Accelerated.ValueBoolPointer(),
	})
	return absent(err)
}

// deleteZone deletes the zone. With force_destroy, and only after Route 53 reports that the zone is not empty, it disables
// DNSSEC and then deletes the records. A zone therefore keeps its records if its deletion is denied, or if its parent zone
// still has a DS record for its key. Each step waits until the previous one has propagated.
func deleteZone(ctx context.Context, s *awsclient.Session, k engine.Key, prior *zone) error {
	if state, reason, err := changeStatus(ctx, s, k[0]); err != nil || state != engine.Ready {
		return cmp.Or(err, error(engine.RetryableError{Err: errors.New(reason)}))
	}
	out, err := api(s).DeleteHostedZone(ctx, &route53.DeleteHostedZoneInput{Id: &k[0]})
	if err == nil {
		trackChange(s, deletionKey(k), out.ChangeInfo)
	}
	if !prior.ForceDestroy.ValueBool() || !awsclient.HasCode(err, "HostedZoneNotEmpty") {
		return absent(err)
	}
	for _, step := range []func(context.Context, *awsclient.Session, string, *zone) (changes bool, _ error){unsignZone, emptyZone} {
		if changes, failure := step(ctx, s, k[0], prior); changes || failure != nil {
			return cmp.Or(failure, error(engine.RetryableError{Err: err}))
		}
	}
	return err
}

// emptyZone deletes as many records as fit in one change, except the zone's own NS and SOA. It reports whether there were
// any.
func emptyZone(ctx context.Context, s *awsclient.Session, id string, _ *zone) (bool, error) {
	name, err := lookUpZoneName(ctx, s, id)
	if err != nil {
		return false, absent(err)
	}
	var changes []r53types.Change
	values, characters := 0, 0
	for r, err := range recordsOf(ctx, s, &route53.ListResourceRecordSetsInput{HostedZoneId: &id}) {
		if err != nil {
			return false, fmt.Errorf("reading the records of the zone: %w", err)
		}
		if isApex(&r, name) {
			continue
		}
		values++
		for _, v := range r.ResourceRecords {
			values, characters = values+1, characters+len(aws.ToString(v.Value))
		}
		if len(changes) > 0 && (values > batchValues || characters > batchCharacters) {
			break
		}
		changes = append(changes, r53types.Change{Action: r53types.ChangeActionDelete, ResourceRecordSet: &r})
	}
	if len(changes) == 0 {
		return false, nil
	}
	if err := change(ctx, s, id, id, changes...); err != nil {
		return false, fmt.Errorf("deleting the records of the zone: %w", absent(err))
	}
	return true, nil
}

// The limits of one change, with a margin: Route 53 accepts 1000 values and 32000 characters in all.
const (
	batchValues     = 900
	batchCharacters = 30000
)

// unsignZone disables DNSSEC signing, and then deletes the signing keys, which also block the zone's deletion. It makes
// one change per call. Private zones have neither.
func unsignZone(ctx context.Context, s *awsclient.Session, id string, prior *zone) (bool, error) {
	if prior.private() {
		return false, nil
	}
	now, err := api(s).GetDNSSEC(ctx, &route53.GetDNSSECInput{HostedZoneId: &id})
	switch {
	case unsigned(err):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("asking whether the zone is signed: %w", absent(err))
	case now.Status == nil || aws.ToString(now.Status.ServeSignature) != "SIGNING":
		return deleteKey(ctx, s, id, now.KeySigningKeys)
	}
	done, err := api(s).DisableHostedZoneDNSSEC(ctx, &route53.DisableHostedZoneDNSSECInput{HostedZoneId: &id})
	switch {
	case unsigned(err), awsclient.HasCode(err, noZone):
		return false, nil
	case awsclient.HasCode(err, "KeySigningKeyInParentDSRecord"): // the DS record may just have been deleted
		return false, engine.RetryableError{Err: err, Within: 5 * time.Minute}
	case err != nil:
		return false, fmt.Errorf("ending the signing of the zone: %w", err)
	}
	trackChange(s, id, done.ChangeInfo)
	return true, nil
}

// deleteKey deletes the first of a zone's keys. It deactivates it before, as Route 53 demands.
func deleteKey(ctx context.Context, s *awsclient.Session, id string, keys []r53types.KeySigningKey) (bool, error) {
	if len(keys) == 0 {
		return false, nil
	}
	name := keys[0].Name
	switch aws.ToString(keys[0].Status) {
	case "DELETING":
	case "INACTIVE":
		out, err := api(s).DeleteKeySigningKey(ctx, &route53.DeleteKeySigningKeyInput{HostedZoneId: &id, Name: name})
		if err != nil {
			return false, fmt.Errorf("deleting the key-signing key %s of the zone: %w", aws.ToString(name), err)
		}
		trackChange(s, id, out.ChangeInfo)
	default:
		out, err := api(s).DeactivateKeySigningKey(ctx, &route53.DeactivateKeySigningKeyInput{HostedZoneId: &id, Name: name})
		if err != nil {
			return false, fmt.Errorf("deactivating the key-signing key %s of the zone: %w", aws.ToString(name), err)
		}
		trackChange(s, id, out.ChangeInfo)
	}
	return true, nil
}

// unsigned reports whether an error means that the zone is not signed, or cannot be. An imported zone may be private
// without the state showing it, and a partition without DNSSEC reports that as a denial.
func unsigned(err error) bool {
	return awsclient.HasCode(err, "DNSSECNotFound") || service.HasMessage(err, "InvalidArgument", "private") ||
		service.HasMessage(err, "AccessDenied", "not available for the current AWS account")
}

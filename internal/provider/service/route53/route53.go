// Package route53 describes the resource types of the Route 53 API: hosted zones and the records in them.
//
// Route 53 allows an account five requests a second, and one change of a zone at a time. The SDK retries for both, and
// listings are few: zones with their tags in batches, and records a zone at a time. An accepted change reaches the name
// servers in about a minute. Until then the engine waits, and polls only the change.
package route53

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/route53"
	r53types "github.com/aws/aws-sdk-go-v2/service/route53/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/batch"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

// changeLimit is how long hashicorp/aws waits for a change to propagate.
const changeLimit = 30 * time.Minute

const noZone = "NoSuchHostedZone"

func api(s *awsclient.Session) *route53.Client { return awsclient.Route53(s) }

func absent(err error) error { return service.Absent(err, noZone) }

// zoneID extracts a zone's ID from the form that Route 53 returns, "/hostedzone/Z1".
func zoneID(id string) string { return strings.TrimPrefix(id, "/hostedzone/") }

// sessionCache is what this package keeps for a session.
type sessionCache struct {
	// zones are the canonical names of zones by id; they never change.
	zones sync.Map
	// changes are the ids of the last change of each resource, by canonical key, until it has propagated.
	changes sync.Map
	// recoveryRequested has the zones whose accelerated recovery this session has switched on or off.
	recoveryRequested sync.Map
	// released has the records that this session has destroyed although Route 53 cannot delete them.
	released sync.Map
	// tagReads has a *tagReads for each zone.
	tagReads sync.Map
	polls    pollQueue
}

func cacheOf(s *awsclient.Session) *sessionCache { return awsclient.Kept[sessionCache](s) }

// zoneName is the canonical name of a zone, or "" if no call has returned it yet.
func (m *sessionCache) zoneName(id string) string {
	name, _ := m.zones.Load(id)
	text, _ := name.(string)
	return text
}

// lookUpZoneName returns the canonical name of a zone, with one call per session. It does not report absence, because the
// caller's resource may be a record and not the zone.
func lookUpZoneName(ctx context.Context, s *awsclient.Session, id string) (string, error) {
	if name := cacheOf(s).zoneName(id); name != "" {
		return name, nil
	}
	return awsclient.Memo(s, "route53 zone "+id, func() (string, error) {
		out, err := api(s).GetHostedZone(ctx, &route53.GetHostedZoneInput{Id: &id})
		if err != nil {
			return "", err
		}
		name := attrs.CanonicalName(aws.ToString(out.HostedZone.Name))
		cacheOf(s).zones.Store(id, name)
		return name, nil
	})
}

// deletionKey is the key under which a deletion is tracked. It differs from the resource's own, because the resource may
// be created again while its deletion propagates.
func deletionKey(k engine.Key) string { return "deletion of " + k.String() }

// trackChange records the change that a resource must wait for.
func trackChange(s *awsclient.Session, resource string, c *r53types.ChangeInfo) {
	if c != nil && c.Id != nil && c.Status != r53types.ChangeStatusInsync {
		cacheOf(s).changes.Store(resource, strings.TrimPrefix(*c.Id, "/change/"))
	}
}

// changeStatus reports whether this session's last change of a resource is still propagating to the name servers.
func changeStatus(ctx context.Context, s *awsclient.Session, resource string) (engine.State, string, error) {
	found, _ := cacheOf(s).changes.Load(resource)
	id, _ := found.(string)
	if id == "" {
		return engine.Ready, "", nil
	}
	if err := cacheOf(s).polls.wait(ctx); err != nil {
		return engine.Ready, "", err
	}
	out, err := api(s).GetChange(ctx, &route53.GetChangeInput{Id: &id})
	switch {
	case awsclient.HasCode(err, "NoSuchChange"): // AWS forgets changes that propagated long ago
	case err != nil:
		return engine.Ready, "", fmt.Errorf("asking for the change %s: %w", id, err)
	case out.ChangeInfo.Status != r53types.ChangeStatusInsync:
		return engine.Pending, "the change " + id + " has not reached all name servers", nil
	}
	cacheOf(s).changes.CompareAndDelete(resource, id)
	return engine.Ready, "", nil
}

// tagsPage is the most zones whose tags one call shows, and the most tags that one call changes.
const tagsPage = 10

// zoneTags writes the tags of zones. The ownership tags are set first, in one call, so that an interruption leaves a zone
// with all of them or with no tags.
var zoneTags = service.Tagger{
	Remove: func(ctx context.Context, s *awsclient.Session, k engine.Key, keys []string) error {
		for some := range slices.Chunk(keys, tagsPage) {
			if err := changeTags(ctx, s, k, nil, some); err != nil {
				return err
			}
		}
		return nil
	},
	Set: func(ctx context.Context, s *awsclient.Session, k engine.Key, tags markers.Tags) error {
		isOwnership := func(t r53types.Tag) bool { return markers.IsKey(aws.ToString(t.Key), false) }
		all := awsclient.TagList[r53types.Tag](tags)
		others := slices.DeleteFunc(slices.Clone(all), isOwnership)
		first := slices.DeleteFunc(all, func(t r53types.Tag) bool { return !isOwnership(t) })
		for some := range slices.Chunk(append(first, others...), tagsPage) {
			if err := changeTags(ctx, s, k, some, nil); err != nil {
				return err
			}
		}
		return nil
	},
}

func changeTags(ctx context.Context, s *awsclient.Session, k engine.Key, add []r53types.Tag, remove []string) error {
	_, err := api(s).ChangeTagsForResource(ctx, &route53.ChangeTagsForResourceInput{
		ResourceType: r53types.TagResourceTypeHostedzone, ResourceId: &k[0], AddTags: add, RemoveTagKeys: remove,
	})
	return absent(err)
}

type tagReads = batch.Group[string, map[string]string]

// readTagsInBatch reads a zone's tags once for the records that ask at the same time. The call starts after each of
// them has asked.
func readTagsInBatch(ctx context.Context, s *awsclient.Session, id string) (map[string]string, error) {
	kept, _ := cacheOf(s).tagReads.LoadOrStore(id, new(tagReads))
	group, _ := kept.(*tagReads)
	return group.Do(ctx, id, batch.Limits{Wait: service.BatchWait}, func(ctx context.Context, _ []string) (map[string]map[string]string, error) {
		tags, err := readTags(ctx, s, id)
		return map[string]map[string]string{id: tags}, err
	})
}

package wrapper

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
)

// fakeAWS is an AWS account in memory, with a journal of all writes.
type fakeAWS struct {
	resources, deleted []*fakeResource
	journal            []fakeWrite
	serial             int
	// accountID is that of the credentials, if not fakeAccountID. New resources do not get it in their ARN.
	accountID string
	// caller is set by the CLI before each apply. The wrapper cannot see it.
	caller fakeCaller

	// lagging makes the tagging API list no live resource. It always lists the deleted ones.
	lagging bool
	// lag, if set, makes reads and the other listings stale.
	lag *conformance.Lag[*fakeResource]
	// listError fails listings and searches, and readErrors the reads of a type or, as "import TYPE", its imports.
	listError  error
	readErrors map[string]error
	// tagListError fails only the listings of tags, other than that of buckets.
	tagListError error
	// refusesTags rejects calls with ownership tags. dropsTags accepts them and stores none.
	refusesTags, dropsTags bool
	// afterApply, if set, is called when the provider has read the result of a create or an update.
	afterApply func()
	// keepsTags makes a create that overwrites a resource ignore its tags.
	keepsTags bool
	// losesResponse makes the next create fail after it has taken effect.
	losesResponse bool
	// crashIn kills the run: 1 before its first write, 2 after it, 3 before the second, and so on.
	crashIn int
	// calls counts the calls by name. throttled is how many of the next ones time out.
	calls, throttled map[string]int
}

type fakeCaller struct{ location, address string }

type fakeResource struct {
	typeName         string
	attributes, tags map[string]string
	parent           *fakeResource
	creator          fakeCaller
}

type fakeWrite struct {
	// action is create, overwrite, update, restart, delete, or tag if nothing but ownership tags changes.
	action   string
	resource *fakeResource
	changed  []string
}

func (w fakeWrite) String() string {
	return strings.Join(append([]string{w.action, w.resource.creator.address}, w.changed...), " ")
}

var (
	errFakeCrash  = errors.New("the run was killed")
	errFakeDenied = errors.New("StatusCode: 403, AccessDenied: explicit deny in a service control policy")
	errFakeOutage = errors.New("StatusCode: 503, ServiceUnavailable")
	errFakeTags   = errors.New("StatusCode: 400, TagPolicyViolation: the tag policy does not allow the key")
)

func (r *fakeResource) id() string      { return r.attributes["id"] }
func (r *fakeResource) binding() string { return r.tags[markers.BindingKey] }

func (r *fakeResource) isIn(region string) bool {
	return fakeTypes[r.typeName].global || r.attributes["region"] == cmp.Or(region, fakeRegion)
}

func (f *fakeAWS) find(typeName, id, region string) *fakeResource {
	for _, r := range f.resources {
		if r.typeName == typeName && r.id() == id && r.isIn(region) {
			return r
		}
	}
	return nil
}

// write performs and records one write call.
func (f *fakeAWS) write(w fakeWrite, perform func()) {
	tick := func() {
		if f.crashIn--; f.crashIn == 0 {
			panic(errFakeCrash)
		}
	}
	tick()
	defer f.delay(w)()
	if perform(); f.dropsTags {
		maps.DeleteFunc(w.resource.tags, isOwnershipTag)
	}
	f.journal = append(f.journal, w)
	tick()
}

func (f *fakeAWS) remove(r *fakeResource) {
	f.resources = slices.DeleteFunc(f.resources, func(other *fakeResource) bool { return other == r || other.parent == r })
	f.deleted = append(f.deleted, r)
}

func isOwnershipTag(key, _ string) bool { return strings.HasPrefix(key, "tofu-") }

func userTags(tags map[string]string) map[string]string {
	out := maps.Clone(tags)
	maps.DeleteFunc(out, isOwnershipTag)
	return out
}

func (f *fakeAWS) checkTags(typeName string, tags map[string]string) error {
	if len(tags) > 50 || typeName == "aws_s3_object" && len(tags) > 10 {
		return errors.New("StatusCode: 400, BadRequest: limit exceeded")
	}
	if f.refusesTags && len(userTags(tags)) < len(tags) {
		return errFakeTags
	}
	return nil
}

// fakeAccount implements account.
type fakeAccount struct {
	*fakeAWS
	estates []string
	// listings are kept for the life of a provider process, as discovery keeps them.
	listings map[string]discovery.Listing
}

func (a fakeAccount) Home(region string) (arn.ARN, error) {
	return arn.ARN{Partition: "aws", Region: cmp.Or(region, fakeRegion), AccountID: cmp.Or(a.accountID, fakeAccountID)}, nil
}

func (a fakeAccount) List(ctx context.Context, typeName, region string) (discovery.Listing, error) {
	if a.tagListError != nil && typeName != "aws_s3_bucket" {
		return discovery.Listing{}, a.tagListError
	}
	if listing, ok := a.listings[typeName+region]; ok || a.listError != nil {
		return listing, a.listError
	}
	if err := a.count(ctx, "List "+typeName); err != nil {
		return discovery.Listing{}, err
	}
	ec2 := imports.OfEC2(typeName)
	out := discovery.Listing{Tags: map[string]map[string]string{}, Complete: ec2 || discovery.SlowListing(typeName)}
	var visible []*fakeResource
	if !discovery.SlowListing(typeName) {
		visible = slices.Clone(a.deleted)
	}
	if out.Complete || !a.lagging {
		visible = append(visible, a.listed()...)
	}
	for _, r := range visible {
		name := r.attributes["arn"]
		if ec2 {
			name = r.id()
		}
		if r.typeName == typeName && name != "" && r.isIn(region) && slices.Contains(a.estates, r.tags[markers.EstateKey]) {
			out.Tags[name] = maps.Clone(r.tags)
		}
	}
	out = discovery.NewListing(typeName, out.Tags, out.Complete)
	a.listings[typeName+region] = out
	return out, nil
}

// fakeSearches has the arguments by which a service finds the resources of a type.
var fakeSearches = map[string][]string{
	"aws_iam_role":        {"name", "name_prefix"},
	"aws_iam_role_policy": {"role", "name", "name_prefix"},
	"aws_route53_zone":    {"name"},
	"aws_iam_access_key":  {"user"},
	"aws_s3_bucket":       {"bucket"},
}

func (a fakeAccount) Search(_ context.Context, typeName, _ string, argument func(string) (string, bool)) ([]string, error) {
	if fakeSearches[typeName] == nil {
		return nil, discovery.ErrUnsupported
	}
	matches := a.listed()
	for _, name := range fakeSearches[typeName] {
		value, known := argument(name)
		if !known {
			return nil, discovery.ErrUnknownArgument
		}
		matches = slices.DeleteFunc(matches, func(r *fakeResource) bool {
			return r.typeName != typeName || value != "" && r.attributes[name] != value
		})
	}
	if a.listError != nil {
		return nil, a.listError
	}
	var ids []string
	for _, r := range matches {
		ids = append(ids, r.id())
	}
	return ids, nil
}

func (fakeAccount) IsNameFree(context.Context, string, string, string) bool { return false }

func (a fakeAccount) Bound(ctx context.Context, region, binding string) ([]string, error) {
	if a.listError != nil {
		return nil, a.listError
	}
	var out []string
	for _, r := range a.listed() {
		if r.isIn(region) && r.binding() == binding {
			out = append(out, r.id())
		}
	}
	return out, a.count(ctx, "Bound")
}

func (a fakeAccount) WriteTags(_ context.Context, typeName string, attribute func(string) string, set map[string]string, remove []string) error {
	r := a.find(typeName, attribute("id"), attribute("region"))
	if r == nil {
		return errors.New("the resource has no ARN")
	}
	if err := a.checkTags(typeName, set); err != nil {
		return err
	}
	a.write(fakeWrite{action: "tag", resource: r}, func() {
		maps.DeleteFunc(r.tags, func(key, _ string) bool { return slices.Contains(remove, key) })
		maps.Copy(r.tags, set)
	})
	return nil
}

// Package fakeaws is an AWS account and hashicorp/aws in memory, for the in-process tests of the wrapper and of recovery.
package fakeaws

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/imports"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
)

// Account is an AWS account, with a journal of all writes. Reads may be concurrent, and writes may not.
type Account struct {
	Resources, Deleted []*Resource
	Journal            []Write
	Serial             int
	// ID is that of the credentials, if not AccountID. New resources do not get it in their ARN.
	ID string
	// Caller is set by the CLI before each apply. The wrapper cannot see it.
	Caller Caller

	// Lagging makes the tagging API list no live resource. It always lists the deleted ones.
	Lagging bool
	// lag, if set, makes reads and the other listings stale.
	Lag *conformance.Lag[*Resource]
	// ListError fails listings and searches, and ReadErrors the reads of a type or, as "import TYPE", its imports.
	ListError  error
	ReadErrors map[string]error
	// TagListError fails only the listings of tags, other than that of buckets.
	TagListError error
	// Unlistable has, by type, the number of further resources that a listing may not describe.
	Unlistable map[string]int
	// Stacks are by their IDs. Any other stack is live. ReadErrors["stack"] fails the calls to CloudFormation.
	Stacks map[string]discovery.Stack
	// StackMembers has the stacks of resources without stack tags, by physical ID. ReadErrors["stack members"] fails that search.
	StackMembers map[string]discovery.StackName
	// DefaultRegions are those of the user's environment and profile.
	DefaultRegions []string
	// RefusesTags rejects calls with ownership tags. DropsTags accepts them and stores none.
	RefusesTags, DropsTags bool
	// AfterApply, if set, is called when the provider has read the result of a create or an update.
	AfterApply func()
	// KeepsTags makes a create that overwrites a resource ignore its tags.
	KeepsTags bool
	// LosesResponse makes the next create fail after it has taken effect.
	LosesResponse bool
	// CrashIn kills the run: 1 before its first write, 2 after it, 3 before the second, and so on.
	CrashIn int
	// Panics reports whether a request ends the process of the provider that an Environment has started. It may be nil.
	Panics func(method string, request proto.Message) bool
	// Calls counts the calls by name. throttled is how many of the next ones time out.
	Calls, Throttled map[string]int
}

// Caller is the state location and the address for which a write is made.
type Caller struct{ Location, Address string }

// Resource is a resource in the account.
type Resource struct {
	TypeName         string
	Attributes, Tags map[string]string
	Parent           *Resource
	Creator          Caller
	// IsDefault marks what AWS makes with an account or a VPC, and IsManagedByAWS what a service keeps for itself.
	IsDefault, IsManagedByAWS bool
	// Reads counts how often the provider has read the resource.
	Reads int
	// HasFailed marks a resource that is listed and read, although it will never work.
	HasFailed bool
	// IsShared marks a resource of another account that these credentials can read.
	IsShared bool
}

// Write is an entry of the journal.
type Write struct {
	// Action is create, overwrite, update, restart, delete, or tag if nothing but ownership tags changes.
	Action   string
	Resource *Resource
	Changed  []string
}

func (w Write) String() string {
	return strings.Join(append([]string{w.Action, w.Resource.Creator.Address}, w.Changed...), " ")
}

// The failures that tests inject.
var (
	ErrCrash  = errors.New("the run was killed")
	ErrDenied = errors.New("StatusCode: 403, AccessDenied: explicit deny in a service control policy")
	ErrOutage = errors.New("StatusCode: 503, ServiceUnavailable")
	ErrTags   = errors.New("StatusCode: 400, TagPolicyViolation: the tag policy does not allow the key")
)

// ID returns the id attribute.
func (r *Resource) ID() string { return r.Attributes["id"] }

// Binding returns the binding tag.
func (r *Resource) Binding() string { return r.Tags[markers.BindingKey] }

func (r *Resource) isIn(region string) bool {
	return Types[r.TypeName].global || r.Attributes["region"] == cmp.Or(region, Region)
}

// Find returns a resource, or nil if it does not exist.
func (f *Account) Find(typeName, id, region string) *Resource {
	for _, r := range f.Resources {
		if r.TypeName == typeName && r.ID() == id && r.isIn(region) {
			return r
		}
	}
	return nil
}

// write performs and records one write call.
func (f *Account) write(w Write, perform func()) {
	tick := func() {
		if f.CrashIn--; f.CrashIn == 0 {
			panic(ErrCrash)
		}
	}
	tick()
	defer f.delay(w)()
	if perform(); f.DropsTags {
		maps.DeleteFunc(w.Resource.Tags, isOwnershipTag)
	}
	f.Journal = append(f.Journal, w)
	tick()
}

// Remove deletes a resource and its children.
func (f *Account) Remove(r *Resource) {
	f.Resources = slices.DeleteFunc(f.Resources, func(other *Resource) bool { return other == r || other.Parent == r })
	f.Deleted = append(f.Deleted, r)
}

func isOwnershipTag(key, _ string) bool { return strings.HasPrefix(key, "tofu-") }

// UserTags returns the tags without the ownership tags.
func UserTags(tags map[string]string) map[string]string {
	out := maps.Clone(tags)
	maps.DeleteFunc(out, isOwnershipTag)
	return out
}

func (f *Account) checkTags(typeName string, tags map[string]string) error {
	if len(tags) > 50 || typeName == "aws_s3_object" && len(tags) > 10 {
		return errors.New("StatusCode: 400, BadRequest: limit exceeded")
	}
	if f.RefusesTags && len(UserTags(tags)) < len(tags) {
		return ErrTags
	}
	return nil
}

// Source is the direct calls to AWS of one process. It implements discovery.Source.
type Source struct {
	*Account
	estates []string
	// listings are kept for the life of a provider process, as discovery keeps them.
	listings *sync.Map
}

// Source returns the calls of a new process that looks for the resources of some estates.
func (f *Account) Source(estates []string) Source { return Source{f, estates, new(sync.Map)} }

// Home implements discovery.Source.
func (a Source) Home(region string) (arn.ARN, error) {
	return arn.ARN{Partition: "aws", Region: cmp.Or(region, Region), AccountID: cmp.Or(a.ID, AccountID)}, nil
}

// List implements discovery.Source.
func (a Source) List(ctx context.Context, typeName, region string) (discovery.Listing, error) {
	if a.TagListError != nil && typeName != "aws_s3_bucket" {
		return discovery.Listing{}, a.TagListError
	}
	kept, _ := a.listings.Load(typeName + region)
	if listing, ok := kept.(discovery.Listing); ok || a.ListError != nil {
		return listing, a.ListError
	}
	if err := a.count(ctx, "List "+typeName); err != nil {
		return discovery.Listing{}, err
	}
	ec2 := imports.OfEC2(typeName)
	out := discovery.Listing{Tags: map[string]map[string]string{}, Complete: ec2 || discovery.SlowListing(typeName)}
	var visible []*Resource
	if !discovery.SlowListing(typeName) {
		visible = slices.Clone(a.Deleted)
	}
	if out.Complete || !a.Lagging {
		visible = append(visible, a.listed()...)
	}
	for _, r := range visible {
		name := r.Attributes["arn"]
		if ec2 {
			name = r.ID()
		}
		if r.TypeName == typeName && name != "" && r.isIn(region) && slices.Contains(a.estates, r.Tags[markers.EstateKey]) {
			out.Tags[name] = maps.Clone(r.Tags)
		}
	}
	out = discovery.NewListing(typeName, out.Tags, out.Complete)
	a.listings.Store(typeName+region, out)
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

// Search implements discovery.Source.
func (a Source) Search(_ context.Context, typeName, _ string, argument func(string) (string, bool)) ([]string, error) {
	if fakeSearches[typeName] == nil {
		return nil, discovery.ErrUnsupported
	}
	matches := a.listed()
	for _, name := range fakeSearches[typeName] {
		value, known := argument(name)
		if !known {
			return nil, discovery.ErrUnknownArgument
		}
		matches = slices.DeleteFunc(matches, func(r *Resource) bool {
			return r.TypeName != typeName || value != "" && value != discovery.AnyName && r.Attributes[name] != value
		})
	}
	if a.ListError != nil {
		return nil, a.ListError
	}
	var ids []string
	for _, r := range matches {
		ids = append(ids, r.ID())
	}
	return ids, nil
}

// IsNameFree implements discovery.Source.
func (Source) IsNameFree(context.Context, string, string, string) bool { return false }

// Bound returns the IDs of the resources that have a binding.
func (a Source) Bound(ctx context.Context, region, binding string) ([]string, error) {
	if a.ListError != nil {
		return nil, a.ListError
	}
	var out []string
	for _, r := range a.listed() {
		if r.isIn(region) && r.Binding() == binding {
			out = append(out, r.ID())
		}
	}
	return out, a.count(ctx, "Bound")
}

// WriteTags removes and sets tags.
func (a Source) WriteTags(_ context.Context, typeName string, attribute func(string) string, set map[string]string, remove []string) error {
	r := a.Find(typeName, attribute("id"), attribute("region"))
	if r == nil {
		return errors.New("the resource has no ARN")
	}
	if err := a.checkTags(typeName, set); err != nil {
		return err
	}
	a.write(Write{Action: "tag", Resource: r}, func() {
		maps.DeleteFunc(r.Tags, func(key, _ string) bool { return slices.Contains(remove, key) })
		maps.Copy(r.Tags, set)
	})
	return nil
}

// count records a call, and holds it until its deadline if it is one of those that are throttled.
// counting guards Calls and Throttled. It is not a field, because tests copy accounts.
var counting sync.Mutex

func (f *Account) count(ctx context.Context, call string) error {
	counting.Lock()
	defer counting.Unlock()
	if f.Calls == nil {
		f.Calls = map[string]int{}
	}
	if f.Calls[call]++; f.Throttled[call] > 0 {
		f.Throttled[call]--
		counting.Unlock()
		<-ctx.Done()
		counting.Lock()
	}
	return ctx.Err()
}

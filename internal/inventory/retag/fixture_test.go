package retag

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

// resourceType is a type, and what its ARNs begin with.
type resourceType struct{ name, arnPrefix string }

// There is one type for each way to read and write tags.
var (
	vpcs      = resourceType{"aws_vpc", canned.ARN("ec2", "vpc/vpc-")}
	databases = resourceType{"aws_db_instance", canned.ARN("rds", "db:")}
	roles     = resourceType{"aws_iam_role", "arn:aws:iam::" + canned.Account + ":role/"}
)

// fixture is a state of the estate "shop" at the location "here", with its resources in a fake account.
type fixture struct {
	*canned.TagStore
	resourceType
	t       *testing.T
	session *awsclient.Session
	state   []inventory.StateResource
}

func newFixture(t *testing.T, typ resourceType) *fixture {
	t.Helper()
	session, store := canned.NewTagStore(t)
	return &fixture{TagStore: store, resourceType: typ, t: t, session: session}
}

func forEachAPI(t *testing.T, test func(*testing.T, *fixture)) {
	t.Helper()
	for _, typ := range []resourceType{vpcs, databases, roles} {
		t.Run(typ.name, func(t *testing.T) { test(t, newFixture(t, typ)) })
	}
}

// add creates a resource with tags, and adds it to the state under a name such as "a" or "a[0]". It returns the ARN.
func (f *fixture) add(name string, tags values, attributes ...string) string {
	resourceARN := fmt.Sprintf("%s%03d", f.arnPrefix, len(f.state))
	f.Put(resourceARN, tags)
	f.addToState(name, resourceARN, attributes...)
	return resourceARN
}

func (f *fixture) addToState(name, resourceARN string, attributes ...string) {
	all := strings.Join(append(attributes, fmt.Sprintf(`"arn":%q`, resourceARN)), ",")
	f.state = append(f.state, state(f.t, f.name+"."+name, all)...)
}

// owner returns ownership tags from "ESTATE BINDING NAME", where the name stands for an address of the fixture's type.
func (f *fixture) owner(text string) values {
	words := strings.Fields(text)
	if len(words) == 3 {
		words[2] = f.name + "." + words[2]
	}
	return canned.OwnershipTags(strings.Join(words, " "))
}

// request completes a request as the mark command does.
func (f *fixture) request(req Request) Request {
	req.Owner = ownership.Owner{Estate: "shop", Location: location.Location{ID: "here"}, Anywhere: req.Anywhere}
	if req.Before == nil {
		req.InState = inventory.AddressesOf(f.state)
	}
	return req
}

func (f *fixture) runIn(ctx context.Context, req Request, write bool) []Result {
	return f.request(req).Run(ctx, f.session, f.state, write, func(int) {})
}

// run applies a request, and checks the outcome and the progress count. want has a word for each resource.
func (f *fixture) run(req Request, want string) []Result {
	f.t.Helper()
	var done atomic.Int64
	results := f.request(req).Run(f.t.Context(), f.session, f.state, true, func(n int) { done.Add(int64(n)) })
	f.wantResults(results, want)
	if int(done.Load()) != len(f.state) {
		f.t.Errorf("the progress counted %d of %d resources", done.Load(), len(f.state))
	}
	return results
}

func (f *fixture) wantResults(results []Result, want string) {
	f.t.Helper()
	if !slices.EqualFunc(results, strings.Fields(want), func(r Result, word string) bool { return r.Result == word }) {
		f.t.Errorf("got %+v, want %s", results, want)
	}
}

func (f *fixture) wantTags(resourceARN string, want values) {
	f.t.Helper()
	if got := f.Tags(resourceARN); !maps.Equal(got, want) {
		f.t.Errorf("%s has the tags %v, want %v", resourceARN, got, want)
	}
}

func (f *fixture) wantNoWrites() {
	f.t.Helper()
	if writes := f.Writes(); len(writes) > 0 {
		f.t.Errorf("unexpected writes: %+v", writes)
	}
}

// binding is the attribute by which a state records a binding.
func binding(value string) string { return fmt.Sprintf(`"tofu_binding":%q`, value) }

func merged(all ...values) values {
	out := values{}
	for _, tags := range all {
		maps.Copy(out, tags)
	}
	return out
}

func numberedTags(prefix string, n int) values {
	tags := values{}
	for i := range n {
		tags[fmt.Sprint(prefix, i)] = "v"
	}
	return tags
}

// denyReads and denyWrites are values for TagStore.Fail. They deny the calls for one resource.
func denyReads(resourceARN string) func(canned.TagCall, string) string {
	return deny(func(c canned.TagCall, name string) bool { return !c.IsWrite() && name == resourceARN })
}

func denyWrites(resourceARN string) func(canned.TagCall, string) string {
	return deny(func(c canned.TagCall, name string) bool { return c.IsWrite() && name == resourceARN })
}

func deny(denied func(canned.TagCall, string) bool) func(canned.TagCall, string) string {
	return func(c canned.TagCall, name string) string {
		if denied(c, name) {
			return "AccessDenied"
		}
		return ""
	}
}

package discovery_test

import (
	"errors"
	"maps"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

type values = map[string]string

func resolverOf(a *fakeaws.Account) *discovery.Resolver {
	return &discovery.Resolver{Source: a.Source(nil), Provider: upstream.New(a.Provider(fakeaws.Schemas), fakeaws.Schemas)}
}

// queryOf returns the query of a block with the arguments "name=value name=value". The value "?" is unknown.
func queryOf(typeName, arguments string) discovery.Query {
	config := upstream.EmptyConfig(fakeaws.Schemas.Block(typeName))
	for pair := range strings.FieldsSeq(arguments) {
		name, value, _ := strings.Cut(pair, "=")
		if config[name] = tfvalue.EncodeString(value); value == "?" {
			config[name] = []byte{0xd4, 0, 0}
		}
	}
	return discovery.Query{Type: typeName, Config: config}
}

func wantCandidates(t *testing.T, r *discovery.Resolver, q discovery.Query, complete bool, want ...*fakeaws.Resource) *discovery.Candidates {
	t.Helper()
	all, err := r.Candidates(t.Context(), q)
	if err != nil || all.Complete != complete || len(all.All) != len(want) {
		t.Fatalf("%s: %+v, %v; want %d, and complete to be %t", q.Type, all, err, len(want), complete)
	}
	for i, c := range all.All {
		if f, err := r.ReadCandidate(t.Context(), q, c); f == nil || f.CommandID() != want[i].ID() {
			t.Errorf("%s is read as %+v, %v; want %s", c.Name, f, err, want[i].ID())
		}
	}
	return all
}

func TestCandidatesAreNarrowedOnlyByParentAndName(t *testing.T) {
	a := &fakeaws.Account{}
	first := a.Add("aws_subnet", values{"vpc_id": "vpc-1", "cidr_block": "10.0.0.0/24"}, values{"Name": "a", "aws:hidden": "x"})
	second, other := a.Add("aws_subnet", values{"vpc_id": "vpc-1"}, nil), a.Add("aws_subnet", values{"vpc_id": "vpc-2"}, nil)
	app, web := a.Add("aws_iam_role", values{"name": "app-1"}, nil), a.Add("aws_iam_role", values{"name": "web-1"}, nil)
	r := resolverOf(a)

	all := wantCandidates(t, r, queryOf("aws_subnet", "vpc_id=vpc-1 cidr_block=10.9.0.0/24"), true, first, second)
	if wantCandidates(t, r, queryOf("aws_subnet", "vpc_id=vpc-1 cidr_block=?"), true, first, second) != all {
		t.Error("two queries with one parent do not share a result")
	}
	if listings, reads := a.Calls["ListAll aws_subnet"], a.Calls["ReadResource"]; listings != 1 || reads != 2 {
		t.Errorf("%d listings and %d reads", listings, reads)
	}
	if listed := all.All[0].Listed; listed.GetString("cidr_block") != "10.0.0.0/24" || !maps.Equal(discovery.TagsOf(listed), values{"Name": "a"}) {
		t.Errorf("listed: %v", listed)
	}
	wantCandidates(t, r, queryOf("aws_subnet", "vpc_id=?"), true, first, second, other)
	wantCandidates(t, r, queryOf("aws_iam_role", "name_prefix=app-"), true, app)
	wantCandidates(t, r, queryOf("aws_iam_role", "name=?"), true, app, web)
}

func TestSecurityGroupWithoutAVPCIsInTheDefaultOne(t *testing.T) {
	a := &fakeaws.Account{}
	standard, own := a.Add("aws_vpc", nil, nil), a.Add("aws_vpc", nil, nil)
	standard.IsDefault = true
	a.Add("aws_security_group", values{"vpc_id": own.ID(), "name": "web"}, nil)
	want := a.Add("aws_security_group", values{"vpc_id": standard.ID(), "name": "web"}, nil)
	wantCandidates(t, resolverOf(a), queryOf("aws_security_group", "name=web"), true, want)
}

// withoutListResources returns a resolver whose provider is like version 5.
func withoutListResources(a *fakeaws.Account) *discovery.Resolver {
	schemas := upstream.NewSchemas(func() (*tfplugin5.GetProviderSchema_Response, error) {
		all, err := fakeaws.Schemas.Load()
		all = proto.CloneOf(all)
		all.ListResourceSchemas = nil
		return all, err
	})
	return &discovery.Resolver{Source: a.Source(nil), Provider: upstream.New(a.Provider(schemas), schemas)}
}

func TestOnlyAListingThatMissesNothingIsComplete(t *testing.T) {
	a := &fakeaws.Account{}
	web, api := a.Add("aws_lb_target_group", values{"name": "web"}, values{"a": "b"}), a.Add("aws_lb_target_group", values{"name": "api"}, nil)
	token := a.Add("aws_workmail_group", values{"organization_id": "m1"}, nil)
	wantCandidates(t, resolverOf(a), queryOf("aws_lb_target_group", "name=?"), true, web, api)
	wantCandidates(t, resolverOf(a), queryOf("aws_workmail_group", "organization_id=m1"), false, token)
	wantCandidates(t, withoutListResources(a), queryOf("aws_lb_target_group", "name=api"), true, api)
	wantCandidates(t, withoutListResources(a), queryOf("aws_lb_target_group", "name=none"), true)
	wantCandidates(t, withoutListResources(a), queryOf("aws_lb_target_group", "name=?"), false, web)
}

func TestAFailedListingIsAnError(t *testing.T) {
	a := &fakeaws.Account{ListError: fakeaws.ErrDenied}
	for _, r := range []*discovery.Resolver{resolverOf(a), withoutListResources(a)} {
		for _, q := range []discovery.Query{
			queryOf("aws_vpc", ""), queryOf("aws_lb_target_group", "name=web"), queryOf("aws_appsync_graphql_api", ""),
			queryOf("aws_iam_access_key", "user=u"),
		} {
			if all, err := r.Candidates(t.Context(), q); !discovery.HidesResource(err) {
				t.Errorf("%s: %+v, %v", q.Type, all, err)
			}
		}
	}
}

func TestCandidatesWithoutAListing(t *testing.T) {
	for _, tt := range []struct {
		q    discovery.Query
		want error
	}{
		{queryOf("aws_future_setting", "target=a"), discovery.ErrUnsupported},
		{queryOf("aws_future_widget", ""), discovery.ErrUnsupported},
		{queryOf("aws_future_widget_token", "widget_id=w1"), discovery.ErrUnsupported}, // its list resource is not allowed
		{queryOf("aws_workmail_group", "organization_id=?"), discovery.ErrUnknownArgument},
		{queryOf("aws_vpc", "region=?"), discovery.ErrUnknownArgument},
	} {
		if _, err := resolverOf(&fakeaws.Account{}).Candidates(t.Context(), tt.q); !errors.Is(err, tt.want) {
			t.Errorf("%s: %v, want %v", tt.q.Type, err, tt.want)
		}
	}
}

func TestReadingACandidateNeverReturnsAnotherResource(t *testing.T) {
	a := &fakeaws.Account{}
	a.Add("aws_db_proxy", values{"name": "theirs"}, values{"a": "b"})
	a.Add("aws_db_proxy", values{"name": "ours"}, nil)
	r, q := resolverOf(a), queryOf("aws_db_proxy", "name=ours")
	all, err := r.Candidates(t.Context(), q)
	if err != nil || len(all.All) != 1 {
		t.Fatal(all, err)
	}
	if f, err := r.ReadCandidate(t.Context(), q, all.All[0]); !errors.Is(err, discovery.ErrImportID) {
		t.Errorf("got %+v, %v", f, err)
	}
}

func TestReadReferenced(t *testing.T) {
	a := &fakeaws.Account{}
	vpc, key := a.Add("aws_vpc", nil, nil), a.Add("aws_kms_key", nil, nil)
	role, topic := a.Add("aws_iam_role", values{"name": "app"}, nil), a.Add("aws_sns_topic", values{"name": "app"}, nil)
	group, bucket := a.Add("aws_lb_target_group", values{"name": "web"}, nil), a.Add("aws_s3_bucket", values{"bucket": "app"}, nil)
	r := resolverOf(a)
	for typeName, impossible := range map[string][]string{
		"aws_vpc":      {"", "*", "subnet-00000001", "main", key.Attributes["arn"]},
		"aws_iam_role": {"arn:aws:iam::999999999999:role/app", "arn:aws:iam::" + fakeaws.AccountID + ":user/app"},
		"aws_kms_key":  {"alias/app", strings.Replace(key.Attributes["arn"], fakeaws.Region, "eu-west-1", 1)},
	} {
		for _, value := range impossible {
			if f, err := r.ReadReferenced(t.Context(), queryOf(typeName, ""), value); f != nil || err != nil || len(a.Calls) > 0 {
				t.Errorf("%s %q: %+v, %v after %v", typeName, value, f, err, a.Calls)
			}
		}
	}
	all := []*fakeaws.Resource{vpc, key, role, topic, group, bucket}
	for _, want := range all {
		for _, value := range tfvalue.Distinct([]string{want.ID(), want.Attributes["arn"], want.Attributes["name"]}) {
			if f, err := r.ReadReferenced(t.Context(), queryOf(want.TypeName, ""), value); f == nil || f.CommandID() != want.ID() {
				t.Errorf("%s %q: %+v, %v", want.TypeName, value, f, err)
			}
		}
	}
	if n := a.Calls["ReadResource"]; n != len(all) {
		t.Errorf("%d reads of %d resources", n, len(all))
	}
}

func TestOtherManagersAreVisible(t *testing.T) {
	a := &fakeaws.Account{}
	stack := values{"aws:cloudformation:stack-name": "web", "Name": "a"}
	groups := []*fakeaws.Resource{a.Add("aws_security_group", values{"name": "web"}, stack), a.Add("aws_security_group", values{"name": "default"}, nil)}
	key := a.Add("aws_kms_key", nil, nil)
	key.IsManagedByAWS = true
	r := resolverOf(a)
	var read []*discovery.Resource
	for i, resource := range append(groups, key) {
		q := queryOf(resource.TypeName, "")
		f, err := r.ReadReferenced(t.Context(), q, resource.ID())
		if err != nil {
			t.Fatal(err)
		}
		if managed, err := r.IsManagedByAWS(t.Context(), q, f); managed != (i > 0) || err != nil {
			t.Errorf("AWS manages %s: %t, %v", f.ID(), managed, err)
		}
		read = append(read, f)
	}
	tags, err := r.AllTags(t.Context(), "aws_security_group", "", read[:2])
	if err != nil || !maps.Equal(tags[0], stack) || len(tags[1]) > 0 || a.Calls["ReadTags aws_security_group"] != 1 {
		t.Errorf("got %v, %v after %v", tags, err, a.Calls)
	}
	a.TagListError = fakeaws.ErrDenied
	if tags, err := r.AllTags(t.Context(), "aws_security_group", "", read[:2]); err == nil {
		t.Errorf("got %v, and no error", tags)
	}
}

func TestFurtherListersAreUsedOnlyOnRequest(t *testing.T) {
	a := &fakeaws.Account{}
	untagged := a.Add("aws_db_instance", values{"identifier": "db"}, nil)
	wantCandidates(t, resolverOf(a), queryOf("aws_db_instance", "identifier=?"), false)
	r := resolverOf(a)
	r.ListsFurtherTypes = true
	wantCandidates(t, r, queryOf("aws_db_instance", "identifier=?"), true, untagged)
}

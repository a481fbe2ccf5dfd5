package source

import (
	"context"
	"errors"
	"sync"
	"testing"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/fakeaws"
)

type members = map[string]any

func valueOf(all members) tfvalue.Object {
	raw, _ := msgpack.Marshal(all)
	return tfvalue.AsObject(raw)
}

func TestSimilarListingIsSharedAndReadsNothing(t *testing.T) {
	a, listings := &fakeaws.Account{}, &sync.Map{}
	a.Add("aws_ssm_parameter", map[string]string{"name": "/shop/db"}, nil)
	a.Add("aws_subnet", map[string]string{"vpc_id": "vpc-1", "cidr_block": "10.0.0.0/20"}, nil)
	r := &discovery.Resolver{Source: a.Source(nil), Provider: upstream.New(a.Provider(fakeaws.Schemas), fakeaws.Schemas)}
	list := func(typeName string, config members) *match.Listing {
		l, err := similarListing(t.Context(), r, listings, discovery.Query{Type: typeName, Config: valueOf(config)})
		if err != nil || len(l.All) != 1 || !l.IsComplete {
			t.Fatalf("%s %v: %+v, %v", typeName, config, l, err)
		}
		return l
	}
	parameters := list("aws_ssm_parameter", members{"name": "/shop/a"})
	if list("aws_ssm_parameter", members{"name": "/shop/b"}) != parameters || !parameters.IsConfidential || parameters.All[0].ImportID != "/shop/db" {
		t.Errorf("got %+v with %+v", parameters, parameters.All[0])
	}
	taken := list("aws_subnet", members{"vpc_id": "vpc-1", "cidr_block": "10.0.1.0/24"})
	free := list("aws_subnet", members{"vpc_id": "vpc-1", "cidr_block": "10.0.16.0/24"})
	if taken.All[0].Obstacle == "" || free.All[0].Obstacle != "" || free.IsConfidential {
		t.Errorf("the obstacles are %q and %q", taken.All[0].Obstacle, free.All[0].Obstacle)
	}
	if a.Calls["ReadResource"] > 0 || a.Calls["ListAll aws_subnet"] != 1 {
		t.Errorf("calls: %v", a.Calls)
	}
}

// oneResource is a source whose listing shows all values of its only resource.
type oneResource struct {
	Source
	value tfvalue.Object
}

func (s *oneResource) list(context.Context, *graph.Instance) (*match.Listing, error) {
	return &match.Listing{IsComplete: true, All: []*match.Listed{{Name: "only", Values: s.value}}}, nil
}

func (s *oneResource) readListed(context.Context, *graph.Instance, *match.Listed) (*graph.Found, error) {
	return &graph.Found{Resource: &discovery.Resource{State: s.value}}, nil
}

func TestUniqueKeysOfRulesAndDistributions(t *testing.T) {
	const ingress, distribution = "aws_vpc_security_group_ingress_rule", "aws_cloudfront_distribution"
	rule := func(protocol string, port any) members {
		return members{"security_group_id": "sg-1", "ip_protocol": protocol, "from_port": port, "to_port": port, "cidr_ipv4": "10.0.0.0/8"}
	}
	aliases := func(names ...string) members { return members{"aliases": names} }
	for _, tt := range []struct {
		typeName         string
		configured, live members
		want             string
	}{
		{ingress, rule("tcp", 22), rule("tcp", 22), "found"},
		{"estate_vpc_security_group_egress_rule", rule("-1", 0), rule("-1", nil), "found"},
		{ingress, rule("tcp", 22), rule("tcp", 80), "absent"},
		{ingress, rule("tcp", 0), rule("tcp", 80), "open"},
		{ingress, rule("6", 22), rule("tcp", 22), "open"},
		{distribution, aliases("b.example", "A.example"), aliases("a.example", "b.example"), "found"},
		{distribution, aliases("a.example"), aliases("a.example", "b.example"), "open"},
		{distribution, aliases(), aliases(), "open"},
	} {
		i := &graph.Instance{Request: &graph.Request{Provider: &oneResource{value: valueOf(tt.live)}}, Known: valueOf(tt.configured)}
		i.Address.Type = tt.typeName
		got := "absent"
		if f, err := findUniqueOfType(t.Context(), i); f != nil {
			got = "found"
		} else if errors.Is(err, errOpen) {
			got = "open"
		}
		if got != tt.want {
			t.Errorf("%v beside %v is %s, want %s", tt.configured, tt.live, got, tt.want)
		}
	}
}

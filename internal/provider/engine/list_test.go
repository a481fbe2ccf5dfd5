package engine

import (
	"context"
	"slices"
	"testing"

	fwlist "github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

func (p *fakeProvider) ListResources(context.Context) []func() fwlist.ListResource {
	return ListResources(p.c.types)
}

// query runs a list block, and returns the display names of its results.
func (c *core) query(typeName string, arguments conf, limit int64) (names []string, said *messages) {
	s, ctx := c.start(true), c.t.Context()
	schema := sure(s.server.GetProviderSchema(ctx, &tfprotov6.GetProviderSchemaRequest{})).ListResourceSchemas[typeName]
	stream := sure(s.server.(tfprotov6.ListResourceServer).ListResource(ctx, &tfprotov6.ListResourceRequest{
		TypeName: typeName, Limit: limit, IncludeResource: true,
		Config: c.dynamic(configured(c.t, levelOf(schema.Block), schema.ValueType(), arguments)),
	}))
	said = &messages{}
	for result := range stream.Results {
		if !said.take(typeName, result.Diagnostics) {
			names = append(names, result.DisplayName)
		}
	}
	return names, said
}

func TestListSelectsByEstate(t *testing.T) {
	t.Parallel()
	w, c := living(t)
	c.provider.PreviousEstates = []string{"old"}
	old := w.addWidget(1, tagsWith(marked(atB, aBinding), markers.EstateKey, "old"))
	untagged := w.addWidget(1, nil)
	w.setState("widget", w.addWidget(1, marked(atB, aBinding)), Gone, "")
	w.edit("widget", w.addWidget(1, marked(atB, aBinding)), func(th *thing) { th.owner = foreignAccountID })
	w.addGadget("h", tagsWith(marked(atG, aBinding), markers.EstateKey, "dev"))
	w.addJoint("h", "k", "p")
	for _, test := range []struct {
		typeName  string
		arguments conf
		want      []string
	}{
		{"estate_widget", conf{}, []string{atA + " (" + c.id(atA) + ")", atB + " (" + old + ")"}},
		{"estate_widget", conf{"region": otherPlace}, nil},
		{"estate_widget", conf{"untagged": true}, []string{untagged}},
		{"estate_joint", conf{"untagged": true}, nil},
		{"estate_gadget", conf{}, []string{atG + " (g)"}},
		{"estate_joint", conf{}, []string{"g:j"}},
		{"estate_joint", conf{"tofu_estate": "dev"}, []string{"h:k"}},
	} {
		got, said := c.query(test.typeName, test.arguments, 2)
		if said.wantQuiet(t); !slices.Equal(got, test.want) {
			t.Errorf("%s %v: got %q, want %q", test.typeName, test.arguments, got, test.want)
		}
	}
	got, said := c.query("estate_widget", conf{}, 1)
	if said.wantWarningOnly(t, "limit = 2"); len(got) != 1 {
		t.Errorf("with limit = 1: %q", got)
	}
	w.wantNoWrites()
}

func TestListReportsFailures(t *testing.T) {
	t.Parallel()
	w, c := living(t)
	_, said := c.query("estate_widget", conf{"region": "eu-wets"}, 100)
	said.wantError(t, "Unknown AWS region")
	for _, call := range []string{"joint.List", "gadget.List"} {
		w.deny(call)
		_, said = c.query("estate_joint", conf{}, 100)
		said.wantError(t, "AccessDenied")
		w.calm()
	}
	c.provider.Session = nil
	_, said = c.query("estate_widget", conf{}, 100)
	said.wantError(t, "Provider configuration unknown")
}

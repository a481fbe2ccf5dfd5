package graph

import (
	"slices"
	"testing"

	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

func TestUsesStayInTheirModuleInstance(t *testing.T) {
	at := func(address string) *Instance {
		a, err := markers.Parse(address)
		if err != nil {
			t.Fatal(err)
		}
		return New(a)
	}
	source, g := at("module.m[1].module.n.random_id.x"), &Graph{}
	want := []string{"aws_x.x", "module.mm[0].aws_x.x", "module.m[1].module.o[2].aws_x.x", "module.m[1].module.n.aws_x.x"}
	for _, address := range append([]string{"module.m[0].aws_x.x", "module.m[0].module.n.aws_x.x"}, want...) {
		i := at(address)
		i.Request, i.Sources = &Request{}, NewSources(map[string][]configuration.Source{"a": {{Block: source.Block}}})
		g.Planned = append(g.Planned, i)
	}
	g.IndexUses()
	var got []string
	for _, u := range g.UsesOf(source) {
		got = append(got, u.Instance.Name)
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestPathsOfDefaultTagsCountAsTags(t *testing.T) {
	if got := pathText(cty.GetAttrPath(AllTags).IndexString("Token")); got != "tags.Token" {
		t.Errorf("got %q", got)
	}
}

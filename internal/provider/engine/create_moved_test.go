package engine

import (
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/conformance"
)

func TestMovedResourceThatNeedsReplacementIsNotDuplicated(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	d := nativeDriver{newCore(t, w, Of(widgetType(w)))}
	config := conformance.Config{
		Estate: "shop", Location: location.Location{ID: "s3/default/a"},
		Blocks: []conformance.Block{{Kind: conformance.Assigned, Name: "old"}},
	}
	if r := d.Apply(config, nil); r.Errors != "" {
		t.Fatal(r.Errors)
	}
	config.Blocks = []conformance.Block{{Kind: conformance.Assigned, Name: "new", MovedFrom: "old", Arguments: map[string]any{"size": 2}}}
	if r := d.Apply(config, nil); !strings.Contains(r.Errors+r.Warnings, "differs") {
		t.Errorf("%d resources exist, and nothing names the first: %+v", len(d.Resources()), r)
	}
}

package discovery

import (
	"slices"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

type tagsByName = map[string]map[string]string

// Listing has the estates' tagged resources that can be of one type. Callers share it and must not modify it. The zero
// value is empty; NewListing makes any other.
type Listing struct {
	// Tags has each resource once, by ARN or EC2 id.
	Tags map[string]map[string]string
	// Complete is set if the listing came from the service itself, so that a resource that it lacks does not exist.
	Complete bool

	// These indexes spare each lookup a scan of Tags.
	byAddress   func() map[string][]string
	unaddressed tagsByName
}

// NewListing returns the listing of a type.
func NewListing(typeName string, tags map[string]map[string]string, complete bool) Listing {
	byAddress := sync.OnceValue(func() map[string][]string {
		out := map[string][]string{}
		for name, one := range tags {
			value := markers.Observe(one, foldsCase(typeName)).Value
			out[value] = append(out[value], name)
		}
		return out
	})
	return Listing{Tags: tags, Complete: complete, byAddress: byAddress, unaddressed: unaddressed(tags)}
}

// withAddress returns the sorted names of the resources whose address tag is a spelling of a.
func (l Listing) withAddress(a markers.Address) (names []string) {
	if len(l.Tags) == 0 || a.IsZero() {
		return nil
	}
	for value := range markers.Spellings(a) {
		names = append(names, l.byAddress()[value]...)
	}
	slices.Sort(names)
	return names
}

func unaddressed(listed tagsByName) tagsByName {
	out := tagsByName{}
	for name, tags := range listed {
		if tagrules.Unaddressed(tags) {
			out[name] = tags
		}
	}
	return out
}

package retag

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// Within returns the resources at the address of a module, resource or instance.
func Within(all []inventory.StateResource, address string) []inventory.StateResource {
	return slices.DeleteFunc(slices.Clone(all), func(r inventory.StateResource) bool {
		_, within := cutAddress(r.Address, address)
		return !within
	})
}

// Move returns the resources at either address, each with its new address. before maps new addresses to old ones.
func Move(all []inventory.StateResource, from, to string) (moved []inventory.StateResource, before map[string]markers.Address, err error) {
	before = map[string]markers.Address{}
	for _, r := range all {
		rest, ok := cutAddress(r.Address, from)
		if there, is := cutAddress(r.Address, to); is && (!ok || len(there) < len(rest)) {
			rest, ok = there, true // the state has been moved
		} else if strings.HasPrefix(to, from+"[") && strings.HasPrefix(rest, "[") {
			ok = false // a sibling of the instance that gains a key
		}
		if !ok {
			continue
		}
		was, err := markers.Parse(from + rest)
		if err == nil {
			r.Address, err = markers.Parse(to + rest)
		}
		if err == nil && awstypes.Name(was.Type) != awstypes.Name(r.Address.Type) {
			err = errors.New("the resource type cannot change")
		}
		if err != nil {
			return nil, nil, err
		}
		if _, twice := before[r.Address.String()]; twice {
			return nil, nil, fmt.Errorf("the state has another resource at %s", r.Address)
		}
		before[r.Address.String()], moved = was, append(moved, r)
	}
	if len(moved) == 0 {
		err = errors.New("the state has no resource at either address")
	}
	return moved, before, err
}

// cutAddress returns the rest of an address after that of a module, resource or instance, and whether it is within it.
func cutAddress(a markers.Address, prefix string) (rest string, ok bool) {
	rest, ok = strings.CutPrefix(a.String(), prefix)
	return rest, ok && (rest == "" || rest[0] == '.' || rest[0] == '[')
}

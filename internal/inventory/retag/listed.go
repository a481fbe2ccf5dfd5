package retag

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// identity is the part of the ownership tags by which a recovery finds a resource.
type identity struct{ estate, address, binding string }

func identityOf(tags map[string]string, foldCase bool) identity {
	o := markers.Observe(tags, foldCase)
	return identity{o.Estate, o.Value, o.Binding}
}

// written is a resource, with the tags that a write has given it.
type written struct {
	resource inventory.StateResource
	tags     identity
}

// applied returns tags as they are after the change.
func (c Change) applied(tags map[string]string) map[string]string {
	out := map[string]string{}
	maps.Copy(out, tags)
	maps.DeleteFunc(out, func(key, _ string) bool { return slices.Contains(c.Remove, key) })
	maps.Copy(out, c.Set)
	return out
}

// Unlisted returns the results of writes whose tags AWS does not show yet, where a recovery would look for them. After an
// error, the result includes those that could not be checked.
func Unlisted(ctx context.Context, s *awsclient.Session, results []Result) (pending []Result, err error) {
	type query struct{ account, region, estate string }
	listings := map[query]map[identity]bool{}
	var direct []Result
	var resources []inventory.StateResource
	for _, r := range results {
		if r.Result != Changed || r.written == nil {
			continue
		}
		res := r.written.resource
		if !res.ListingLags() {
			direct, resources = append(direct, r), append(resources, res)
			continue
		}
		at, _ := res.Session(s)
		q := query{at.Account, at.Region, r.written.tags.estate}
		if listings[q] == nil {
			found, failure := tagging.Resources(ctx, at, []string{q.estate})
			listings[q], err = map[identity]bool{}, cmp.Or(err, failure)
			for _, tags := range found { // by tags, because a listing may spell the ARN differently
				listings[q][identityOf(tags, res.FoldsCase())] = true
			}
		}
		if !listings[q][r.written.tags] {
			pending = append(pending, r)
		}
	}
	live, failure := readTags(ctx, s, resources)
	for i, r := range direct {
		if identityOf(live[i], resources[i].FoldsCase()) != r.written.tags {
			pending = append(pending, r)
		}
	}
	return pending, cmp.Or(err, failure)
}

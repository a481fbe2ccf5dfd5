package inventory

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// Area is an account to list, with the regions to search and the known resources that are there.
type Area struct {
	Session *awsclient.Session
	Regions []string
	Known   []StateResource
}

func (a Area) String() string {
	return fmt.Sprintf("account %s (%s)", cmp.Or(a.Session.Account, "unknown"), strings.Join(a.Regions, ", "))
}

// Listed is an area with its listing.
type Listed struct {
	Area
	Listing
}

// ListAreas lists several accounts at once. estate and only are those of Scope.
func ListAreas(ctx context.Context, areas []Area, estate string, only []string, step func(int)) []Listed {
	out := make([]Listed, len(areas))
	var work sync.WaitGroup
	for i, a := range areas {
		work.Go(func() {
			out[i] = Listed{a, List(ctx, a.Session, Scope{Regions: a.Regions, Estate: estate, Known: a.Known, Only: only}, step)}
		})
	}
	work.Wait()
	return out
}

// Problems returns the failed calls of all listings. It names their accounts if there are several.
func Problems(all []Listed) (out []string) {
	for _, l := range all {
		for _, problem := range l.Problems {
			if len(all) > 1 {
				problem = "Account " + l.Session.Account + ": " + problem
			}
			out = append(out, problem)
		}
	}
	return out
}

// UnlistedTypes returns the sorted types of known resources that any of the listings may lack.
func UnlistedTypes(all []Listed) (out []string) {
	for _, l := range all {
		out = slices.AppendSeq(out, maps.Keys(l.Unlisted))
	}
	return slices.Compact(slices.Sorted(slices.Values(out)))
}

package retag

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagging"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// PartlyDeniedError means that reading the tags of some resources was denied, while those of others were read.
type PartlyDeniedError struct{ error }

func (e PartlyDeniedError) Unwrap() error { return e.error }

// readTags returns the live tags of each resource, or nil for one that has none. A failed call does not stop the
// others: the first error is returned with what was read.
func readTags(ctx context.Context, s *awsclient.Session, all []inventory.StateResource) ([]map[string]string, error) {
	var failure error
	names, pending := make([]Result, len(all)), queues{}
	for i, res := range withARNs(s, all) {
		if at, name := res.Session(s); res.Access.Err != nil && res.Taggable {
			failure = res.Access.Err
		} else if res.Taggable && res.ARN.Resource != "" {
			names[i].ARN = name.String()
			pending.add(target{StateResource: res, Result: &names[i], session: at})
		}
	}
	byARN, hasRead := tagsByARN{}, false
	var mu sync.Mutex
	pending.eachBatch(ctx, false, func(s *awsclient.Session, batch []target) []func() {
		tags, err := tagging.Read(ctx, s, arnsOf(batch))
		mu.Lock()
		defer mu.Unlock()
		maps.Copy(byARN, tags)
		failure, hasRead = cmp.Or(failure, err), hasRead || err == nil
		return nil
	})
	if hasRead && awsclient.IsDenied(failure) {
		failure = PartlyDeniedError{failure}
	}
	out := make([]map[string]string, len(all))
	for i := range all {
		out[i] = byARN[names[i].ARN]
	}
	return out, cmp.Or(failure, ctx.Err())
}

func arnsOf(batch []target) []string {
	var out []string
	for _, one := range batch {
		out = append(out, one.Result.ARN)
	}
	return out
}

// Detect returns the estate that most of the resources are tagged with, or "" if none has ownership tags. It reads
// them in batches, and stops once it has enough tags to outvote a few that another estate has adopted.
func Detect(ctx context.Context, s *awsclient.Session, all []inventory.StateResource) (string, error) {
	const enough = 25
	var best string
	var failure error
	count, hasRead := map[string]int{}, false
	for batch := range slices.Chunk(all, tagging.ReadAtOnce) {
		live, err := readTags(ctx, s, batch)
		failure = cmp.Or(failure, err)
		hasRead = hasRead || errors.As(err, &PartlyDeniedError{}) ||
			err == nil && slices.ContainsFunc(batch, func(r inventory.StateResource) bool { return r.Taggable })
		for _, tags := range live {
			if name := tags[markers.EstateKey]; markers.CheckEstate(name) == nil {
				if count[name]++; count[name] > count[best] {
					best = name
				}
			}
		}
		if count[best] >= enough {
			break
		}
	}
	switch {
	case best != "":
		return best, nil
	case hasRead && awsclient.IsDenied(failure):
		return "", PartlyDeniedError{failure}
	}
	return "", failure
}

type tagsByARN = map[string]map[string]string

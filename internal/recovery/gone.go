package recovery

import (
	"context"
	"crypto/sha256"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// This file reads the resources of the kept instances for an import. An instance whose resource is gone is searched for again, because
// a plan would create it, although a restored copy may exist.

// rereads has the result of each such read.
type rereads struct {
	// results outlast a match. byAddress has those for the instances of the last plan.
	results   map[[sha256.Size]byte]*reread
	byAddress map[string]*reread
}

type reread struct {
	// live is nil after an error, and if the provider has found nothing.
	live *graph.Entry
	err  error
}

func (r *reread) hasFoundNothing() bool { return r != nil && r.live == nil && r.err == nil }

// dropGone reads the resources that have not been read with their present providers. It takes the entries of those that are gone out
// of the prior state, and reports whether there were any.
func (r *run) dropGone(ctx context.Context) (hasDropped bool, err error) {
	if r.rereads.results == nil {
		r.rereads.results = map[[sha256.Size]byte]*reread{}
	}
	r.rereads.byAddress = map[string]*reread{}
	stored := r.priorObjects() // it lacks an instance that the provider moves from another type
	kept := r.graph.Where(func(i *graph.Instance) bool {
		return i.IsKept() && i.HasKnownProvider() && i.Request.Prior != nil && stored[i.Name].Fields != nil
	})
	var unread []*graph.Instance
	for _, i := range kept {
		key := sha256.Sum256(append([]byte(i.Request.Provider.ID()+" "+i.Name), i.Request.Prior.Encode()...))
		if known := r.rereads.results[key]; known == nil || problem.In(known.err) != nil { // a problem may end with the next plan
			r.rereads.results[key], unread = &reread{}, append(unread, i)
		}
		r.rereads.byAddress[i.Name] = r.rereads.results[key]
	}
	err = r.inParallel(ctx, "Checking the resources in the state", unread, func(ctx context.Context, n int) error {
		result := r.rereads.byAddress[unread[n].Name]
		result.live, result.err = source.Reread(ctx, unread[n])
		return ctx.Err()
	})
	if err != nil {
		r.rereads = rereads{} // a read that has not started would count as one that has found nothing
		return false, err
	}
	isReached, gone := map[graph.Provider]bool{}, map[string]bool{}
	for _, i := range kept {
		if live := r.rereads.byAddress[i.Name].live; live != nil {
			isReached[i.Request.Provider] = isReached[i.Request.Provider] || source.ShowsSamePlace(i, live.Value)
			if i.IsInAWS() {
				i.Refreshed = live
			}
		}
	}
	places := sync.OnceValue(r.priorPlaces)
	for _, i := range kept {
		if r.rereads.byAddress[i.Name].hasFoundNothing() && wasReadInItsPlace(i, places()[stored[i.Name].ProviderConfig], isReached[i.Request.Provider]) {
			gone[i.Name] = true
		}
	}
	r.graph.SetGone(gone)
	return len(gone) > 0, nil
}

// priorObjects returns the current objects of the prior state's managed instances, by address.
func (r *run) priorObjects() map[string]tfstate.RawObject {
	out := map[string]tfstate.RawObject{}
	for _, o := range r.graph.Prior.Objects {
		if o.Mode == addrs.Managed && o.Deposed == "" {
			out[o.String()] = o
		}
	}
	return out
}

// place is where resources are, as far as their attributes show it.
type place struct{ accounts, regions []string }

func placeOf(typeName string, value tfvalue.Object) place {
	account, region := source.PlaceOf(typeName, value)
	return place{tfvalue.Distinct([]string{account}), tfvalue.Distinct([]string{region})}
}

// excludes reports whether an instance is known to be in another account or region.
func (p place) excludes(i *graph.Instance) bool {
	account, region := i.Searched()
	lacks := func(all []string, one string) bool { return one != "" && len(all) > 0 && !slices.Contains(all, one) }
	return lacks(p.accounts, account) || lacks(p.regions, region)
}

// priorPlaces returns the place of the resources of each provider configuration, as the state names those.
func (r *run) priorPlaces() map[string]place {
	out := map[string]place{}
	for _, o := range slices.AppendSeq(slices.Clone(r.graph.Prior.Objects), maps.Values(r.graph.Gone)) {
		if o.Mode == addrs.Managed || o.Address.Type == "aws_caller_identity" {
			all, one := out[o.ProviderConfig], placeOf(o.Address.Type, stringAttributes(o.Object))
			out[o.ProviderConfig] = place{tfvalue.Distinct(append(all.accounts, one.accounts...)), tfvalue.Distinct(append(all.regions, one.regions...))}
		}
	}
	return out
}

// wasReadInItsPlace reports whether a read that has found nothing went to the account and region of the resource, or to its server.
// siblings is the place of all resources of the instance's provider configuration, and isReached is set if one of those was read there.
func wasReadInItsPlace(i *graph.Instance, siblings place, isReached bool) bool {
	if i.IsNamed() {
		return isReached
	}
	own, name := placeOf(i.Address.Type, i.Request.Prior), i.Request.Prior.GetString("arn")
	if len(own.accounts) == 0 {
		own.accounts = siblings.accounts
	}
	if len(own.regions) == 0 && name == "" { // an ARN without a region is that of a global resource
		own.regions = siblings.regions
	}
	account, _ := i.Searched()
	isBucket := strings.Contains(name, ":s3:::") // all accounts share the names of buckets
	return !own.excludes(i) && (account != "" && len(own.accounts) > 0 || isReached || isBucket)
}

// refreshed returns a copy of a state as the refresh of a plan leaves it, as far as that is known.
func (r *run) refreshed(s *tfstate.File) *tfstate.File {
	out := &tfstate.File{Header: s.Header}
	for _, o := range s.Objects {
		i := r.graph.ByName[o.String()]
		switch {
		case i == nil || o.Deposed != "" || !i.IsKept():
		case r.rereads.byAddress[i.Name].hasFoundNothing():
			continue
		case i.Refreshed != nil:
			o.Fields = maps.Clone(o.Fields)
			maps.Copy(o.Fields, fieldsOf(i.Refreshed, nil))
			delete(o.Fields, "attributes_flat")
		}
		out.Objects = append(out.Objects, o)
	}
	return out
}

// toStore returns a rebuilt state without what the run has only supposed. The outputs that use a gone resource keep their values.
func (r *run) toStore(s *tfstate.File) *tfstate.File {
	out := &tfstate.File{Header: s.Header, Objects: r.graph.Unrevised(s.Objects)}
	if len(out.Objects) > len(s.Objects) && len(r.graph.Prior.Outputs) > 0 {
		out.Outputs = maps.Clone(r.graph.Prior.Outputs)
		maps.Copy(out.Outputs, s.Outputs)
	}
	return out
}

// staleImportAdvice returns sentences for a plan that fails without the entries of gone resources, or "". The CLI ignores an import block
// only while the state has its instance.
func (r *run) staleImportAdvice() string {
	unreached := slices.DeleteFunc(slices.Collect(maps.Keys(r.graph.Gone)), func(name string) bool { return r.graph.ByName[name] != nil })
	if len(unreached) == 0 {
		return ""
	}
	return "The resources that the state has for these instances no longer exist: " + problem.List(unreached) + ". If an import block still " +
		"names one of those resources, delete that block, and run import again."
}

// warnAboutKept names the kept instances whose resources may be gone.
func (r *run) warnAboutKept(b *report.Builder) {
	var unfound, unread []string
	var cause error
	for _, name := range slices.Sorted(maps.Keys(r.rereads.byAddress)) {
		switch result := r.rereads.byAddress[name]; {
		case result.hasFoundNothing():
			unfound = append(unfound, name)
		case result.err != nil && !errors.Is(result.err, discovery.ErrUnsupported):
			if unread = append(unread, name); cause == nil {
				cause = result.err
			}
		}
	}
	if text := r.staleImportAdvice(); text != "" {
		b.WarnAs("Resources in the state are gone", "%s", text)
	}
	if len(unfound) > 0 {
		b.WarnAs("State may be for another account", "The providers do not find the resources that the state has for these instances: %s. The "+
			"providers may be configured for another account, region or server than the state was written for, so those entries are kept, and "+
			"nothing was searched for them. Do not apply, because that would create the resources here. Check the credentials, the region and the "+
			"variables. If those are right and the resources were deleted, run `%s state rm ADDRESS` for each, and %s",
			problem.List(unfound), r.CLI.Name(), problem.Again)
	}
	if len(unread) > 0 {
		b.WarnAs("Resources in the state not checked", "The resources that the state has for these instances could not be read, so they may no "+
			"longer exist: %s. Their entries are kept. For %s: %s Resolve that, and %s", problem.List(unread), unread[0], problem.Sentence(cause), problem.Again)
	}
}

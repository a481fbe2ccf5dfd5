package recovery

import (
	"context"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
)

// This file answers the needs of the matcher.

// stepOf names what the user sees while a need is fetched.
func stepOf(kind match.Kind) string {
	switch kind {
	case match.AskImported, match.AskChosen, match.AskLookup:
		return "Finding resources"
	case match.AskReferenced, match.AskAttachment, match.AskReplacement:
		return "Following references"
	default:
		return "Comparing resources"
	}
}

// fetch adds the answers to some needs to the facts.
func (r *run) fetch(ctx context.Context, needs []match.Need) error {
	var ofOwners, others []match.Need
	var asking []*graph.Instance
	for _, need := range needs {
		switch need.Kind {
		case match.AskEstates:
			r.learn(need, &match.Answer{Estates: r.estatesOfLocation(ctx)})
		case match.AskOwners:
			ofOwners = append(ofOwners, need)
		default:
			others, asking = append(others, need), append(asking, r.instanceOf(need))
		}
	}
	answers := make([]*match.Answer, len(others))
	err := r.inParallel(ctx, stepOf(needs[0].Kind), asking, func(ctx context.Context, n int) (err error) {
		answers[n], err = r.fetcher.Answer(ctx, asking[n], others[n])
		return err
	})
	if err != nil {
		return err
	}
	for n, need := range others {
		r.learn(need, answers[n])
	}
	return r.fetchOwners(ctx, ofOwners)
}

func (r *run) instanceOf(need match.Need) *graph.Instance {
	return r.graph.ByName[need.Instance.Address]
}

func (r *run) learn(need match.Need, answer *match.Answer) {
	r.matcher.facts[need.Question] = answer
	r.matcher.recorder.AddFact(need, answer)
}

// fetchOwners asks in one batch for each provider, type and region.
func (r *run) fetchOwners(ctx context.Context, needs []match.Need) error {
	var leaders []*graph.Instance
	var batches [][]*match.Resource
	positions := map[[3]string]int{}
	for _, need := range needs {
		key := [3]string{need.Instance.Provider, need.Instance.Type, need.Instance.Known.GetString("region")}
		if _, isKnown := positions[key]; !isKnown {
			positions[key], leaders, batches = len(leaders), append(leaders, r.instanceOf(need)), append(batches, nil)
		}
		batches[positions[key]] = append(batches[positions[key]], need.About)
	}
	err := r.inParallel(ctx, "Checking who manages resources", leaders, func(ctx context.Context, n int) error {
		return r.fetcher.Screen(ctx, leaders[n], batches[n])
	})
	for _, need := range needs {
		r.learn(need, &match.Answer{Owners: r.fetcher.Owners(r.instanceOf(need), need.About)})
	}
	return err
}

// estatesOfLocation returns the estates of the resources that are bound to this state's location, unless one of them is the
// configuration's. A failed listing only weakens that check, so it is no error.
func (r *run) estatesOfLocation(ctx context.Context) []string {
	var found []string
	for _, listing := range r.listEverything(ctx) {
		for _, tags := range listing.Tags {
			if live := markers.Observe(tags, false); live.Estate != "" && r.IsHere(live.Binding) {
				found = append(found, live.Estate)
			}
		}
	}
	if slices.ContainsFunc(found, func(name string) bool { return name == r.Estate || slices.Contains(r.Deployment.Estates, name) }) {
		return nil
	}
	return tfvalue.Distinct(found)
}

// listAreas lists the resources of all estates, in each account and region of the provider configurations.
func (r *run) listAreas(ctx context.Context) (all []inventory.Listing) {
	r.progress(Progress{Step: "Looking for this state's tags in other estates"})
	listed := map[string]bool{}
	for _, area := range r.searchAreas() {
		account, err := area.source.Open()
		if err != nil {
			continue
		}
		region := account.In(area.region).Region
		if key := account.Account + " " + region; !listed[key] {
			listed[key], all = true, append(all, r.fetcher.Environment.List(ctx, account, inventory.Scope{Regions: []string{region}}))
		}
	}
	return all
}

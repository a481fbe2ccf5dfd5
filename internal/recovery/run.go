package recovery

import (
	"context"
	"fmt"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

const (
	// maxPlans is far above the depth of any configuration that settles.
	maxPlans = 100
	// maxRewrites is how many plans in a row may change an entry before it counts as different in every plan.
	maxRewrites = 2
)

// run is one recovery. Its evaluator and its sessions depend on the output, and its rules do not.
type run struct {
	Options
	tree       *configuration.Tree
	references *configuration.References
	movedFrom  func(markers.Address) []markers.Address
	scratch    *tfcli.Scratch
	server     *server
	aws        Environment
	prior      *tfstate.File
	// matcher is nil if there is no CLI to trace references with.
	matcher *matcher
	// listEverything lists the resources of all estates. locationEstates is nil until that was needed.
	listEverything  func(context.Context) []inventory.Listing
	locationEstates *[]string

	// instances has all that any plan has shown, by address, and planned those of the last plan, sorted.
	instances map[string]*instance
	planned   []*instance
	last      *plan
	plans     int

	sources map[[2]string][]configuration.Source
	// uses is indexed by useKey. taggable has the instances that get each provider's default tags.
	uses     map[string][]use
	taggable map[session][]*instance
	// rebuiltBlocks have an instance that is not in the prior state.
	rebuiltBlocks map[string]bool
	// changedValues are the random values that have changed since the last plan.
	changedValues   []*randomValue
	withoutStandIns bool
	// claimed has the resources that are in the state. It does not change during lookups.
	claimed        map[resourceKey]bool
	claimsVersion  int
	schemaVersions map[string]int64
	warnings       []string
	notices        []Notice
	// lacksSecret is indexed by block and attribute.
	lacksSecret map[[2]string]bool
	next        nextPlan
	// derived has what the report works out from the settled run.
	derived  memo.Cache
	redactor *strings.Replacer
}

func newRun(o Options, tree *configuration.Tree, prior *tfstate.File) *run {
	return &run{
		Options: o, tree: tree, references: configuration.NewReferences(tree), movedFrom: tree.MovedFrom(), prior: prior,
		instances: map[string]*instance{}, sources: map[[2]string][]configuration.Source{},
	}
}

// settle evaluates the configuration and recovers its instances, until that shows nothing new.
func (r *run) settle(ctx context.Context, evaluate evaluator) error {
	for r.plans < maxPlans {
		if err := r.plan(ctx, evaluate); err != nil {
			return err
		}
		r.indexSecrets()
		r.maskPlaceholders()
		if err := r.recoverAWS(ctx); err != nil {
			return err
		}
		r.placeSecrets()
		for _, i := range r.planned {
			if !i.kept && i.request == nil {
				r.recoverOther(i)
			}
		}
		if err := r.advance(ctx); err != nil {
			return err
		}
		if !r.hasAdvanced() {
			r.withholdUnconfirmed(ctx)
		}
		if !r.hasAdvanced() {
			return nil
		}
		r.forgetStaleUses()
	}
	return fmt.Errorf("the configuration has new instances or values in each of %d plans", maxPlans)
}

// advance takes the next step with the values that are still open.
func (r *run) advance(ctx context.Context) error {
	if err := r.matcher.followAll(ctx); err != nil {
		return err
	}
	r.proposeValues()
	// Each of these gives something up, and so waits until nothing else advances.
	for _, step := range []func(){r.rejectCandidates, r.guessIntegers, r.dropUnowned} {
		if !r.hasAdvanced() {
			step()
		}
	}
	if err := r.matcher.infer(ctx); err != nil {
		return err
	}
	if !r.hasAdvanced() {
		r.giveUp()
	}
	return nil
}

// giveUp removes what was in the scratch state only to make progress.
func (r *run) giveUp() {
	if r.matcher != nil {
		r.matcher.isFinished = true
	}
	r.abandonValues()
	r.removeStandIns()
}

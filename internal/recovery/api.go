package recovery

import (
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfstate"
)

// Options select what Run rebuilds.
type Options struct {
	// CLI is the user's CLI in the root module, which must be initialized.
	CLI tfcli.CLI
	// Owner is the state to recover. The estates and previous estates that provider blocks set count too.
	ownership.Owner
	// Prior is what remains of the state, as `state pull` prints it. It may be empty. Its instances are kept.
	Prior []byte
	// Deployment, if set, has the recovery check that the variables are those of the lost state.
	Deployment *Deployment
	// Matching, if set, has resources found by other evidence too. Deployment is then disregarded.
	Matching *Matching
	// Orphans includes the estate's resources that no block declares, so that the next plan destroys them.
	Orphans bool
	// Regions are searched for orphans, besides those that the configuration uses.
	Regions []string
	// Version is that of this program, for the user agent.
	Version string
	// Guard ends hashicorp/aws even if this process is killed. See upstream.Options.
	Guard bool
	// Environment, if set, replaces the installed hashicorp/aws and the network.
	Environment source.Environment
	// Progress, if set, is called as the work advances, by one goroutine at a time.
	Progress func(Progress)
}

// Progress is the current step. Total is -1 if it is not known, and 0 if the step counts nothing.
type Progress struct {
	Step        string
	Done, Total int
}

// Matching has Run also find the resources that no ownership tags identify. It needs no estate.
type Matching struct {
	// AcceptProposals puts the proposed instances into the result, as if import blocks named them.
	AcceptProposals bool
	// IgnoreTags disregards all ownership tags: they neither identify a resource nor exclude it.
	IgnoreTags bool
	// ForImportBlocks has the report describe the next plan after an import by import blocks. Result.State is then nil.
	ForImportBlocks bool
	// OtherStates manage resources that are never matched.
	OtherStates []source.OtherState
	// Workspaces are the states of the backend's other workspaces. Only an answer or an import block takes one of their resources.
	Workspaces []source.OtherState
	// KeepsPrior, if set, gets the old address of each instance whose block was renamed, with whether its values leave no doubt. The run
	// fails if it returns false.
	KeepsPrior func(isExact map[string]bool) bool
	// Unapplied are the addresses of the instances in the prior state that an import has added since the last apply. The report
	// treats their differences from the configuration as those of found resources, and not as changes that the user intends.
	Unapplied map[string]bool
}

// Deployment is what a command knows about whether its variables are those of the lost state.
type Deployment struct {
	// Confirmed is set if the user has named the estate.
	Confirmed bool
	// HasImplicitVariables is set if a variable has its default, or a value from a file that is loaded without an option.
	HasImplicitVariables bool
	// Estates are those that the configuration names, including previous ones.
	Estates []string
	// Forgotten are the variables whose implicit values give another estate than the one that the user has named.
	Forgotten []string
}

// policy returns the matcher's policy for a run.
func (o Options) policy(prior *tfstate.File) match.Policy {
	if m := o.Matching; m != nil {
		return match.Policy{Command: match.Import, IgnoresTags: m.IgnoreTags, AcceptsProposals: m.AcceptProposals}
	}
	p := match.Policy{Command: match.Recover}
	if d := o.Deployment; d != nil {
		p.Deployment = &match.Deployment{
			Estate: o.Estate, Confirmed: d.Confirmed, Anywhere: o.Anywhere, HasPriorState: len(prior.Objects) > 0,
			HasImplicitVariables: d.HasImplicitVariables, Forgotten: d.Forgotten,
		}
	}
	return p
}

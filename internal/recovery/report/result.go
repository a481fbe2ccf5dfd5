package report

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// Action is what a plan does to an instance.
type Action string

// The actions. A plan that leaves an instance as it is has none.
const (
	Create       Action = "create"
	Update       Action = "update"
	Replace      Action = "replace"
	Destroy      Action = "destroy"
	Forget       Action = "forget"
	ImportAction Action = "import"
	// Fail means that the plan reports an error in the instance's block.
	Fail Action = "fail"
)

// NextPlan is the result of a plan against the rebuilt state. It is made by the user's CLI and providers, but without the
// wrapper and without a refresh.
type NextPlan struct {
	// Actions counts the instances. If there are errors, it lacks those that failed and their dependents.
	Actions map[Action]int `json:"actions"`
	Errors  []string       `json:"errors,omitempty"`
	// Distinct has only the first of the errors with the same block and summary.
	Distinct []string `json:"-"`
	// MayStop is set if the plan creates resources through the wrapper, which stops at one that may exist, or adopts it.
	MayStop bool `json:"may_stop,omitempty"`
}

// Notice is a warning with its summary.
type Notice struct{ Summary, Detail string }

// Instance is the result for one managed resource instance. No field contains a secret.
type Instance struct {
	Address string          `json:"address"`
	Type    string          `json:"type"`
	Outcome problem.Outcome `json:"outcome"`
	Method  match.Method    `json:"method,omitempty"`
	// ID identifies the resource in AWS, or in the service of another provider.
	ID string `json:"id,omitempty"`
	// UnredactedID is ID with its sensitive parts. It is only for comparisons.
	UnredactedID string        `json:"-"`
	Cause        problem.Cause `json:"cause,omitempty"`
	// Reason and Consequence are sentences: why it did not come back whole, and what the next apply does about it.
	Reason      string `json:"reason,omitempty"`
	Consequence string `json:"consequence,omitempty"`
	// Choices are what the user can do, safest first.
	Choices []string `json:"choices,omitempty"`
	// Changes are the arguments that the next plan changes. Replace is set if it replaces the resource.
	Changes []string `json:"changes,omitempty"`
	Replace bool     `json:"replace,omitempty"`
	// Values has the configured and the live value behind each of the Changes. It is set only with the policy of import.
	// An instance of the prior state has only those that force a replacement, with the value in that state as the live one.
	Values []Difference `json:"values,omitempty"`
	// Detaches has the live members that an apply removes, each as "argument: member". MembersNotCompared is set if an apply
	// removes the members that the configuration does not list, and those are not known.
	Detaches           []string `json:"detaches,omitempty"`
	MembersNotCompared bool     `json:"members_not_compared,omitempty"`
	// Overwrites is set for a Harmless instance whose create writes over live settings that could not be read.
	Overwrites bool `json:"overwrites,omitempty"`
	// Action is what the next plan does to it. Effect is the worst that the loss of its value does to existing resources
	// in that plan or its apply: Update, Replace or Fail.
	Action Action `json:"action,omitempty"`
	Effect Action `json:"effect,omitempty"`
	// FollowsFrom is the root cause, if that is elsewhere: another instance, or what a plan fails at, such as a data source.
	FollowsFrom string `json:"follows_from,omitempty"`
	// Interchangeable is set for a member of a block with count whose resource could have any index of the block.
	Interchangeable bool `json:"-"`
	// Account and Region are where a resource that was not found was looked for.
	Account string `json:"account,omitempty"`
	Region  string `json:"region,omitempty"`
	// Solved names the secret attributes that were found in other resources, or follow from one that was.
	Solved []string `json:"solved,omitempty"`
	// Assumed names the arguments that the service does not return. The state has their configured values, which were not compared.
	Assumed []string `json:"assumed,omitempty"`
	// GoneID is the resource that the prior state has for the instance, if that no longer exists.
	GoneID string `json:"gone_id,omitempty"`
	// MovedFrom is the address at which the state has the resource of an instance that it lacks. MovedTo is the reverse, on the instance
	// that no block declares. The moved blocks of the result prevent both the create and the destroy.
	MovedFrom string `json:"moved_from,omitempty"`
	MovedTo   string `json:"moved_to,omitempty"`
	// Match is set only with the policy of import. For a proposed instance that is left out, ID, Changes, Values and Replace
	// describe the result of accepting it.
	Match *Match `json:"match,omitempty"`

	// Steps are the Choices for a terminal. Their commands still begin with advice.CLI. Sources are the
	// blocks whose values its arguments use.
	Steps   []advice.Step `json:"-"`
	Sources []string      `json:"-"`
	// IsNamed is set for an instance of another provider whose resource is looked up by its name. Secrets are those of its configured
	// arguments that contain a secret, and that ignore_changes does not list.
	IsNamed bool     `json:"-"`
	Secrets []string `json:"-"`
	// HasProvisioner is set if a create runs a provisioner. IsMissingFile is set for a local file of the prior state that this machine lacks.
	HasProvisioner, IsMissingFile bool `json:"-"`
	// LiveTags are the ownership tags by which the resource was found.
	LiveTags map[string]string `json:"-"`
	// HasEstateTag is set if the resource or its parent has ownership tags, however it was found.
	HasEstateTag bool `json:"-"`
	// PlanRemedy is what gets a plan past the failure that FollowsFrom names, as the start of a sentence.
	PlanRemedy string `json:"-"`
	// ReadFailed is set if the cause is Unreadable because of a denial or an outage, and not because of a wrong import ID.
	ReadFailed bool `json:"-"`
	// IsUnlisted is set if the cause is NotFound, but the resource may have ownership tags that AWS does not list.
	// HasUntagged is set if a resource without valid ownership tags fits instead.
	IsUnlisted, HasUntagged bool `json:"-"`
}

// NeedsAttention reports whether the instance did not come back whole.
func (i Instance) NeedsAttention() bool {
	return i.Outcome == problem.Missing || i.Outcome == problem.Partial
}

// Result is a rebuilt state and its report.
type Result struct {
	// State is a state file in format 4, for `state push`. It contains secrets.
	State []byte `json:"-"`
	// Instances are sorted by address.
	Instances []Instance `json:"instances"`
	// Warnings are about the run as a whole.
	Warnings []string `json:"warnings,omitempty"`
	// Notices are the same with their summaries.
	Notices []Notice `json:"-"`
	// Holders name the stacks and other estates that must let go of resources before an apply. Each has a warning.
	Holders []string `json:"-"`
	// Moves are the moved blocks that the root module lacks. A warning has their text.
	Moves []configuration.ProposedMove `json:"moved_blocks,omitempty"`
	// NextPlan is nil if that plan could not be run.
	NextPlan *NextPlan `json:"next_plan,omitempty"`
	// Plans is the number of plans that rebuilt the state, without the one that checked it.
	Plans int `json:"plans"`
	// Accounts are the AWS accounts that were searched. It is nil if the result is complete, or one of them is not known.
	Accounts []string `json:"-"`
	// Searched is set only with the policy of import. It lacks the places whose account is not known.
	Searched []Place `json:"searched,omitempty"`
	// Predicted are the changes of NextPlan.
	Predicted []Change `json:"-"`

	// builder knows the configuration and its secrets. It may be nil.
	builder *Builder
}

// Place is where resources were looked for.
type Place struct {
	Account string `json:"account"`
	Region  string `json:"region"`
}

func (p Place) String() string { return "the account " + p.Account + " in " + p.Region }

// Complete reports whether every instance came back whole.
func (r *Result) Complete() bool { return !slices.ContainsFunc(r.Instances, Instance.NeedsAttention) }

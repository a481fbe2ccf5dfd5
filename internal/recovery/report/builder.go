package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/values"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// Builder makes a Result from a settled graph. Its methods are not safe for concurrent use.
type Builder struct {
	Graph  *graph.Graph
	Values *values.Solver
	// CLI is in the root module.
	CLI     tfcli.CLI
	Command match.Command
	Estate  string
	// ForImportBlocks is set if the user gets import blocks, and no state. Orphans is set if the state gets those.
	ForImportBlocks, Orphans bool
	// Unapplied has the kept instances that an import has added since the last apply.
	Unapplied map[string]bool
	// Round counts how often proposals have been accepted.
	Round int
	// Overlooked has, by address, the arguments whose change the provider would notice only during the apply, which then fails.
	Overlooked map[string]Overlooked
	// Assumed has, by address, the arguments that the next plan takes as unchanged although AWS does not return them.
	Assumed map[string][]string
	// Moves are the moved blocks for the renamed entries of the graph.
	Moves []configuration.ProposedMove
	// Notices are the warnings so far.
	Notices []Notice

	next nextPlan
	// derived has what is worked out once.
	derived  memo.Cache
	redactor *strings.Replacer
}

// Overlooked are the arguments of an instance whose change the provider misses while they are empty in the state.
type Overlooked struct {
	// Completed can be given a value in a state, and Lacking cannot.
	Completed, Lacking []string
}

// Result describes the instances of the graph and of the prior state, and some others that no plan has shown.
func (b *Builder) Result(others []*graph.Instance) *Result {
	result := &Result{NextPlan: b.next.summary, Instances: b.describeAll(others)}
	if !result.Complete() {
		result.Accounts = b.accounts()
	}
	b.warnAboutFailures(result.Instances)
	result.Holders = b.warnAboutHolders()
	b.warnAboutPrior()
	for _, n := range b.Notices {
		result.Warnings = append(result.Warnings, n.Detail)
	}
	if result.Notices = b.Notices; b.isImport() {
		result.Searched = b.searched()
	}
	if b.ForImportBlocks {
		b.describeBlocks(result)
	}
	for n, described := range result.Instances {
		if i := b.Graph.ByName[described.Address]; i != nil && (described.Match != nil || b.isImport() && i.IsKept()) {
			result.Instances[n].Values = b.differencesOf(i, described.Changes)
		}
		if i := b.Graph.ByName[described.Address]; i != nil {
			result.Instances[n].HasProvisioner, result.Instances[n].IsMissingFile = i.HasProvisioner(), b.isMissingFile(i)
		}
	}
	b.describeGone(result)
	b.describeRenamed(result)
	result.builder = b
	result.Predicted = result.ChangesOf(b.predictedEntries(result))
	return result
}

func (b *Builder) isImport() bool { return b.Command == match.Import }

// accounts returns the accounts of the provider configurations, or nil if one is not known.
func (b *Builder) accounts() []string {
	var all []string
	for _, i := range b.Graph.Planned {
		if !i.IsInAWS() {
			continue
		}
		s, err := i.Request.Provider.Open()
		if err != nil || s.Account == "" {
			return nil
		}
		all = append(all, s.Account)
	}
	return tfvalue.Distinct(all)
}

// describeAll describes the instances of the plans and of the prior state, and those others that no plan has shown.
func (b *Builder) describeAll(others []*graph.Instance) []Instance {
	out, listed := []Instance{}, map[string]bool{}
	for _, i := range slices.AppendSeq(slices.Clone(others), maps.Values(b.Graph.ByName)) {
		if !i.IsKept() || i.Problem() != nil {
			described := b.describe(i)
			b.addMembers(i, &described)
			if b.isImport() {
				described.Match = b.matchOf(i, described)
			}
			listed[i.Name], out = true, append(out, described)
		}
	}
	for _, o := range b.Graph.Prior.Objects {
		if name, s := o.String(), b.next.steps[o.String()]; o.Mode == addrs.Managed && !listed[name] {
			listed[name] = true
			kept := Instance{Address: name, Type: o.Address.Type, Outcome: problem.Kept, Action: s.action, Changes: s.changes}
			if i := b.Graph.ByName[name]; i != nil && i.IsNamed() {
				kept.Changes = asConfigured(i, s.changes)
			} else if i != nil && b.Unapplied[name] && s.action == Update {
				b.addChangedMembers(i, s.changes, s.sides().live, &kept)
			}
			out = append(out, kept)
		}
	}
	slices.SortStableFunc(out, func(a, b Instance) int { return strings.Compare(a.Address, b.Address) })
	return out
}

// problemOf returns why an instance does not come back whole, or nil.
func (b *Builder) problemOf(i *graph.Instance) *problem.Problem {
	p := i.Problem()
	if i.Status() == graph.Pending {
		return problem.NotReached()
	}
	if b.isImport() && i.Request != nil && i.Fields() == nil && p != nil && !i.Imported && i.Answer == nil {
		return explainOpen(i)
	}
	if i.IsLeftToImportBlock() {
		return problem.ImportedByPlan()
	}
	if p == nil && i.Restored() != nil {
		return b.shortcoming(i)
	}
	if p != nil && p.Outcome == problem.Harmless && !i.Imported && i.HasProvisioner() {
		return problem.ProvisionerWouldRun()
	}
	return p
}

func (b *Builder) describe(i *graph.Instance) Instance {
	s, checked := b.stepOf(i)
	out := Instance{Address: i.Name, Type: i.Address.Type, Outcome: problem.Recovered, Action: s.action, Sources: i.SourceBlocks()}
	out.Interchangeable = i.Address.Slotted() && b.Graph.References.Interchangeable(i.Address)
	if i.Fields() != nil {
		out.Method, out.Solved = i.Method(), slices.Sorted(maps.Keys(b.Values.Secrets(i)))
	}
	if i.Fields() != nil && i.Found() != nil && i.Method() == match.ByTag {
		out.LiveTags = i.Found().Tags
	}
	if e := i.Restored(); e != nil {
		out.HasEstateTag = i.Found() != nil && i.Found().HasEstateTag()
		out.UnredactedID = idOf(i, e.Value)
		out.ID, out.Replace = b.Redact(out.UnredactedID), len(e.Replaces) > 0 || i.Replace
		out.Changes, out.Assumed = tfvalue.Distinct(slices.Concat(e.Replaces, e.Changes, e.Unknown)), b.Assumed[i.Name]
	}
	if i.Fields() != nil && checked && s.action != Fail {
		out.Changes, out.Replace = s.changes, s.action == Replace
	}
	if out.Changes, out.IsNamed = asConfigured(i, out.Changes), isNamed(i); i.IsNamed() {
		b.describeSecrets(i, &out)
	}
	p := b.problemOf(i)
	if p == nil {
		return out
	}
	explained := *p // instances can share a problem
	out.FollowsFrom = b.traceCause(i, &explained)
	out.Effect = b.addEffects(i, &explained)
	if len(b.Overlooked[i.Name].Lacking) > 0 {
		out.Effect = Fail
	}
	if p = &explained; i.IsNamed() {
		b.explainNamed(i, p)
	}
	b.adviseWithoutImport(i, p)
	out.Outcome, out.Cause, out.Reason, out.Consequence = p.Outcome, p.Cause, b.Redact(p.Reason), p.Consequence
	out.ReadFailed, out.PlanRemedy, out.Overwrites = p.ReadFailed, p.PlanRemedy, p.Overwrites
	out.IsUnlisted, out.HasUntagged = p.IsUnlisted, p.HasUntagged
	if p.Outcome == problem.Missing && p.Cause != problem.Provisioner && i.HasProvisioner() {
		out.Consequence += " Its provisioner runs again."
	}
	if p.Cause == problem.NotFound && i.Answer == nil {
		if out.Account, out.Region = i.Searched(); out.Account != "" {
			out.Reason += " The search covered " + Place{out.Account, out.Region}.String() + "."
		}
	}
	for _, choice := range p.Choices {
		step := b.render(i, choice)
		out.Choices, out.Steps = append(out.Choices, b.names().Render(step).Line()), append(out.Steps, step)
	}
	return out
}

func (b *Builder) hasNothingToPush() bool {
	return memo.Value(&b.derived, "nothing to push", func() bool {
		isResult := func(i *graph.Instance) bool { return i.IsKept() || i.Fields() != nil && i.Method() != match.Recreated }
		return !b.Orphans && !slices.ContainsFunc(b.Graph.Planned, isResult)
	})
}

// WarnIfNothingFound names the accounts and regions in which none of the declared resources was found.
func (b *Builder) WarnIfNothingFound() {
	var places []string
	for _, i := range b.Graph.Planned {
		if i.IsNamed() { // it shows nothing about the account
			continue
		}
		if d := i.Decision(); i.IsIdentified() || d.Turn.Number > 0 || d.Turn.Settles > 0 || i.Answer != nil { // or the user has a candidate to look at
			return
		} else if i.Problem() != nil && i.Problem().Cause == problem.NotFound {
			account, region := i.Searched()
			places = append(places, Place{cmp.Or(account, "of the provider"), region}.String())
		}
	}
	if len(places) > 0 && b.isImport() {
		b.WarnAs("No resource found", "No declared resource was found in %s. If the resources exist, check the variables, the "+
			"credentials and the region.", problem.List(places))
	} else if len(places) > 0 {
		b.WarnAs("No resource found", "No declared resource was found with the tags of the estate %q in %s. If the tags "+
			"were written, check the estate's name, the credentials and the region. If they never were, the import command finds "+
			"resources without tags.", b.Estate, problem.List(places))
	}
}

// WarnLeftOut adds a warning about resources that the state does not get.
func (b *Builder) WarnLeftOut(format string, args ...any) {
	b.WarnAs("Resources left out of the state", format, args...)
}

// WarnAs adds a warning with a summary.
func (b *Builder) WarnAs(summary, format string, args ...any) {
	b.Notices = append(b.Notices, Notice{summary, b.Redact(b.names().Fill(fmt.Sprintf(format, args...)))})
}

func (b *Builder) names() advice.Names {
	return advice.Names{CLI: b.CLI.Name(), ThisCommand: string(b.Command)}
}

// render returns a choice for one instance of this run. Only the name of the CLI is left to fill in.
func (b *Builder) render(i *graph.Instance, c problem.Choice) advice.Step {
	if c.WithoutPush != "" && (b.hasNothingToPush() || b.ForImportBlocks) {
		c.Text = c.WithoutPush
	}
	step := advice.Do(b.Redact(b.names().Fill(c.Text)))
	for _, command := range c.Commands {
		step.Commands = append(step.Commands, b.Redact(strings.ReplaceAll(command, problem.ThisInstance, advice.ShellQuote(i.Name))))
	}
	return step
}

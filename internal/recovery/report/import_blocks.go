package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/named"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
)

// This file describes a result for import blocks. They restore less than a state does: no argument that AWS does not return,
// no type without an import, and few random values.

const useState = "Only writing the state restores it."

// describeBlocks adapts a result whose next plan is that of the state which the import blocks would give.
func (b *Builder) describeBlocks(result *Result) {
	imported := 0
	for n := range result.Instances {
		out := &result.Instances[n]
		switch i := b.Graph.ByName[out.Address]; {
		case i == nil, i.IsKept(), i.Fields() == nil:
		case b.describeBlock(out, i):
			imported++
		case (out.Action == Replace || out.Action == Update) && result.NextPlan != nil: // the plan had the block that is withheld
			result.NextPlan.Actions[Create]++
			if result.NextPlan.Actions[out.Action]--; result.NextPlan.Actions[out.Action] == 0 {
				delete(result.NextPlan.Actions, out.Action)
			}
			out.Action = Create
		}
	}
	if result.NextPlan != nil && imported > 0 {
		result.NextPlan.Actions[ImportAction] += imported
	}
}

// describeBlock reports whether the next plan imports an instance of the rebuilt state.
func (b *Builder) describeBlock(out *Instance, i *graph.Instance) (isImported bool) {
	isRepeatable := awstypes.Of(i.Address.Type).Idempotent() || awstypes.Of(i.Address.Type).TakesDefault
	switch evidence := out.Match; {
	case evidence == nil:
		out.Outcome, out.Method, out.Reason, out.Consequence = problem.Harmless, "", "It exists only in the state.", "The next apply creates it."
	case b.Graph.IgnoresImportBlock(i.Name):
		evidence.NoBlock = b.whyBlockIsIgnored(i.Name)
	case evidence.Declared:
		return true
	case evidence.IsZero() && b.Values.IsRandom(i):
		evidence.NoBlock = "No import block restores its value, so the next apply would generate another. " + useState
	case evidence.IsZero() && isRepeatable && (len(out.Detaches) > 0 || out.MembersNotCompared):
		evidence.NoBlock = whyNoImport(i) + ". The next plan would show only a create, although that apply or the one after it detaches " +
			"the members that the configuration does not list. " + useState
	case evidence.IsZero() && isRepeatable:
		evidence.NoBlock, out.Outcome = whyNoImport(i)+". The next apply takes it over by creating it.", problem.Harmless
		if e := i.Restored(); e != nil { // the plan of a create shows no differences
			out.Changes, out.Overwrites = tfvalue.Distinct(slices.Concat(e.Replaces, e.Changes, e.Unknown)), e.Failure != nil
		}
	case evidence.IsZero():
		evidence.NoBlock = whyNoImport(i) + ", so the next apply would create it a second time. " + useState
	case out.Replace && b.followsReplacement(i, map[*graph.Instance]bool{}): // a state would not prevent it
		return true
	case out.Replace && i.Restored() != nil && len(i.Restored().Replaces)+len(i.WaitsFor())+len(b.next.steps[i.Name].replaces) == 0:
		evidence.NoBlock = "After an import block, the next apply would replace it, because that apply creates or changes an instance in " +
			"its replace_triggered_by. " + useState
	case out.Replace && i.Restored() != nil && len(i.Restored().Replaces) == 0 && len(i.WaitsFor()) == 0:
		evidence.NoBlock = "After an import block, the next apply would replace it, for what an import cannot restore: " +
			problem.List(b.next.steps[i.Name].replaces) + ". " + useState
	case out.Replace && i.Restored() != nil && len(i.Restored().Replaces) == 0:
		evidence.NoBlock = "The next apply would replace it, because it depends on values that are not known: " + problem.List(i.WaitsFor()) +
			". Resolve those first."
		evidence.Waits = true
	case len(lostVersions(i, out.Changes)) > 0:
		evidence.NoBlock = "After an import block, the next apply would overwrite its secret, because an import cannot restore " +
			problem.List(lostVersions(i, out.Changes)) + ". " + useState
	case i.IsNamed() && named.ImportBlockHarm(i.Address.Type, i.Request.Config, i.DiffersIn) != "":
		evidence.NoBlock = named.ImportBlockHarm(i.Address.Type, i.Request.Config, i.DiffersIn) + " " + useState
	case len(b.Overlooked[i.Name].Completed) > 0:
		evidence.NoBlock = "After an import block, the next apply would fail with an inconsistent final plan, because an import cannot " +
			"restore " + problem.List(b.Overlooked[i.Name].Completed) + ". " + useState
	default:
		return true
	}
	return false
}

// followsReplacement reports whether the next plan replaces an instance because it refers to one that differs from its
// configuration, directly or through others. seen has the instances that have been looked at.
func (b *Builder) followsReplacement(i *graph.Instance, seen map[*graph.Instance]bool) bool {
	replaced := memo.Value(&b.derived, "replaced", func() map[string][]*graph.Instance {
		out := map[string][]*graph.Instance{}
		for _, one := range b.Graph.Planned {
			if b.next.steps[one.Name].action == Replace && one.Restored() != nil {
				out[one.Block] = append(out[one.Block], one)
			}
		}
		return out
	})
	seen[i] = true
	for _, argument := range b.next.steps[i.Name].replaces {
		for _, source := range (graph.Use{Instance: i, Argument: argument}).Sources() {
			for _, other := range replaced[source.Block] {
				if !seen[other] && len(i.WaitsFor()) == 0 && (len(other.Restored().Replaces) > 0 || b.followsReplacement(other, seen)) {
					return true
				}
			}
		}
	}
	return false
}

// lostVersions returns those of the changes after an import that make the provider write a write-only value again. That value is
// often generated anew in each run. Some types are then replaced, which a plan with the argument marked write-only does not show.
func lostVersions(i *graph.Instance, changes []string) []string {
	return slices.DeleteFunc(slices.Clone(changes), func(name string) bool {
		return !strings.HasSuffix(name, "_wo_version") && !strings.HasSuffix(name, "_wo_revision") || i.DiffersIn(name)
	})
}

// whyNoImport returns the start of a sentence that says why no import block can name an instance's resource.
func whyNoImport(i *graph.Instance) string {
	switch {
	case i.Address.Type == "aws_default_vpc":
		return "Importing its type crashes hashicorp/aws 6"
	case awstypes.Of(i.Address.Type).LacksImport():
		return "Its type cannot be imported"
	}
	return "No import ID is known for its type"
}

// adviseWithoutImport replaces the advice to import a resource, if the instance's type rejects every import.
func (b *Builder) adviseWithoutImport(i *graph.Instance, p *problem.Problem) {
	at := slices.IndexFunc(p.Choices, problem.OfKind(problem.ToImport))
	row := awstypes.Of(i.Address.Type)
	if at < 0 || !row.RejectsImport || p.Cause == problem.OtherOwner {
		return
	}
	text := fmt.Sprintf("If its resource exists, give that resource a Name tag that no other %s has, set the same tags in the "+
		"configuration, and run import -write, which asks whether that resource is the right one.", i.Address.Type)
	if len(row.Unique) > 0 {
		text = "If its resource exists, configure the " + problem.Enumerate(row.Unique[0]) + " of that resource, and run import -write."
	}
	p.Reason += " Its type cannot be imported, so no import block can name its resource."
	p.Choices = slices.Insert(slices.DeleteFunc(slices.Clone(p.Choices), problem.OfKind(problem.ToImport)), at, problem.Say(text))
	if b.isImport() && p.Cause != problem.Dependency { // the summary of import prints no choices for an open instance
		p.Reason += " " + text
	}
}

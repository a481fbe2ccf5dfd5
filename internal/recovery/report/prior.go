package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
)

// This file describes the entries of the prior state whose resources are gone, and those whose blocks were renamed.

// warnAboutPrior adds the warnings about both.
func (b *Builder) warnAboutPrior() {
	var gone []string
	for name := range b.Graph.Gone {
		gone = append(gone, name+" ("+b.goneID(name)+")")
	}
	if len(gone) > 0 {
		b.WarnAs("Resources in the state are gone", "The resources that the state has for these instances no longer exist, so they were "+
			"searched for again: %s. An entry stays in the state unless another resource is taken for its instance. Without one, an apply "+
			"creates the resource anew, without its data. To keep the data, restore a backup first, and %s", problem.List(gone), problem.Again)
	}
	if len(b.Moves) == 0 {
		return
	}
	var blocks []string
	for _, move := range b.Moves {
		blocks = append(blocks, "  "+strings.ReplaceAll(strings.TrimSuffix(move.Text(), "\n"), "\n", "\n  "))
	}
	b.WarnAs("Blocks were renamed", "Blocks were renamed: the state has their resources at addresses that no block declares. To keep "+
		"those resources, add this to the root module:\n\n%s", strings.Join(blocks, "\n\n"))
}

func (b *Builder) goneID(address string) string {
	value := source.StoredValue(b.Graph.Gone[address].Object)
	return b.Redact(cmp.Or(value.ID(), value.GetString("arn"), "its resource"))
}

// describeGone says for each instance whose resource is gone why it was searched for.
func (b *Builder) describeGone(result *Result) {
	for n := range result.Instances {
		i := &result.Instances[n]
		if _, isGone := b.Graph.Gone[i.Address]; !isGone {
			continue
		}
		i.GoneID = b.goneID(i.Address)
		sentence := "The state has " + i.GoneID + " for it, but that resource is gone. "
		if i.Outcome == problem.Missing {
			i.Reason = sentence + i.Reason
		}
		if i.Match != nil {
			i.Match.Evidence = sentence + i.Match.Evidence
		}
	}
}

// whyBlockIsIgnored returns why an instance whose resource is gone must not get an import block.
func (b *Builder) whyBlockIsIgnored(address string) string {
	return "The state still has the resource that is gone, and the CLI ignores an import block for an instance in the state. Write the state " +
		"with -write. Or run `" + b.CLI.Name() + " state rm " + advice.ShellQuote(address) + "` first, and then run import again."
}

// describeRenamed takes back the moves that the plans have supposed. Until the user adds the moved blocks, the next plan destroys each
// old instance, and creates the new one.
func (b *Builder) describeRenamed(result *Result) {
	result.Moves = b.Moves
	for n, kept := range slices.Clone(result.Instances) {
		rename, isRenamed := b.Graph.Renamed[kept.Address]
		if !isRenamed {
			continue
		}
		from := rename.From.String()
		if kept.Outcome != problem.Kept { // its resource is gone, so there is nothing to move or destroy
			if kept.Method == "" {
				result.Instances = append(result.Instances, Instance{Address: from, Type: kept.Type, Outcome: problem.Kept})
			}
			continue
		}
		reason := "The state has its resource as " + from + ", which no block declares."
		if !rename.IsExact {
			reason = "The state seems to have its resource as " + from + ", which no block declares."
		}
		consequence := "It needs a moved block."
		if len(kept.Changes) > 0 && kept.Action == Replace {
			consequence += " Even then, the next apply replaces it, unless you restore the earlier " + problem.Enumerate(b.next.steps[kept.Address].replaces) + "."
		} else if len(kept.Changes) > 0 {
			consequence += " The next apply then updates " + problem.Enumerate(kept.Changes) + "."
		}
		result.Instances[n] = Instance{
			Address: kept.Address, Type: kept.Type, Outcome: problem.Missing, Cause: problem.Renamed, Action: Create, MovedFrom: from,
			Reason: reason, Consequence: consequence,
		}
		result.Instances = append(result.Instances, Instance{Address: from, Type: kept.Type, Outcome: problem.Kept, Action: Destroy, MovedTo: kept.Address})
		if next := result.NextPlan; next != nil {
			next.Actions[Create], next.Actions[Destroy] = next.Actions[Create]+1, next.Actions[Destroy]+1
			if next.Actions[kept.Action]--; next.Actions[kept.Action] <= 0 {
				delete(next.Actions, kept.Action)
			}
		}
	}
	slices.SortStableFunc(result.Instances, func(a, b Instance) int { return strings.Compare(a.Address, b.Address) })
}

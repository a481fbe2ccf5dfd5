package verdict

import (
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/source"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file judges every action but an update.

// judge has the search's instances, by address and in order.
type judge struct {
	instances map[string]report.Instance
	all       []report.Instance
	// newNames are those of the resources that the plan creates.
	newNames map[string]bool
}

const addMovedBlocks = "To keep the resource, add the moved blocks that the warning about renamed blocks has."

// effectsOf returns at least one effect.
func (j judge) effectsOf(c report.Change) []Effect {
	one := func(kind Kind, text, prevention string) []Effect {
		return []Effect{{Kind: kind, Text: text, Prevention: prevention}}
	}
	switch {
	case c.Action == report.Destroy && c.Deposed != "":
		return one(Destroys, "DESTROYS the deposed object "+c.Deposed+" of "+c.Address,
			"An interrupted replacement has left that object. Check that nothing uses it.")
	case c.Action == report.Destroy && j.instances[c.Address].MovedTo != "":
		return one(Destroys, "DESTROYS "+c.Address+", whose block is now that of "+j.instances[c.Address].MovedTo, addMovedBlocks)
	case c.Action == report.Destroy:
		return one(Destroys, "DESTROYS "+c.Address,
			"To keep the resource, declare it again. If you have renamed its block, add a moved block.")
	case c.Action == report.Replace:
		return []Effect{j.replacement(c)}
	case c.Action == report.Create:
		return []Effect{j.create(c)}
	case c.Action == report.Update:
		return j.update(c)
	case c.Action == report.ImportAction:
		return one(Imports, "imports "+c.Address, "")
	case c.Action == report.Move:
		return one(Moves, "moves "+c.MovedFrom+" to "+c.Address, "")
	case c.Action == report.Forget:
		return one(OtherAction, "removes "+c.Address+" from the state, and leaves its resource unmanaged",
			"To keep managing the resource, delete its removed block, and declare it again.")
	}
	return one(OtherAction, "performs the action "+string(c.Action)+" for "+c.Address+", whose effect this program cannot judge",
		"Read what the plan says about that action.")
}

func (j judge) replacement(c report.Change) Effect {
	e := Effect{Kind: Replaces, Text: "REPLACES " + c.Address}
	if len(c.Replacing) == 0 {
		e.Prevention = "No argument forces that. Check whether the instance is tainted, or has replace_triggered_by."
		return e
	}
	arguments := problem.Enumerate(c.Replacing)
	e.Text += ", because of " + arguments
	e.Prevention = "To keep the resource, give " + arguments + " the live value in the code, or use ignore_changes."
	for _, d := range j.instances[c.Address].Values {
		if lost := j.lostSources(d); d.Replaces && len(lost) > 0 {
			e.Prevention = restoreFirst(lost)
		}
	}
	return e
}

func (j judge) create(c report.Change) Effect {
	i, isKnown := j.instances[c.Address]
	harm := func(kind Kind, text, prevention string) Effect {
		return Effect{Kind: kind, Text: text, Prevention: prevention}
	}
	const importIt = "If the resource exists, add an import block for it."
	switch isAbsent := i.Match != nil && i.Standing() == report.Absent; {
	case IsOpenQuestion(i):
		return unsettled(i)
	case i.MovedFrom != "":
		return harm(MayDuplicate, "creates "+c.Address+", whose resource the state has as "+i.MovedFrom, addMovedBlocks)
	case len(i.Detaches) > 0:
		return harm(RemovesMembers, "creates "+c.Address+", which DETACHES live members", "To keep them, add them to the code: "+strings.Join(i.Detaches, "; ")+".")
	case i.MembersNotCompared:
		return harm(RemovesMembers, "creates "+c.Address+", which detaches each live member that the code does not list",
			"Those members were not read. Look them up, and list them in the code.")
	case isAbsent && i.GoneID != "":
		return Effect{Kind: Creates, Text: "creates " + c.Address + " anew, without the data of its resource that is gone"}
	case isAbsent, i.IsMissingFile && !i.HasProvisioner:
	case !isKnown:
		return harm(MayDuplicate, "creates "+c.Address+", whose resource was not searched for", importIt)
	case i.Outcome != problem.Missing && i.Outcome != problem.Harmless:
		return harm(MayDuplicate, "creates "+c.Address+" anew, although the search took it for an instance of the state",
			"Check the credentials, the region and the variables. If they are right and its resource is gone, remove the instance from the state.")
	case i.HasProvisioner:
		return harm(RunsProvisioner, "creates "+c.Address+", which runs its provisioner",
			"If the provisioner has run before and must not run again, comment it out for one apply.")
	case i.Outcome == problem.Harmless && (i.Overwrites || len(i.Changes) > 0):
		return harm(NotCompared, "creates "+c.Address+", which OVERWRITES the live settings", "Look up the live settings, and set them in the code.")
	case i.Outcome == problem.Harmless:
	case report.ExistsOnlyInState(c.Type) && i.Effect != "":
		return harm(RegeneratesValue, "generates a new value for "+c.Address+", which existing resources use", restoreFirst([]string{c.Address}))
	case report.ExistsOnlyInState(c.Type):
	case c.Type == "local_file" || c.Type == "local_sensitive_file":
		return harm(NotCompared, "creates "+c.Address+", which OVERWRITES the file", "To keep the content, move the file to another name.")
	default:
		return harm(MayDuplicate, "creates "+c.Address+", whose resource may exist", importIt)
	}
	if e, takesOver := j.takeoverOf(c); takesOver {
		return e
	}
	return Effect{Kind: Creates, Text: "creates " + c.Address}
}

// unrestored is for a placeholder that ignore_changes has kept in the state, from where an update or a reference can carry it to AWS.
func unrestored(c report.Change) (effects []Effect) {
	for _, argument := range c.Unrestored {
		effects = append(effects, Effect{
			Kind: NotCompared, Argument: argument, Text: "may write the placeholder \"" + source.NotRestored + "\" to " + c.Address + "." + argument,
			Prevention: "The state has that text in place of a lost value. Follow the warning about that placeholder, which names the instance that has it.",
		})
	}
	return effects
}

func unsettled(i report.Instance) Effect {
	return Effect{Kind: OpenQuestion, Text: "may duplicate the resource of " + i.Address, Prevention: "Say which resource the instance has, or that it is new."}
}

// lostSources returns the instances without which a value is unknown, and whose own value existed only in the lost state.
func (j judge) lostSources(d report.Difference) []string {
	return j.sourcesOf(d, func(i report.Instance) bool { return i.Outcome == problem.Missing && report.ExistsOnlyInState(i.Type) })
}

// sourcesOf returns those of the instances without which a value is unknown that pass a test.
func (j judge) sourcesOf(d report.Difference, passes func(report.Instance) bool) (addresses []string) {
	if len(d.DependsOn) == 0 {
		return nil
	}
	for _, i := range j.all {
		if !passes(i) {
			continue
		}
		if _, a, err := addrs.ParseInstance(i.Address); err == nil && slices.Contains(d.DependsOn, configuration.BlockOf(a)) {
			addresses = append(addresses, i.Address)
		}
	}
	return addresses
}

func restoreFirst(lost []string) string {
	return "To prevent that, bring back the value of " + problem.Enumerate(lost) + ", by the advice for that instance."
}

package recovery

import (
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file has the problems of AWS instances that are in the rebuilt state.

// shortcoming returns what is wrong with the entry of a recovered AWS instance, or nil.
func (r *run) shortcoming(i *instance) *problem {
	e, row := i.restored, awstypes.Of(i.Address.Type)
	remove := "If it is the wrong resource, push the state and remove it from there: tofu state rm " + diagnostics.ShellQuote(i.name)
	s, checked := r.stepOf(i)
	consequence := func(otherwise string) string {
		if checked {
			return s.consequence()
		}
		return otherwise
	}
	var lost, arguments []string
	for argument, source := range i.lost {
		lost, arguments = append(lost, source+" in "+argument), append(arguments, argument)
	}
	switch {
	case s.action == Fail && r.secretUsedBy(i) != nil:
		return partial(Dependency, "It uses a secret that existed only in the state, and is now null.", s.consequence(),
			"Resolve "+r.secretUsedBy(i).name+" first.")
	case e.failure != nil:
		p := partial(Unreadable, "It could not be compared with the configuration. "+sentence(e.failure),
			"The state has only what an import reads. "+consequence("The next apply may change or replace it."), "Review it in the plan.")
		p.readFailed = discovery.HidesResource(e.failure)
		return p
	case len(r.next.overlooked[i.name].lacking) > 0:
		return failsFirstApply(r.next.overlooked[i.name].lacking)
	case len(e.replaces) > 0:
		return partial(Mismatch, "It differs from the configuration in "+list(e.replaces)+", which cannot change in place.",
			consequence("The next apply replaces it."), "Check that the configuration and variables are those of the last apply.", remove)
	case i.Replace:
		return partial(Dependency, "Something in its replace_triggered_by changes.", "The next apply replaces it.",
			"To keep it, comment replace_triggered_by out for one apply.")
	case (row.Secret || row.GeneratedSecrets) && (len(i.stored) == 0 || len(i.lostSecrets()) > 0):
		return r.lostSecret(i)
	case len(lost) > 0:
		choice := "To keep the live values, add these arguments to ignore_changes: " + list(arguments) + "."
		if s.action != Update && s.action != Replace {
			choice = "Review it in the plan."
		}
		return partial(Dependency, "It uses a value that existed only in the state: "+list(lost)+".",
			consequence("The next apply may change or replace it."), choice)
	case len(e.changes) > 0 && !i.found.hasOwner() && r.Matching == nil && i.method != ByImport:
		return partial(Mismatch, "No tags show its owner, and it differs from the configuration in "+list(e.changes)+".",
			consequence("The next apply changes it."), "Check that no other configuration manages it.", remove)
	}
	return nil
}

// lostSecret is for a resource whose create alone has returned a secret.
func (r *run) lostSecret(i *instance) *problem {
	p := partial(Secret, "AWS returns its secret only once, and no resource that was read stores it.",
		"The secret stays valid, but is null in the state and wherever the configuration uses it.")
	var conflicts, ignored []string
	for _, name := range i.lostSecrets() {
		conflicts = append(conflicts, i.storedValue(name).conflicts...)
		for _, u := range r.usesOfSecret(i, name) {
			if u.instance.ignores(u.argument) && len(u.live()) > 0 {
				ignored = append(ignored, u.String())
			}
		}
	}
	switch {
	case len(conflicts) > 0:
		p.reason = "AWS returns its secret only once, and the stored one may be another's. These disagree with it: " + list(conflicts) + "."
	case len(ignored) > 0:
		p.reason = "AWS returns its secret only once, and ignore_changes may have kept an earlier one in " + list(ignored) + "."
		p.choices = []string{"If that is the current secret, take the argument out of ignore_changes and run recover again."}
	case len(i.secretValues()) > 0:
		p.reason = "AWS returns its secret only once, and no resource that was read stores its " + list(i.lostSecrets()) + "."
	}
	p.choices = slices.Concat(p.choices, []string{
		ignoreChoice,
		"To get a new secret and revoke the old one, push the state and run: tofu apply -replace=" + diagnostics.ShellQuote(i.name),
	})
	return p
}

package recovery

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// A random value is solved in three steps. With a placeholder in the state, a plan shows where the value is used. The
// live resources then suggest candidates. A candidate is accepted if, in a plan with it, all its uses agree with AWS.

type stage int

const (
	searching stage = iota
	trying
	abandoned
	// keptAsDeclared is the stage of an import block's value that a use contradicts, if the search has found no better one.
	keptAsDeclared
)

// maxTrials limits the candidates that are tried for one value. Each takes a plan or two.
const maxTrials = maxEnumerated + 1

// randomValue is the search for the value of one instance, or for one secret of an AWS instance.
type randomValue struct {
	generator
	owner *instance
	// attribute names the secret. It is "" for a random_* instance, which has arguments.
	attribute string
	arguments tfvalue.Object
	stage     stage
	// value is in the scratch state: the placeholder, or the candidate being tried.
	value string
	// declared is the value that an import block gives, or "". It is the first candidate, and needs no use to confirm it.
	declared string
	// votes counts the uses that suggest each candidate.
	votes map[string]int
	tried []string
	// baseline is what each use planned with the placeholder.
	baseline map[use]tfvalue.Leaves
	// conflicts are the uses that contradicted a candidate.
	conflicts []string
	// confirmed is set once a use has shown the candidate in AWS. That use may become unknown in a later plan.
	confirmed bool
	// moved is set once an integer has had its second placeholder.
	moved bool
}

// use is an argument of an AWS instance.
type use struct {
	instance *instance
	argument string
}

func (u use) String() string { return u.instance.name + "." + u.argument }

func (u use) planned() tfvalue.Leaves { return tfvalue.LeavesOf(u.instance.argument(u.argument)) }

// live returns the argument as AWS reports it, without any value from the configuration.
func (u use) live() tfvalue.Leaves {
	out := tfvalue.Leaves{}
	for _, state := range u.instance.evidence {
		out.Add("", tfvalue.Decode(state[strings.TrimSuffix(u.argument, "_wo")])) // an import reads value_wo into value
	}
	return out
}

func (v *randomValue) isInteger() bool { return v.owner.Address.Type == randomInteger }

// isDeclared reports whether the value in the scratch state is that of an import block.
func (v *randomValue) isDeclared() bool { return v.declared != "" && v.value == v.declared }

// writeEntry gives the random_* instance its current value and arguments.
func (v *randomValue) writeEntry() {
	method := Solved
	if v.isDeclared() {
		method = ByImport
	}
	v.owner.recreate(v.arguments, v.attributes(v.value), method)
}

// texts returns all spellings of a value.
func (v *randomValue) texts(value string) []string {
	if v.isInteger() {
		return []string{value}
	}
	var out []string
	for _, s := range v.spellings {
		out = append(out, s.format(value))
	}
	return out
}

func (v *randomValue) propose(candidate string) {
	if candidate != "" {
		v.votes[candidate]++
	}
}

// placeRandom puts a random_* instance into the scratch state, and keeps its arguments up to date.
func (r *run) placeRandom(i *instance, arguments tfvalue.Object) {
	v := i.random
	switch {
	case v == nil:
		v = &randomValue{owner: i, arguments: arguments, votes: map[string]int{}, baseline: map[use]tfvalue.Leaves{}}
		v.generator, i.random = newGenerator(i.Address.Type, i.name, arguments), v
		v.declared = i.importedRandomValue()
		if v.isInteger() && tfvalue.Integer(arguments, "min") == tfvalue.Integer(arguments, "max") {
			v.stage, v.confirmed = trying, true
		} else if v.isInteger() && v.placeholder == v.declared { // its uses would show no effect, and so could not contradict it
			v.value = v.declared
			if others, _ := v.otherIntegers(); len(others) > 0 {
				v.placeholder = others[0]
			}
		}
		r.setValue(v, v.placeholder)
	case v.stage != abandoned && (i.problem != nil || !arguments.Identical(v.arguments)):
		v.arguments, v.attributes = arguments, newGenerator(i.Address.Type, i.name, arguments).attributes
		v.writeEntry()
	}
}

// setValue changes a value in the scratch state. "" gives the search up, which removes the secret or the instance
// unless an import block has a value for it.
func (r *run) setValue(v *randomValue, value string) {
	r.changedValues = append(r.changedValues, v)
	if v.value = value; value == "" && v.declared != "" {
		v.stage, v.value, v.confirmed = keptAsDeclared, v.declared, true
	} else if value == "" {
		v.stage = abandoned
	}
	switch {
	case v.attribute != "":
		v.owner.writeAttributes()
	case v.value == "":
		v.owner.leaveOut(unsolved(v, r.last.err() != nil))
	default:
		v.writeEntry()
	}
}

// forgetStaleUses has instances looked up again whose entry may still reflect an earlier value: those that a rejected
// candidate identified, and those whose ignore_changes hides the new value from a plan.
func (r *run) forgetStaleUses() {
	hasMisled := false
	defer func() {
		if hasMisled && r.Matching != nil { // other resources may have been found through that one
			r.matcher.restart(false)
		}
	}()
	for _, v := range r.changedValues {
		rejected := len(v.tried) > 1 || len(v.tried) == 1 && v.stage == abandoned
		for _, u := range r.usesOfValue(v) {
			i := u.instance
			stale := i.ignores(u.argument) || rejected && i.method == ByArguments
			if v.attribute != "" { // a plan without the secret may not reach the instance again
				stale = rejected && len(u.live()) == 0
			}
			if stale && !i.kept {
				hasMisled = hasMisled || rejected && i.found != nil && v.attribute == ""
				i.forget()
			}
		}
	}
}

// valuesAt returns the random values at a stage that the last plan has seen.
func (r *run) valuesAt(s stage) []*randomValue {
	var out []*randomValue
	changed := map[*randomValue]bool{}
	for _, v := range r.changedValues {
		changed[v] = true
	}
	for _, i := range r.planned {
		for _, v := range i.values() {
			if i.entry != nil && v.stage == s && !changed[v] {
				out = append(out, v)
			}
		}
	}
	return out
}

// proposeValues collects candidates, and starts to try the best one of each value.
func (r *run) proposeValues() {
	values, usedIn := r.valuesAt(searching), map[use][]*randomValue{}
	for _, v := range values {
		for _, u := range r.witnesses(v) {
			usedIn[u] = append(usedIn[u], v)
		}
	}
	for u, used := range usedIn {
		// Until an instance is identified, its evidence is that of all resources that it may be.
		identified := u.instance.isIdentified()
		planned, live := u.planned(), u.live()
		used = withoutSiblings(used, planned)
		unmatched := live.Without(planned)
		for path, texts := range planned.Without(live) {
			for _, text := range texts {
				matchText(text, unmatched[path], used, !identified)
				for _, v := range used {
					if v.isInteger() && (identified || len(tfvalue.Distinct(unmatched[path])) == 1) {
						v.matchInteger(text, unmatched[path])
					}
				}
			}
		}
		for _, v := range used {
			v.baseline[u] = planned
		}
	}
	for _, v := range values {
		if v.declared != "" && len(v.tried) == 0 {
			v.stage, v.tried, v.confirmed = trying, []string{v.declared}, true
			r.setValue(v, v.declared)
		} else if len(v.votes) > 0 {
			r.tryNext(v)
		}
	}
}

// withoutSiblings drops the values of which an argument shows another instance instead. References name blocks only.
func withoutSiblings(values []*randomValue, planned tfvalue.Leaves) []*randomValue {
	shown, blocks := map[*randomValue]bool{}, map[string]bool{}
	for _, v := range values {
		if len(planned.Containing(v.texts(v.placeholder)...)) > 0 {
			shown[v], blocks[v.owner.block] = true, true
		}
	}
	return slices.DeleteFunc(values, func(v *randomValue) bool { return !shown[v] && blocks[v.owner.block] })
}

// tryNext tries the remaining candidate with the most votes, or gives the value up.
func (r *run) tryNext(v *randomValue) {
	left := slices.DeleteFunc(slices.Sorted(maps.Keys(v.votes)), func(c string) bool { return slices.Contains(v.tried, c) })
	if len(left) == 0 || len(v.tried) == maxTrials {
		r.setValue(v, "")
		return
	}
	best := slices.MaxFunc(left, func(a, b string) int { return cmp.Compare(v.votes[a], v.votes[b]) })
	v.stage, v.tried, v.confirmed = trying, append(v.tried, best), false
	r.setValue(v, best)
}

// rejectCandidates moves on from each candidate that a use contradicts, or that none confirms.
// The plan must have settled.
func (r *run) rejectCandidates() {
	var rejected []*randomValue
	for _, v := range r.valuesAt(trying) {
		contradicted := false
		for _, u := range r.witnesses(v) {
			effect, live := v.effectOn(u), u.live()
			switch {
			case len(effect) == 0, len(effect.Containing(tfvalue.UnknownLeaf)) > 0, !u.instance.isIdentified():
			case len(effect.Without(live)) == 0:
				v.confirmed = true
			case u.instance.differsIn(u.argument):
				contradicted, v.conflicts = true, append(v.conflicts, u.String())
			case !v.isInteger(): // AWS has normalized the text around it, or does not return it
				v.confirmed = v.confirmed || len(live.Containing(v.texts(v.value)...)) > 0
			}
		}
		if objection := r.objectionTo(v); objection != "" {
			contradicted, v.conflicts = true, append(v.conflicts, objection)
		}
		if contradicted || !v.confirmed {
			rejected = append(rejected, v)
		}
	}
	for _, v := range rejected { // only now, because two secrets can contradict each other
		if v.isDeclared() { // the resources that have been found since may suggest candidates
			v.stage, v.confirmed = searching, false
			r.setValue(v, v.placeholder)
		} else {
			r.tryNext(v)
		}
	}
}

// effectOn returns the parts of an argument that come from the candidate, so that drift elsewhere in it does not count.
func (v *randomValue) effectOn(u use) tfvalue.Leaves {
	if baseline, ok := v.baseline[u]; ok && len(baseline.Containing(tfvalue.UnknownLeaf)) == 0 {
		return u.planned().Without(baseline)
	}
	if v.isInteger() && v.baseline[u] == nil {
		return nil // digits occur by chance
	}
	return u.planned().Containing(v.texts(v.value)...)
}

// guessIntegers continues the search for integers that no use has suggested.
func (r *run) guessIntegers() {
	for _, v := range r.valuesAt(searching) {
		if !v.isInteger() {
			continue
		}
		others, all := v.otherIntegers()
		differs := false
		for u, planned := range v.baseline {
			differs = differs || u.instance.isIdentified() && len(u.live()) > 0 && len(planned.Without(u.live())) > 0
		}
		switch {
		case differs && all:
			for _, candidate := range others {
				v.propose(candidate)
			}
			r.tryNext(v)
		case !v.moved && len(others) > 0: // the placeholder may happen to be the value
			v.moved, v.placeholder = true, others[0]
			r.setValue(v, v.placeholder)
		}
	}
}

// abandonValues gives up the values that no use has suggested, and the secrets that a failed plan has left unconfirmed.
func (r *run) abandonValues() {
	for _, i := range r.instances {
		for _, v := range i.values() {
			if v.stage == searching || v.stage == trying && !v.confirmed && v.attribute != "" {
				r.setValue(v, "")
			}
		}
	}
}

package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file concludes about the instances that stay open, and tries proposals out to see what follows from each.

// decisions records which instances rest on which proposal. Round 0 has those that are identified.
type decisions struct {
	// isAccepting is set if proposals are taken, and round counts how often that has happened.
	isAccepting bool
	round       int
	// rounds has the instances of the finished rounds, and follows the proposal that each of the later ones rests on.
	rounds  map[string]int
	follows map[string]string
	// proposals are those that can be taken now, and proposed has the verdict of each that was.
	proposals map[*instance]compared
	proposed  map[string]*verdict
}

// carefulRounds is the number of rounds that take one proposal from each group of related blocks, so that the others may
// follow from it. Each costs several plans.
const carefulRounds = 4

func (m *matcher) isFromEarlierRound(i *instance) bool {
	_, isEarlier := m.rounds[i.name]
	return isEarlier
}

// propose gives every open instance its verdict, and takes the next proposals if that is wanted.
func (m *matcher) propose(ctx context.Context) error {
	m.survey()
	if err := m.judgeAll(ctx, m.comparable(), false); err != nil {
		return err
	}
	if hasRestarted, err := m.verifyParts(ctx); hasRestarted || err != nil {
		return err
	}
	if len(m.proposals) == 0 {
		if err := m.judgeAll(ctx, slices.DeleteFunc(m.open(), m.isHopeless()), true); err != nil {
			return err
		}
	}
	if m.endRound(); !m.isAccepting || len(m.proposals) == 0 {
		return nil
	}
	m.round++
	for _, i := range m.nextProposals() {
		v := m.verdicts[i.name]
		m.proposed[i.name] = v
		m.take(i, m.proposals[i], ByProposal, v.reason)
	}
	return nil
}

// judgeAll sets the verdicts and the proposals. With unknown arguments a fit is weaker, so that is the last resort.
func (m *matcher) judgeAll(ctx context.Context, all []*instance, despiteUnknowns bool) error {
	assessed, err := m.assessAll(ctx, all)
	if err != nil {
		return err
	}
	m.proposals = m.onlyFits(assessed)
	hasOwn := m.hasOwn()
	for _, i := range all {
		a, hasUnknowns := assessed[i], len(i.waitsFor()) > 0
		grounds := m.grounds(i, a)
		isOnly := m.proposals[i].found != nil && a.denied == 0
		if !isOnly || grounds == "" || hasUnknowns && !despiteUnknowns || m.verdicts[i.name].isFromReferences() {
			delete(m.proposals, i)
			m.conclude(i, m.judge(i, a))
			continue
		}
		v := &verdict{status: StatusProposed, reason: "It is the only resource of its type that fits, " + grounds + "."}
		if v.lookalikes = m.lookalikes(i, a); !a.isComplete {
			v.reason += " The listing of its type may lack others."
		}
		if absent, _ := m.absentPart(i); absent != nil && !hasOwn {
			delete(m.proposals, i)
			v.status = StatusAmbiguous
			v.reason += " But it may be another deployment's: " + absent.name + " is absent, and no instance is identified."
		}
		m.conclude(i, v)
	}
	return nil
}

// grounds returns what makes a fit more than a resource of the right type, or "".
func (m *matcher) grounds(i *instance, a *assessment) string {
	var names []string
	for _, t := range m.traits(i) {
		if t.isDistinctive() {
			names = append(names, t.describe())
		}
	}
	switch other := cmp.Or(m.parentOf(i), m.referentWhere(i, func(referent) bool { return true })); {
	case len(names) > 0:
		return "by " + enumerate(names)
	case other != nil:
		return "by its reference to " + other.name
	case i.ownPlace() != nil:
		return "by its " + enumerate(i.ownPlace())
	case a.isSetting:
		return "but every deployment in the account would find it"
	}
	return ""
}

// isHopeless returns a test for the instances that wait for one whose resource does not exist. What fits them is another's.
func (m *matcher) isHopeless() func(*instance) bool {
	hopeless, hopeful := map[string]bool{}, map[string]bool{}
	for _, i := range m.planned { // in a block, one instance that may exist is enough
		if i.request != nil && !i.isIdentified() {
			isAbsent := m.statusOf(i) == StatusAbsent
			hopeless[i.block], hopeful[i.block] = hopeless[i.block] || isAbsent, hopeful[i.block] || !isAbsent
		}
	}
	maps.DeleteFunc(hopeless, func(block string, is bool) bool { return !is || hopeful[block] })
	waitsInVain := func(i *instance) bool {
		return slices.ContainsFunc(i.waitsFor(), func(argument string) bool {
			return slices.ContainsFunc(m.sourcesOf(use{i, argument}), func(s configuration.Source) bool { return hopeless[s.Block] })
		})
	}
	for before := -1; before != len(hopeless); {
		before = len(hopeless)
		for _, i := range m.open() {
			if waitsInVain(i) {
				hopeless[i.block] = true
			}
		}
	}
	return waitsInVain
}

// judge returns the verdict on an instance without a proposal.
func (m *matcher) judge(i *instance, a *assessment) *verdict {
	v := &verdict{status: StatusAmbiguous, lookalikes: m.lookalikes(i, a), more: a.unread, patterns: i.masked}
	switch fits := m.freeFits(i, a); {
	case len(i.waitsFor()) > 0 || errors.Is(a.err, discovery.ErrUnknownArgument):
		return &verdict{status: StatusUnknown, problem: unknownArguments(i, i.trusted.UnknownAttributes())}
	case errors.Is(a.err, discovery.ErrUnsupported):
		return unlistable(i)
	case a.err != nil:
		return failedVerdict(i, a.err)
	case len(fits) == 1 && m.otherOwner(suspect{i, fits[0].found}) != nil:
		return failedVerdict(i, m.otherOwner(suspect{i, fits[0].found}))
	case len(fits) > 1 || a.unread > 0:
		v.reason = "Several resources fit, and nothing that is identified refers to just one of them."
	case len(fits) == 1 && a.denied > 0:
		v.reason = "One resource fits, but " + deniedOthers(a.denied)
	case len(fits) == 1 && m.grounds(i, a) == "":
		v.reason = "One resource fits, but by nothing that would tell it from another deployment's."
	case len(fits) == 1:
		v.reason = "One resource fits, but it may as well be that of another instance."
	case a.denied > 0:
		v.status, v.reason = StatusUnknown, "No resource was found that fits, but "+deniedOthers(a.denied)
	case !a.isComplete:
		v.status, v.reason = StatusUnknown, "No resource was found that fits, but AWS has no complete listing of its type."
	case len(a.fits) > 0 && m.otherOwner(suspect{i, a.fits[0].found}) != nil:
		v.status, v.reason = StatusAbsent, a.fits[0].found.ID()+" fits, but is excluded. "+m.otherOwner(suspect{i, a.fits[0].found}).reason
	case len(v.lookalikes) > 0:
		v.status, v.reason = StatusAbsent, "No resource fits exactly. If a similar one is right, it has drifted."
	default:
		v.status, v.reason = StatusAbsent, "No resource of its type fits."
	}
	return v
}

// deniedOthers ends a sentence about a listing that lacks some resources.
func deniedOthers(count int) string {
	return fmt.Sprintf("these credentials may not read %d more of its type, and the right one may be among those.", count)
}

// neighbors returns the blocks that each block uses or is used by, among those with an instance that is not yet identified.
func (m *matcher) neighbors(isOpen func(*instance) bool) map[string][]string {
	open, out := map[string]*instance{}, map[string][]string{}
	for _, i := range m.planned {
		if isOpen(i) {
			open[i.block] = i
		}
	}
	for _, block := range slices.Sorted(maps.Keys(open)) {
		for _, source := range m.sourceBlocks(open[block]) {
			if open[source] != nil {
				out[block], out[source] = append(out[block], source), append(out[source], block)
			}
		}
	}
	return out
}

// nextProposals returns, for each group of related blocks, the proposals of the block that most others depend on.
func (m *matcher) nextProposals() (next []*instance) {
	all := slices.DeleteFunc(m.open(), func(i *instance) bool { return m.proposals[i].found == nil })
	if m.round > carefulRounds {
		return all
	}
	neighbors := m.neighbors(func(i *instance) bool { return !i.isIdentified() && (i.random == nil || !i.random.confirmed) })
	weight := func(i *instance) int { return len(neighbors[i.block]) + len(m.view.placeholders[i])*len(neighbors) }
	slices.SortStableFunc(all, func(a, b *instance) int { return weight(b) - weight(a) })
	leaders, solving := map[string]string{}, map[*randomValue]bool{}
	for _, i := range all {
		if leaders[i.block] == "" {
			spread(leaders, []string{i.block}, neighbors, nil)
		}
		values := m.view.placeholders[i]
		if leaders[i.block] == i.block && (len(values) == 0 || !solving[values[0]]) {
			next = append(next, i)
			for _, v := range values {
				solving[v] = true
			}
		}
	}
	return next
}

// spread labels each node that roots reach with the nearest root. Only the nodes that enters allows are passed.
func spread(labels map[string]string, roots []string, neighbors map[string][]string, enters func(string) bool) {
	queue := slices.Clone(roots)
	for _, root := range roots {
		if labels[root] == "" {
			labels[root] = root
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		for _, next := range neighbors[queue[0]] {
			if labels[next] == "" && (enters == nil || enters(next)) {
				labels[next], queue = labels[queue[0]], append(queue, next)
			}
		}
	}
}

// endRound assigns each instance that this round has found to the nearest of its proposals.
func (m *matcher) endRound() {
	isNew := func(i *instance) bool {
		return i != nil && !m.isFromEarlierRound(i) && (i.found != nil || i.random != nil && i.random.confirmed)
	}
	found := slices.DeleteFunc(slices.Clone(m.planned), func(i *instance) bool { return !isNew(i) })
	var roots []string
	linked := map[string][]string{}
	for _, i := range found {
		if i.method == ByProposal {
			roots = append(roots, i.name)
		}
		for _, source := range m.trace.from[i.name] {
			linked[i.name], linked[source] = append(linked[i.name], source), append(linked[source], i.name)
		}
	}
	spread(m.follows, roots, linked, func(name string) bool { return isNew(m.instances[name]) })

	// A random value and a data source leave no trace, so the static references place the rest.
	byBlock, blocks := map[string]string{}, []string(nil)
	for _, i := range found {
		if root := m.follows[i.name]; root != "" && byBlock[i.block] == "" {
			byBlock[i.block], blocks = root, append(blocks, i.block)
		}
	}
	spread(byBlock, blocks, m.neighbors(isNew), nil)
	for _, i := range found {
		if m.rounds[i.name] = m.round; m.round > 0 && m.follows[i.name] == "" && len(roots) > 0 {
			m.follows[i.name] = cmp.Or(byBlock[i.block], roots[0])
		}
	}
}

// reopen continues a finished run with its proposals.
func (m *matcher) reopen() {
	m.isAccepting, m.isFinished, m.withoutStandIns, m.Orphans = true, false, false, false
	m.redactor, m.next = nil, nextPlan{}
	m.derived.Clear()
	m.server.checking.Store(false)
	for _, i := range m.instances {
		if v := i.random; v != nil && v.stage == abandoned && len(v.tried) == 0 {
			i.random = nil
		}
		if len(i.lostSecrets()) > 0 {
			i.secretsOf = ""
		}
	}
}

package wrapper

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// This file makes a recovery fail closed. Where there is evidence of a lost state or an interrupted run, a resource that
// may exist is not created. Without such evidence an inconclusive lookup blocks nothing.

// recovering reports whether there is evidence that this instance may exist outside the state.
func (c *createRequest) recovering() bool {
	if c.location.Test {
		return false
	}
	if c.interrupted() != "" {
		return true
	}
	if !c.recoveryPlanned() && !c.recoveryUnfinished() && !c.hasLostResources("") && !c.hasLostResources(c.region) {
		return false
	}
	c.inState = c.inState || c.isReplacement()
	return !c.inState
}

// recoveryPlanned reports whether this command has met evidence already.
func (w *wrapper) recoveryPlanned() bool { return w.facts.has(factRecovery) || w.savedRecovery() }

// savedPlanAdopts reports whether the saved plan adopts a tagged resource.
func (w *wrapper) savedPlanAdopts() bool {
	for _, change := range w.saved() {
		if n := savedIntent(change); n.Holder != "" && !w.locator.OutlivesDestroy(change.Address) {
			return true
		}
	}
	return false
}

// recoveryPeriod is how long after an adoption the instances that are still missing from the state count as lost.
const recoveryPeriod = 7 * 24 * time.Hour

// stateHasRecovery reports whether an earlier run, such as one with -target, began to recover this same set of instances.
// It may have adopted everything that has tags, and so removed the other evidence.
func (w *wrapper) stateHasRecovery() bool {
	return slices.ContainsFunc(w.state().Managed, func(i *addressing.StateInstance) bool {
		return w.isUnfinished(i.Private.Recovery)
	})
}

// lostState tells a state that the recover command wrote by its record, which has no fingerprint of the instances.
func (c *createRequest) lostState() diagnostics.LostState {
	rebuilt := slices.ContainsFunc(c.state().Managed, func(i *addressing.StateInstance) bool {
		return c.isUnfinished(i.Private.Recovery) && i.Private.Recovery.Instances == ""
	})
	return diagnostics.LostState{Estate: c.Estate, Rebuilt: rebuilt}
}

// isUnfinished reports whether the state may still lack an instance that was declared when a recovery began.
func (w *wrapper) isUnfinished(r *ownership.Recovery) bool {
	if r == nil || time.Since(time.Unix(r.Time, 0)) >= recoveryPeriod {
		return false
	}
	lacking := memo.Value(&w.lookups, "lacking", func() bool {
		missing, _ := w.locator.CountMissing(w.state())
		return missing > 0 || w.locator.Err() != nil
	})
	return lacking && (r.Instances == w.locator.Fingerprint() || w.state().Err == nil && len(w.state().ByAddress) < r.Count)
}

func (w *wrapper) newRecovery() *ownership.Recovery {
	return memo.Value(&w.lookups, "recovery", func() *ownership.Recovery {
		_, declared := w.locator.CountMissing(w.state())
		return &ownership.Recovery{Time: time.Now().Unix(), Instances: w.locator.Fingerprint(), Count: declared}
	})
}

// unverified decides a create whose lookup was inconclusive.
func (c *createRequest) unverified(doubt error) outcome {
	if !c.recovering() {
		switch {
		case !errors.As(doubt, &discovery.ListingError{}) && !discovery.CredentialsFailed(doubt.Error()):
			return outcome{}
		case c.state().IsEmpty() && !discovery.IsDenied(doubt.Error()) && !c.isAllowed():
			// an outage or failed credentials hide all evidence
			return outcome{diagnostic: diagnostics.ExistenceUnknown(c.subject(""), doubt, c.createAnyway())}
		case c.facts.once(doubt.Error()):
			return outcome{diagnostic: diagnostics.LookupSkipped(c.subject(""), doubt)}
		}
		return outcome{}
	}
	if c.needsNewResource() {
		return outcome{}
	}
	if !errors.Is(doubt, discovery.ErrUnknownArgument) {
		return c.stop("it may exist already: " + doubt.Error())
	}
	if argument, source := c.lostSource(c.config.UnknownAttributes()); source != "" && !c.isAllowed() {
		return outcome{
			diagnostic: c.stopped(diagnostics.ValueLost(c.subject(""), c.lostState(), argument, source,
				diagnostics.ImportCommand(c.subject(""), ""), c.createAnyway())),
		}
	}
	return outcome{deferred: true, diagnostic: diagnostics.LookupDeferred(c.subject(""), c.config.UnknownAttributes())}
}

// isReplacement reports whether the state has the instance, so that the create replaces a resource.
func (c *createRequest) isReplacement() bool {
	return len(c.instances()) > 0 && !slices.ContainsFunc(c.addresses(),
		func(a markers.Address) bool { return !c.state().Has(a) })
}

// needsNewResource reports whether a required argument comes from a resource that this command creates. Then the
// instance cannot exist yet.
func (c *createRequest) needsNewResource() bool {
	unknowns := c.config.UnknownAttributes()
	for _, a := range c.upstream.Schemas.Block(c.typeName).GetAttributes() {
		if !a.Required {
			continue
		}
		for _, source := range c.locator.Sources(c.blockAddresses(), a.Name) {
			if c.facts.has(factCreated, source.Block) ||
				slices.Contains(unknowns, a.Name) && c.facts.has(factNew, source.Block) {
				return true
			}
		}
	}
	return false
}

// lostSource returns the first of the arguments that uses a generated value that is not in the state, and its block.
func (c *createRequest) lostSource(arguments []string) (argument, block string) {
	return c.findSource(arguments, func(s configuration.Source) bool {
		return addressing.IsGenerated(s) && c.locator.LacksInstance(c.state(), s)
	})
}

func (c *createRequest) findSource(arguments []string, match func(configuration.Source) bool) (argument, block string) {
	for _, name := range arguments {
		sources := c.locator.Sources(c.blockAddresses(), name)
		if at := slices.IndexFunc(sources, match); at >= 0 {
			return name, sources[at].Block
		}
	}
	return "", ""
}

// checkAdoption returns why a resource must not be adopted although it was identified.
func (c *createRequest) checkAdoption(m *discovery.Comparison) *diagnostics.Diagnostic {
	about := c.subject(m.Live.ID())
	argument, source := c.lostSource(tfvalue.Distinct(slices.Concat(m.Unknown, m.Assumed)))
	if source == "" { // an earlier attempt may have stored a new value
		argument, source = c.findSource(m.Changes, addressing.IsGenerated)
	}
	newArgument, newSource := c.findSource(m.Unknown, func(s configuration.Source) bool {
		taggable := c.upstream.Schemas.Taggable(s.Resource.Type)
		return taggable && !c.state().Blocks[s.Block] && c.facts.has(factNew, s.Block) && !c.facts.has(factAdopted, s.Block)
	})
	switch {
	case newSource != "" && c.taggable && !c.allowCreateCovers(newSource):
		reason := fmt.Sprintf("it exists, but its %s uses %s, which was not found and may have lost its tags",
			newArgument, newSource)
		return c.stopped(diagnostics.RecoveryStopped(about, c.lostState(), reason,
			[]string{diagnostics.ImportCommand(diagnostics.Subject{Address: newSource}, "")},
			diagnostics.AllowCreateAdvice(newSource)))
	case source != "" && (c.interrupted() == "" || c.interrupted() != m.Live.Binding() ||
		!slices.Contains(m.Changes, argument)):
		return c.stopped(diagnostics.ValueLost(about, c.lostState(), argument, source, c.importCommand(m.Live), ""))
	case len(m.Changes) > 0 && len(c.instances()) == 0:
		reason := differences(m) + ", and its block was not found, so its ignore_changes cannot be applied"
		return c.stopped(diagnostics.RecoveryStopped(about, c.lostState(), reason, []string{c.importCommand(m.Live)}, ""))
	}
	return nil
}

// isAllowed reports whether the user has declared the instance new, and remembers that for the apply.
func (c *createRequest) isAllowed() bool {
	c.allowed = c.allowed || covers(c.AllowCreate, c.typeName, c.addresses())
	return c.allowed
}

func (c *createRequest) allowCreateCovers(block string) bool {
	a, _ := markers.Parse(block) // the zero address is covered by nothing
	return c.AllowCreate.Covers(a.Type, a)
}

// stop refuses a create that might duplicate a resource, unless the user has declared it new.
func (c *createRequest) stop(reason string, commands ...string) outcome {
	if c.isAllowed() {
		return outcome{}
	}
	if len(commands) == 0 {
		commands = []string{diagnostics.ImportCommand(c.subject(""), "")}
	}
	return outcome{
		diagnostic: c.stopped(diagnostics.RecoveryStopped(c.subject(""), c.lostState(), reason, commands, c.createAnyway())),
	}
}

func (c *createRequest) stopAtReplacement(m *discovery.Comparison) outcome {
	if argument, source := c.findSource(m.Replaces, addressing.IsGenerated); source != "" && !c.isAllowed() {
		return outcome{
			diagnostic: c.stopped(diagnostics.ValueLost(c.subject(m.Live.ID()), c.lostState(), argument, source,
				c.importCommand(m.Live), c.createAnyway())),
		}
	}
	return c.stop(fmt.Sprintf("%s exists, but differs from the configuration in %s, which cannot change in place. "+
		"It is adopted if the configuration matches it; after an import, the plan shows a replacement",
		m.Live.ID(), strings.Join(m.Replaces, ", ")), c.importCommand(m.Live))
}

// stopped adds to the command's first stop all other instances that need attention: the CLI does not plan the
// dependents of a resource that failed.
func (c *createRequest) stopped(d *diagnostics.Diagnostic) *diagnostics.Diagnostic {
	if c.state().Err == nil && c.facts.once("stopped") {
		if all := c.locator.Unrecoverable(c.state(), c.Excluded, c.derivedRow); len(all) > 0 {
			d.Detail += "\n\n" + diagnostics.Listed("These instances are not in the state, and cannot be "+
				"recovered automatically if they exist:", all)
		}
	}
	return d
}

func (c *createRequest) importCommand(f *discovery.Resource) string {
	if f.CommandID() == "" {
		return diagnostics.ImportCommand(c.subject(""), "")
	}
	return diagnostics.ImportCommand(c.subject(""), c.resolver.RegionalID(c.typeName, f.CommandID(), c.region))
}

func (c *createRequest) importCommands(live []*discovery.Resource) []string {
	var out []string
	for _, f := range live {
		out = append(out, c.importCommand(f))
	}
	return out
}

// createAnyway returns the advice that declares the instance new.
func (c *createRequest) createAnyway() string {
	var targets []string
	for _, a := range c.addresses() {
		if !c.isLocated() || c.tagAddress(a).IsZero() {
			targets = append(targets, configuration.BlockOf(a))
		} else {
			targets = append(targets, a.String())
		}
	}
	return diagnostics.AllowCreateAdvice(cmp.Or(strings.Join(tfvalue.Distinct(targets), ","), c.typeName))
}

package mutations

const adoptFile = engineDir + "/adopt.go"

// ofAdoption break how an object is taken over.
var ofAdoption = []mutation{
	{
		breaks: "a new state takes over what the state of another place holds", section: 6, file: "internal/ownership/create.go",
		old: `case MayAdopt(c.Location, candidate.Binding):`,
		new: `case MayAdopt(c.Location, candidate.Binding), candidate.Binding != "":`,
		dir: engineDir, tests: []string{"TestNewStateTakesNothing", "TestTestTakesNothing"},
	},
	{
		breaks: "a test takes over what it has made itself for another module", section: 6, file: "internal/ownership/owner.go",
		old: `return l.Test && markers.BindingLocation(binding) == l.ID`,
		new: `return false`,
		dir: engineDir, tests: []string{"TestStatesOfOneTest"},
	},
	{
		breaks: "a block copied under an alias takes the object of the first", section: 6, file: engineDir + "/plan.go",
		old: `c.walk.declaration(c.want.address).Times > 1`,
		new: `c.walk.declaration(c.want.address).Times > 2`,
		dir: engineDir, tests: []string{"TestAddressUnderTwoAliases"},
	},
	{
		breaks: "what a test has taken over is destroyed at its end", section: 6, file: engineDir + "/delete.go",
		old: `case x.e.IsLent():
		return`,
		new: `case x.e.IsLent() && !x.walk.Place.Test:
		return`,
		dir: engineDir, tests: []string{"TestTestTakesNothing"},
	},
	{
		breaks: "an adoption keeps the binding of the entry before", section: 6, file: adoptFile,
		old: `bound, err := c.writeTags(`,
		new: `if old := markers.Observe(l.Tags, c.foldsCase()).Binding; old != "" {
			c.marker.Binding = old
		}
		bound, err := c.writeTags(`,
		dir: engineDir, tests: []string{"TestFenceKeepsAnAdoptedObjectAlive"},
	},
	{
		breaks: "a failed adoption leaves a state, which the next apply destroys as tainted", section: 7, file: adoptFile,
		old: `return Report(diagnostics.AdoptionFailed`,
		new: `c.record(ctx, d.adopt.live.Key, withoutUnknown(c.want.own))
		return Report(diagnostics.AdoptionFailed`,
		dir: engineDir, tests: []string{"TestAdoptionFailingAtEachStep"},
	},
	{
		breaks: "a failed adoption keeps its binding on the object", section: 7, file: adoptFile,
		old: `if err != nil {
		c.giveBack(ctx, before)
	}
	return done, err`,
		new: `return done, err`,
		dir: engineDir, tests: []string{"TestFailedAdoptionGivesTheBindingBack"},
	},
	{
		breaks: "tags are not read again before an adoption", section: 7, file: adoptFile,
		old: `if c.Tier != Marked {
		return found, nil
	}`,
		new: `if c.Tier != Marked || found != nil {
		return found, nil
	}`,
		dir: engineDir, tests: []string{"TestCandidateChangesBeforeItsAdoption"},
	},
	{
		breaks: "an adopted object is not brought to what is planned", section: 7, file: adoptFile,
		old: `c.dueOnAdoption(ctx, target, l.Model))`,
		new: `nil)`,
		dir: engineDir, tests: []string{"TestAdoptionSaysWhatAWSNeverShows", "TestAdoptionFailingAtEachStep"},
	},
	{
		breaks: "tags that others wrote are removed", section: 11, file: engineDir + "/tags.go",
		old: `for _, key := range sortedKeys(prior) {`,
		new: `for _, key := range sortedKeys(now) {`,
		dir: engineDir, tests: []string{"TestTagsComeAndGo"},
	},
}

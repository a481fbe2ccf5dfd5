package mutations

const (
	createFile = engineDir + "/create.go"
	decideFile = engineDir + "/decide.go"
	findFile   = engineDir + "/find.go"
	makeFile   = engineDir + "/make.go"
	ownFile    = engineDir + "/own.go"
	walkFile   = engineDir + "/walk.go"
)

// ofCreate break what a create looks for, decides and leaves behind.
var ofCreate = []mutation{
	{
		breaks: "one address is claimed twice in a walk", section: 7, file: createFile,
		old: `c.s.Region); taken {`,
		new: `c.s.Region); taken && false {`,
		dir: engineDir, tests: []string{"TestClaimsInCreate"},
	},
	{
		breaks: "access denied means that there is no object", section: 7, file: engineDir + "/live.go",
		old: `func isGone(err error) bool { return errors.Is(err, ErrNotFound) }`,
		new: `func isGone(err error) bool { return errors.Is(err, ErrNotFound) || awsclient.IsDenied(err) }`,
		dir: engineDir, tests: []string{"TestNothingIsCreatedWhereALookUpFails", "TestGuardTable"},
	},
	{
		breaks: "a page that fails ends the listing", section: 7, file: engineDir + "/index.go",
		old: `found, err := awsclient.All(ix.list(ctx))`,
		new: `found, err := awsclient.All(ix.list(ctx)); err = nil`,
		dir: engineDir, tests: []string{"TestNothingIsCreatedWhereALookUpFails"},
	},
	{
		breaks: "a listing that stopped at its page limit counts as complete", section: 7, file: engineDir + "/index.go",
		old: `ix.listed = err == nil`,
		new: `ix.listed = true`,
		dir: engineDir, tests: []string{"TestCrowdedAccount"},
	},
	{
		breaks: "an apply skips a lookup without the plan's decisions", section: 7, file: engineDir + "/shortcuts.go",
		old: ` && c.fromPlan(t, plannedNote+c.fullName()) != ""`,
		new: ``,
		dir: engineDir, tests: []string{"TestAdoptionsWithoutThePlansNotes"},
	},
	{
		breaks: "an object that another account shares with us is adopted", section: 7, file: findFile,
		old: `if foreign(l, a.s) || a.isApart(l) {
			continue
		}
		// What a state`,
		new: `// What a state`,
		dir: engineDir, tests: []string{"TestCreateTableOfMarkedTypes"},
	},
	{
		breaks: "a name that another account holds is adopted", section: 7, file: findFile,
		old: `case foreign(l, a.s):
		f.blocking, f.class = l, foreignClass(l)
		return nil
	case a.Tagged()`,
		new: `case a.Tagged()`,
		dir: engineDir, tests: []string{"TestCreateTableOfNamedTypes"},
	},
	{
		breaks: "a predecessor is adopted, as if what differs could change", section: 7, file: decideFile,
		old: `Differences: a.explain(ctx, l, a.immutableDifferences(ctx, a.want.config, own, l)),`,
		new: `Differences: a.explain(ctx, l, a.immutableDifferences(ctx, a.want.config, own, l))[:0],`,
		dir: engineDir, tests: []string{"TestCreateTableOfMarkedTypes", "TestDerivedNameThatIsHeld"},
	},
	{
		breaks: "an object that is being deleted is adopted", section: 7, file: findFile,
		old: `case Gone:
		return nil
	case Failed:`,
		new: `case Failed:`,
		dir: engineDir, tests: []string{"TestCreateTableOfMarkedTypes"},
	},
	{
		breaks: "an object of ours with a malformed address does not stop a create", section: 7, file: findFile,
		old: `f.blocking, f.class = malformed.blocking, malformed.class`,
		new: `_ = malformed`,
		dir: engineDir, tests: []string{"TestCreateTableOfMarkedTypes"},
	},
	{
		breaks: "an object that was released is taken back", section: 7, file: findFile,
		old: `return markers.IsKey(key, a.foldsCase()) }) {`,
		new: `return key != markers.ReleasedKey && markers.IsKey(key, a.foldsCase()) }) {`,
		dir: engineDir, tests: []string{"TestReleasedIsNotCutOff"},
	},
	{
		breaks: "a second candidate is passed over in silence", section: 7, file: "internal/ownership/create.go",
		old: `case len(matching) == 1:`,
		new: `case len(matching) > 0:`,
		dir: engineDir, tests: []string{"TestCreateTableOfMarkedTypes"},
	},
	{
		breaks: "an unmarked object under our name is adopted without being asked for", section: 7, file: decideFile,
		old: `markers.Unmarked, !flag(a.plan[attrAdoptUnmarked]):`,
		new: `markers.Unmarked:`,
		dir: engineDir, tests: []string{"TestCreateTableOfNamedTypes"},
	},
	{
		breaks: "adopt_unmarked takes another estate's object too", section: 7, file: decideFile,
		old: `case f.class.Kind != markers.Unmarked,`,
		new: `case f.class.Kind != markers.Unmarked && f.class.Kind != markers.OtherEstate,`,
		dir: engineDir, tests: []string{"TestCreateTableOfNamedTypes"},
	},
	{
		breaks: "a Composed object that says something else is overwritten", section: 7, file: decideFile,
		old: `a.want.named && a.want.mode == ownership.ExistingAdopt && len(m.Differences) == 0`,
		new: `(a.want.named || a.want.mode != "") && len(m.Differences) == 0`,
		dir: engineDir, tests: []string{"TestCreateTableOfComposedTypes"},
	},
	{
		breaks: "what a plan did not show is done at apply", section: 8, file: createFile,
		old: `d = c.checkPlanned(verdict)`,
		new: `d = nil`,
		dir: engineDir, tests: []string{"TestNamedCandidateIsGone"},
	},
	{
		breaks: "one denial after a slow create taints a healthy object", section: 7, file: ownFile, needs: "time",
		old: `var denied row`,
		new: `denied := row{time.Now()}`,
		dir: engineDir, tests: []string{"TestDenialAfterALongCreate"},
	},
	{
		breaks: "a new object is recorded only once everything has gone well", section: 7, file: ownFile,
		old: `c.record(ctx, key, withoutUnknown(c.want.own))
	var l *live`,
		new: `var l *live`,
		dir: engineDir, tests: []string{"TestFreshCreateFailingAtEachStep"},
	},
	{
		breaks: "what a create call answers is ours, whatever its marker says", section: 7, file: ownFile,
		old: `case foreign(l, c.s):
		return errTaken{foreignClass(l).Why}
	case o.Status`,
		new: `case true:
		return nil
	case o.Status`,
		dir: engineDir, tests: []string{"TestNamedCreateRaces"},
	},
	{
		breaks: "an object that exists already is taken for the one of this call", section: 7, file: makeFile,
		old: `markers.Observe(m.live.Tags, c.foldsCase()).Binding == c.marker.Binding ||`,
		new: `m.live != nil ||`,
		dir: engineDir, tests: []string{"TestNamedCreateRaces"},
	},
	{
		breaks: "a create call whose answer was lost is sent again", section: 7, file: makeFile,
		old: `if !c.repeatable() {
		ctx = cloud.Unrepeated(ctx)
	}`,
		new: ``,
		dir: engineDir, tests: []string{"TestCreatesThatMayBeRepeated"},
	},
	{
		breaks: "the client token is derived from the binding, which is new in each run", section: 7, file: makeFile,
		old: `try := ""`,
		new: `try := c.marker.Binding`,
		dir: engineDir, tests: []string{"TestTokenOfAWholeObject"},
	},
	{
		breaks: "generated names are random", section: 7, file: engineDir + "/names.go", needs: "crypto/rand",
		old: `seed, fmt.Sprint(n)}`,
		new: `seed, fmt.Sprint(n), rand.Text()}`,
		dir: engineDir, tests: []string{"TestGeneratedNames"},
	},
	{
		breaks: "a slot is the member's rank at its create", section: 10, file: engineDir + "/names.go",
		old: `slot, err := markers.AssignSlot(a.Index.Number, members)`,
		new: `slot, err := uint32(len(members)), error(nil)`,
		dir: engineDir, tests: []string{"TestSlotsInEveryOrder"},
	},
	{
		breaks: "a member of a count is found by its slot instead of its address", section: 10, file: findFile,
		old: `var malformed finding`,
		new: `var malformed finding
	slot := term{bySlot, a.walk.estates()[0], blockName(a.want.address), a.want.address.Index.Number}
	for _, l := range a.walk.index(a.kind, a.s).known(slot) {
		if err := a.file(ctx, l, f); err != nil {
			return err
		}
	}`,
		dir: engineDir, tests: []string{"TestSlotsOutOfOrder"},
	},
}

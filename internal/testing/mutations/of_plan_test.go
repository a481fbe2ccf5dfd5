package mutations

const (
	planFile       = engineDir + "/plan.go"
	planUpdateFile = engineDir + "/plan_update.go"
)

// ofPlan break what a plan shows and refuses.
var ofPlan = []mutation{
	{
		breaks: "a bucket is replaced where force_destroy changes", section: 8, file: "internal/provider/service/s3/bucket.go",
		old: `Updates:  []engine.Update[bucket]{{Attrs: []string{"force_destroy"}}},`,
		new: ``,
		dir: "internal/provider", tests: []string{"TestTypesCheck"},
	},
	{
		breaks: "the id of an object that will be adopted is planned unknown, and its children are replaced", section: 8, file: planFile,
		old: `c.plan[attrID] = str(c.idOf(l.Key))`,
		new: `c.plan[attrID] = unknown(c.plan[attrID])`,
		dir: engineDir, tests: []string{"TestCandidateChangesBeforeItsAdoption"},
	},
	{
		breaks: "a plan whose create adopts what another instance gives up goes through", section: 8, file: planFile,
		old: `case c.Tagged() && given:`,
		new: `case c.Tagged() && given && false:`,
		dir: engineDir, tests: []string{"TestRenameWithoutMoved"},
	},
	{
		breaks: "one address on two instances is planned", section: 8, file: engineDir + "/schema.go",
		old: `case !r.walk.declared.first(a.Escaped(), true):`,
		new: `case !r.walk.declared.first(a.Escaped(), true) && false:`,
		dir: engineDir, tests: []string{"TestDuplicateAddresses"},
	},
	{
		breaks: "two entries keep one object without tags", section: 9, file: planUpdateFile,
		old: `taken || given {`,
		new: `(taken || given) && false {`,
		dir: engineDir, tests: []string{"TestOneKeyInTwoEntries"},
	},
	{
		breaks: "a plan shows an update that the apply will refuse", section: 8, file: planUpdateFile,
		old: `case changed && !replaced && check.OnUpdate() == markers.Reject:`,
		new: `case changed && !replaced && check.OnUpdate() == markers.Reject && false:`,
		dir: engineDir, tests: []string{"TestGuardTable"},
	},
	{
		breaks: "a changed default region replaces an estate", section: 5, file: planUpdateFile,
		old: `case session != nil && text(was) != session.Region:`,
		new: `case session != nil && text(was) != session.Region:
		u.plan[attrRegion] = str(session.Region)
		u.replace = append(u.replace, attrRegion)
		return nil`,
		dir: engineDir, tests: []string{"TestRegions"},
	},
	{
		breaks: "a rename that was cut off leaves the old address expected for good", section: 9, file: planUpdateFile,
		old: `writtenBinding(u.prior[attrBinding]) == "" || expectsOther(u.e, u.address)`,
		new: `writtenBinding(u.prior[attrBinding]) == ""`,
		dir: engineDir, tests: []string{"TestRenameCutOff"},
	},
	{
		breaks: "a changed resource is duplicated from an empty state", section: 8, file: "internal/provider/engine/plan.go",
		old: `len(managed) == 0`,
		new: `false`,
		dir: "internal/provider/engine", tests: []string{"TestChangedResourceIsNotDuplicatedFromAnEmptyState"},
	},
}

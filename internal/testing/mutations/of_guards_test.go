package mutations

const (
	guardFile  = engineDir + "/guard.go"
	updateFile = engineDir + "/update.go"
	deleteFile = engineDir + "/delete.go"
	readFile   = engineDir + "/read.go"
)

// ofGuards break what is believed, and what is asked before a change or a deletion.
var ofGuards = []mutation{
	{
		breaks: "the guard believes the attributes, which a refresh has rewritten, instead of private state", section: 5, file: guardFile,
		old: `if e != nil {
		return e.Expectation`,
		new: `if e != nil && false {
		return e.Expectation`,
		dir: engineDir, tests: []string{"TestRefreshDoesNotLaunderASwap"},
	},
	{
		breaks: "a refresh takes the binding from the object", section: 5, file: readFile,
		old: `next[attrSlot] = rawSlot(o.Slot)
	if o.Status`,
		new: `next[attrSlot] = rawSlot(o.Slot)
	next[attrBinding] = str(o.Binding)
	if o.Status`,
		dir: engineDir, tests: []string{"TestRefreshBeforeADeleteWithoutPrivateState", "TestGuardTable"},
	},
	{
		breaks: "an estate is worked on with another account's credentials", section: 5, file: engineDir + "/resource.go",
		old: `r.account() != "" && h.e.Account != r.account() {`,
		new: `r.account() != "" && h.e.Account != r.account() && false {`,
		dir: engineDir, tests: []string{"TestWrongAccount"},
	},
	{
		breaks: "an update goes ahead whatever the verdict", section: 9, file: updateFile,
		old: `if check.OnUpdate() == markers.Refuse {`,
		new: `if check.OnUpdate() == markers.Refuse && false {`,
		dir: engineDir, tests: []string{"TestGuardTable"},
	},
	{
		breaks: "the guard asks the listing instead of AWS", section: 9, file: guardFile,
		old: `l, err := h.get(ctx, h.s, h.key)`,
		new: `l, err := h.walk.index(h.kind, h.s).read(ctx, h.key)`,
		dir: engineDir, tests: []string{"TestGuardsReadPastTheIndex"},
	},
	{
		breaks: "a deletion that AWS refused for a while is repeated without a guard", section: 9, file: deleteFile,
		old: `if again {`,
		new: `if again && false {`,
		dir: engineDir, tests: []string{"TestEachTryOfADeleteIsGuarded", "TestGuardTable"},
	},
	{
		breaks: "a name that somebody else has made anew is deleted", section: 9, file: guardFile,
		old: `l.Created.Unix() != e.Created`,
		new: `l.Created.Unix() < e.Created`,
		dir: engineDir, tests: []string{"TestNamedObjectMadeAgainByAnother"},
	},
	{
		breaks: "objects without tags are changed below another estate's parent", section: 9, file: guardFile,
		old: `if r.Parents == nil || key == nil {`,
		new: `if r.Parents == nil || key == nil || key != nil {`,
		dir: engineDir, tests: []string{"TestParentsGuard"},
	},
	{
		breaks: "the second half of a replacement deletes the object that the first has just made", section: 9, file: deleteFile,
		old: `if x.walk.written.has(x.id) {`,
		new: `if x.walk.written.has(x.id) && false {`,
		dir: engineDir, tests: []string{"TestComposedDeleteIsSkippedAfterItsOwnCreate"},
	},
	{
		breaks: "an update that fails leaves state and object with different bindings", section: 9, file: updateFile,
		old: `c.save(ctx, c.ownPart(c.prior))
	}
	if len(due)`,
		new: `}
	if len(due)`,
		dir: engineDir, tests: []string{"TestUpdateFailingAtEachStep"},
	},
	{
		breaks: "release destroys the object", section: 9, file: deleteFile,
		old: `case mode == ownership.DestroyRelease:`,
		new: `case mode == ownership.DestroyRelease && false:`,
		dir: engineDir, tests: []string{"TestOnDestroy"},
	},
	{
		breaks: "the objects of a renamed estate are another's", section: 9, file: walkFile,
		old: `return append([]string{w.Estate.ValueString()}, w.PreviousEstates...)`,
		new: `return []string{w.Estate.ValueString()}`,
		dir: engineDir, tests: []string{"TestEstateRename"},
	},
}

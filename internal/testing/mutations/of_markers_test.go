package mutations

var ofMarkers = []mutation{
	{
		breaks: "no fence: bindings are not compared", file: "internal/markers/evaluate.go",
		old: `same := found != "" && found == e.Binding`,
		new: `same := found != ""`,
		dir: "internal/provider/engine", tests: []string{"TestOutdatedBindingDestroysNothing", "TestGuardTable"},
	},
	{
		breaks: "the old instance of an adopted resource destroys it", file: "internal/markers/evaluate.go",
		old: `Rebound: {read: Warn, update: Reject, remove: Forget`,
		new: `Rebound: {read: Warn, update: Reject, remove: Proceed`,
		dir: "internal/markers", tests: []string{"TestVerdicts"},
	},
	{
		breaks: "the old instance of an adopted resource goes on changing it", file: "internal/markers/evaluate.go",
		old: `Rebound: {read: Warn, update: Reject`,
		new: `Rebound: {read: Warn, update: Proceed`,
		dir: "internal/markers", tests: []string{"TestVerdicts"},
	},
	{
		breaks: "an instance that was imported and never applied destroys what another instance has bound", file: "internal/markers/evaluate.go",
		old: `OursUnexpected: {read: ShowUnconfirmed, update: ProceedAndRebind, remove: Forget`,
		new: `OursUnexpected: {read: ShowUnconfirmed, update: ProceedAndRebind, remove: Proceed`,
		dir: "internal/markers", tests: []string{"TestVerdicts"},
	},
	{
		breaks: "a resource whose tags are gone, and that was bound once, is deleted", file: "internal/markers/evaluate.go",
		old: "TagsRemoved: {read: ShowDrift, update: ProceedAndRetag, remove: Reject, imported: Fail},\n\t// Imported",
		new: "TagsRemoved: {read: ShowDrift, update: ProceedAndRetag, remove: Proceed, imported: Fail},\n\t// Imported",
		dir: "internal/provider/engine", tests: []string{"TestGuardTable"},
	},
	{
		breaks: "a resource with damaged tags is deleted", file: "internal/markers/evaluate.go",
		old: `TagsRemovedBound: {read: ShowDrift, update: ProceedAndRetag, remove: Reject`,
		new: `TagsRemovedBound: {read: ShowDrift, update: ProceedAndRetag, remove: Proceed`,
		dir: "internal/markers", tests: []string{"TestVerdicts"},
	},
	{
		breaks: "another instance's resource is changed", file: "internal/markers/evaluate.go",
		old: `OtherInstance: {read: ShowDrift, update: Reject`,
		new: `OtherInstance: {read: ShowDrift, update: ProceedAndRetag`,
		dir: "internal/markers", tests: []string{"TestVerdicts"},
	},
	{
		breaks: "another estate's resource is changed", file: "internal/markers/evaluate.go",
		old: `OfOtherEstate: {read: ShowDrift, update: Reject`,
		new: `OfOtherEstate: {read: ShowDrift, update: ProceedAndRetag`,
		dir: "internal/markers", tests: []string{"TestVerdicts"},
	},
	{
		breaks: "another estate's resource is imported", file: "internal/markers/evaluate.go",
		old: `OfOtherEstate: {read: ShowDrift, update: Reject, remove: Reject, imported: Fail`,
		new: `OfOtherEstate: {read: ShowDrift, update: Reject, remove: Reject, imported: Allow`,
		dir: "internal/markers", tests: []string{"TestVerdicts"},
	},
	{
		breaks: "a verdict that is in no table allows", file: "internal/markers/evaluate.go",
		old: `func (v Verdict) OnDelete() Action { return actionsByVerdict[v].remove }`,
		new: "func (v Verdict) OnDelete() Action {\n\tif r, ok := actionsByVerdict[v]; ok {\n\t\treturn r.remove\n\t}\n\treturn Proceed\n}",
		dir: "internal/markers", tests: []string{"TestVerdicts"},
	},
	{
		breaks: "a binding that was never written counts as seen on the resource", file: "internal/markers/evaluate.go",
		old: `e.Unwritten && found == ""`,
		new: `e.Unwritten`,
		dir: "internal/markers", tests: []string{"TestVerdicts"},
	},
	{
		breaks: "every estate is ours", file: "internal/markers/classify.go",
		old: `case !slices.Contains(q.Estates, o.Estate):`,
		new: `case !slices.Contains(q.Estates, o.Estate) && false:`,
		dir: "internal/markers", tests: []string{"TestClassify", "TestVerdicts"},
	},
	{
		breaks: "addresses are looked for inside the tag instead of compared", file: "internal/markers/match.go",
		old: `return spellings(addressText)[value]`,
		new: `
	for spelling, match := range spellings(addressText) {
		if strings.Contains(value, spelling) {
			return match
		}
	}
	return NoMatch`,
		dir: "internal/markers", needs: "strings", tests: []string{"TestMatchesWhole"},
	},
	{
		breaks: "an older escaping is taken for ours where it is the current one of another address", file: "internal/markers/match.go",
		old: `if !Canonical(value) {`,
		new: `if !Canonical(value) || true {`,
		dir: "internal/markers", tests: []string{"TestMatchVectors"},
	},
	{
		breaks: "a malformed address makes a resource unowned", file: "internal/markers/classify.go",
		old: `case o.Status == StatusMalformed:
		c.Kind, c.Why = Malformed, o.Problem`,
		new: `case o.Status == StatusMalformed:
		c.Kind, c.Why = Untagged, o.Problem`,
		dir: "internal/markers", tests: []string{"TestClassify", "TestVerdicts"},
	},
	{
		breaks: "the left-over end of a longer address is read as part of a shorter one", file: "internal/markers/observe.go",
		old: `i < last && n != MaxValue`,
		new: `i < last && n > MaxValue`,
		dir: "internal/markers", tests: []string{"TestMalformedVectors"},
	},
	{
		breaks: "parts of a longer address stay on the resource", file: "internal/markers/marker.go",
		old: `remove = append(remove, key)`,
		new: `_ = key`,
		dir: "internal/markers", tests: []string{"TestMarkerDiff"},
	},
	{
		breaks: "bindings made at one time are equal", file: "internal/markers/binding.go",
		old: `rand.Reader).String()`,
		new: `nil).String() + rand.Text()[:0]`,
		dir: "internal/markers", tests: []string{"TestBinding"},
	},
	{
		breaks: "two members of a count have one slot", file: "internal/markers/slots.go",
		old: `if slot == index || m.Index < index`,
		new: `if m.Index < index`,
		dir: "internal/markers", tests: []string{"TestAssignSlot"},
	},
}

package engine

import (
	"maps"
)

// guardCase is one state of the ownership tags, with the expected result of each operation.
type guardCase struct {
	name string
	// imported is set if the state comes from an import, and so has no binding.
	imported bool
	// disturb changes the resource for this case. nil leaves it alone.
	disturb func(w *world, id string)
	// For a read: the words of a warning or error, and the ownership that the state then shows.
	readErr, readWarn       []string
	readEstate, readAddress string
	removed                 bool
	// planErr and updateErr are the words of the errors in plan and apply. Without them, the update succeeds.
	planErr, updateErr []string
	// fresh is set if the update writes a new binding.
	fresh bool
	// deleteErr rejects the delete, and deleteWarn only removes the instance from the state. With neither, it is
	// deleted.
	deleteErr, deleteWarn []string
	importErr             []string
	// noImport and noDelete mark cases that cannot occur in that operation.
	noImport, noDelete bool
}

func toTags(change func(tags map[string]string) map[string]string) func(*world, string) {
	return func(w *world, id string) {
		w.edit("widget", id, func(th *thing) { th.tags = change(maps.Clone(th.tags)) })
	}
}

func guardCases() []guardCase {
	tags := func(t map[string]string) func(map[string]string) map[string]string {
		return func(map[string]string) map[string]string { return t }
	}
	set := func(key, value string) func(map[string]string) map[string]string {
		return func(t map[string]string) map[string]string { return tagsWith(t, key, value) }
	}
	const c = "estate_widget.c"
	return []guardCase{
		{
			name: "gone", disturb: func(w *world, id string) { w.erase("widget", id) }, removed: true,
			updateErr: []string{"Resource no longer exists", "no longer exists", "tofu apply"}, importErr: []string{"Resource not found", "ADDRESS"},
		},
		{
			name: "on its way out", disturb: func(w *world, id string) { w.edit("widget", id, func(th *thing) { th.state = Gone }) }, removed: true,
			updateErr: []string{"Resource no longer exists"}, importErr: []string{"Resource is being deleted"}, noDelete: true,
		},
		{name: "ours and our binding", readEstate: testEstate, readAddress: atA},
		{
			name: "ours without binding", disturb: toTags(set("tofu-binding", "")), readEstate: testEstate, readAddress: atA,
			readWarn: []string{"Binding missing", atA},
		},
		{
			name: "ours and another binding", disturb: toTags(set("tofu-binding", otherBinding)), readEstate: testEstate, readAddress: atA,
			readWarn: []string{"Resource managed by another state", otherBinding, "tofu state rm '" + atA + "'"},
			planErr:  []string{"Resource managed by another state", "was not changed"}, updateErr: []string{"Resource managed by another state", otherBinding, "tofu state rm"},
			deleteWarn: []string{"NOT destroyed", otherBinding},
		},
		{
			name: "ours and bound, imported", imported: true, readEstate: testEstate, readAddress: atA, fresh: true,
			deleteErr: []string{"Import not applied", "was not deleted", "tofu state rm ADDRESS"},
		},
		{
			name: "a third address with our binding", disturb: toTags(set("tofu-address", c)), readEstate: testEstate, readAddress: c,
			deleteErr: []string{"Resource tagged with another address", c, "apply to rewrite the tags"}, noImport: true,
		},
		{
			name: "another address and binding", disturb: toTags(tags(marked(c, otherBinding))), readEstate: testEstate, readAddress: c,
			planErr: []string{"Resource tagged with another address", c, atA}, updateErr: []string{"Resource tagged with another address", c, atA, "tofu state rm"},
			deleteErr: []string{"Resource tagged with another address", c, "was not deleted"},
		},
		{
			name: "another address, imported", imported: true, disturb: toTags(tags(marked(c, otherBinding))), readEstate: testEstate, readAddress: c,
			planErr: []string{"Resource tagged with another address", c}, deleteErr: []string{"Import not applied", "was not deleted"},
		},
		{
			name: "an address that ours is the beginning of", disturb: toTags(tags(marked(atA+"b", ""))), readEstate: testEstate, readAddress: atA + "b",
			planErr: []string{"Resource tagged with another address"}, updateErr: []string{"Resource tagged with another address"},
			deleteErr: []string{"Resource tagged with another address"},
		},
		{
			name: "another estate's with our binding", disturb: toTags(set("tofu-estate", "dev")), readEstate: "dev", readAddress: atA,
			planErr:   []string{"Resource owned by another estate", `"dev"`, "tofu state rm '" + atA + "'", "previous_estates"},
			updateErr: []string{"Resource owned by another estate", `"dev"`}, deleteErr: []string{"Resource owned by another estate", `"dev"`, "was not deleted"},
			importErr: []string{"Resource owned by another estate", `"dev"`, "previous_estates"},
		},
		{
			name: "an estate that ours is the beginning of", disturb: toTags(set("tofu-estate", testEstate+"-2")), readEstate: testEstate + "-2", readAddress: atA,
			planErr: []string{"Resource owned by another estate"}, updateErr: []string{"Resource owned by another estate"},
			deleteErr: []string{"Resource owned by another estate"}, importErr: []string{"Resource owned by another estate"},
		},
		{
			name: "the estate tag is gone, our binding stands", disturb: toTags(set("tofu-estate", "")),
			deleteErr: []string{"Ownership tags missing", "apply to rewrite the tags", "tofu state rm"}, noImport: true,
		},
		{
			name: "malformed with our binding", disturb: toTags(set("tofu-address", "nonsense")), readEstate: testEstate, readAddress: "nonsense",
			deleteErr: []string{"Ownership tags missing", "was not deleted"}, importErr: []string{"Malformed ownership tags", "nonsense"},
		},
		{
			name: "malformed with another binding", disturb: toTags(tags(marked("nonsense", otherBinding))), readEstate: testEstate, readAddress: "nonsense",
			planErr: []string{"Malformed ownership tags", "was not changed"}, updateErr: []string{"Malformed ownership tags", "nonsense"},
			deleteErr: []string{"Malformed ownership tags", "was not deleted"}, importErr: []string{"Malformed ownership tags"},
		},
		{
			name: "another type's address", disturb: toTags(tags(marked("estate_lot.a", otherBinding))), readEstate: testEstate, readAddress: "estate_lot.a",
			planErr: []string{"Malformed ownership tags", "estate_lot"}, updateErr: []string{"Malformed ownership tags"},
			deleteErr: []string{"Malformed ownership tags"}, importErr: []string{"Malformed ownership tags"},
		},
		{
			name: "stripped or released", disturb: toTags(tags(map[string]string{"Name": "x"})),
			deleteErr: []string{"Ownership tags missing", "may have been released", "tofu state rm"}, noImport: true,
		},
		{
			name: "unmarked, imported", imported: true, disturb: toTags(tags(map[string]string{"Name": "x"})), fresh: true,
		},
		{
			name: "another account's", disturb: func(w *world, id string) { w.edit("widget", id, func(th *thing) { th.owner = foreignAccountID }) },
			readErr: []string{"Resource owned by another account", foreignAccountID}, updateErr: []string{"Resource owned by another account", foreignAccountID},
			deleteErr: []string{"Resource owned by another account", foreignAccountID}, importErr: []string{"Resource owned by another account", foreignAccountID},
		},
		{
			name: "unreadable", disturb: func(w *world, _ string) { w.deny("widget.Get"); w.deny("widget.List") },
			readErr: []string{"AWS call failed", "AccessDenied", "the state is unchanged"}, updateErr: []string{"AWS call failed", "AccessDenied", "nothing was done"},
			deleteErr: []string{"AWS call failed", "AccessDenied", "nothing was done"}, importErr: []string{"AWS call failed", "AccessDenied"},
		},
	}
}

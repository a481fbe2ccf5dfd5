package mutations

// ofAliases break the rules by which one resource counts once, and two count twice.
var ofAliases = []mutation{
	{
		breaks: "aliases: a cluster's resource ID counts as a second cluster", section: 3, file: "internal/inventory/listing.go",
		old: `l.foldAliases(ctx, s, scope.Known)`,
		new: ``,
		dir: "internal/inventory", tests: []string{"TestOneResourceCountsOnce", "TestRecordedListings"},
	},
	{
		breaks: "aliases: a restored cluster counts as its original", section: 3, file: "internal/aws/tagrules/aliases.go",
		old: `paired[named[n]] = true`,
		new: ``,
		dir: "internal/inventory", tests: []string{"TestOneResourceCountsOnce"},
	},
	{
		breaks: "aliases: a copy in another region counts as a replica", section: 3, file: discoveryDir + "/aliases.go",
		old: `(m.deleted || m.set == o.set) && `,
		new: ``,
		dir: "internal/inventory", tests: []string{"TestOneResourceCountsOnce"},
	},
}

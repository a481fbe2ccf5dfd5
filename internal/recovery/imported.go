package recovery

import (
	"context"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// This file puts what the import blocks of the configuration name into the rebuilt state. Users delete those blocks once the
// state is pushed, and the next apply would then create such an instance again. It also advises on the types without an import.

// importedValue returns what the last plan has imported for an instance of another provider, or nil.
func (i *instance) importedValue() tfvalue.Object {
	switch {
	case !i.Imported:
		return nil
	case i.Before != nil:
		return tfvalue.AsObject(i.Before)
	}
	return tfvalue.AsObject(i.After)
}

// importedRandomValue returns the value that an import block gives a random_* instance, as a generator has it, or "".
func (i *instance) importedRandomValue() string {
	imported := i.importedValue()
	switch i.Address.Type {
	case "random_id":
		value, err := base64.RawURLEncoding.DecodeString(imported.GetString("id"))
		if err != nil {
			return ""
		}
		return string(value)
	case randomInteger:
		return imported.GetString("id")
	}
	return imported.GetString("result")
}

// takeImported gives an entry to the instances that only an import block has a value for. That waits until the run has settled,
// because the ID in a block may depend on a placeholder.
func (r *run) takeImported(ctx context.Context) error {
	if r.isForImportBlocks() {
		return nil
	}
	var inAWS []*instance
	for _, i := range r.planned {
		switch v := i.random; {
		case v != nil && v.declared != "" && i.entry != nil:
			r.warnAboutImportBlock(v)
		case i.kept, i.problem == nil, !i.isLeftToImportBlock():
		case i.request == nil:
			i.takeImportedValue()
		case r.Matching == nil && i.request.prior != nil && slices.Contains(solvedByImport, i.problem.cause):
			inAWS = append(inAWS, i)
		}
	}
	return r.each(ctx, "Reading imported resources", inAWS, takeImportedResource)
}

// solvedByImport are the causes that say nothing about who owns a resource.
var solvedByImport = []Cause{"", NotFound, NoIdentity, Ambiguous, Dependency, Unreadable}

// takeImportedResource leaves a resource with ownership tags to its import block, because the providers check and rewrite those
// tags when they import it.
func takeImportedResource(ctx context.Context, i *instance) error {
	f, err := i.searcher().declared(ctx, i)
	if err != nil || f.Tags[markers.EstateKey]+f.Tags[markers.AddressKeys[0]] != "" {
		return err
	}
	f.method, i.found = ByImport, f
	return restoreEntry(ctx, i)
}

func (i *instance) takeImportedValue() {
	arguments, known := i.knownArguments(randomAttributes...)
	if i.recreate(i.importedValue(), nil, ByImport); randomTypes[i.Address.Type] != nil && !known {
		i.problem = regenerated(arguments.UnknownAttributes())
	}
	if len(i.Private) > 0 && !i.Replace {
		i.entry.Set("private", i.Private)
	}
}

// warnAboutImportBlock reports a random value whose import block the resources contradict.
func (r *run) warnAboutImportBlock(v *randomValue) {
	const summary = "Import block has another value"
	var remaining []string // another value in the same argument may have been the wrong one
	for _, u := range r.usesOfValue(v) {
		if slices.Contains(v.conflicts, u.String()) && u.instance.differsIn(u.argument) {
			remaining = append(remaining, u.String())
		}
	}
	switch {
	case v.isDeclared() && len(remaining) > 0:
		r.warnAs(summary, "The state has the value that an import block gives %s, but these arguments have another in AWS: %s. Check "+
			"the block's ID before you apply.", v.owner.name, list(remaining))
	case !v.isDeclared():
		r.warnAs(summary, "An import block gives %s another value than AWS shows in %s. The state has the value from AWS, and a plan "+
			"with that state ignores the block. Delete the block.", v.owner.name, list(v.conflicts))
	}
}

// whyNoImport returns the start of a sentence that says why no import block can name an instance's resource.
func whyNoImport(i *instance) string {
	switch {
	case i.Address.Type == "aws_default_vpc":
		return "Importing its type crashes hashicorp/aws 6"
	case awstypes.Of(i.Address.Type).LacksImport():
		return "Its type cannot be imported"
	}
	return "No import ID is known for its type"
}

// adviseWithoutImport replaces the advice to import a resource, if the instance's type rejects every import.
func (r *run) adviseWithoutImport(i *instance, p *problem) {
	at := slices.IndexFunc(p.choices, isAdviceToImport)
	row := awstypes.Of(i.Address.Type)
	if at < 0 || !row.RejectsImport || p.cause == OtherOwner {
		return
	}
	advice := fmt.Sprintf("If its resource exists, give that resource a Name tag that no other %s has, set the same tags in the "+
		"configuration, and run import with -state-out. Check the proposal, and then add -accept-proposals.", i.Address.Type)
	if len(row.Unique) > 0 {
		advice = "If its resource exists, configure the " + enumerate(row.Unique[0]) + " of that resource, and run import with -state-out."
	}
	p.reason += " Its type cannot be imported, so no import block can name its resource."
	p.choices = slices.Insert(slices.DeleteFunc(slices.Clone(p.choices), isAdviceToImport), at, advice)
	if r.Matching != nil && p.cause != Dependency { // the summary of import prints no choices for an open instance
		p.reason += " " + advice
	}
}

func isAdviceToImport(choice string) bool {
	return choice == answerChoice || strings.Contains(choice, commandMark+"import ")
}

package setup

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/providerconfig"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/retag"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/hcledit"
)

// This file has the mode without the wrapper, in which hashicorp/aws ignores the ownership tags and mark keeps them current.

const ignoreTags = `ignore_tags { key_prefixes = ["tofu-"] }`

// checkTagsOnly stops in a directory that uses the wrapper, which must see the tags.
func (s *run) checkTagsOnly() error {
	switch {
	case s.Undo:
	case s.settings.ConfiguresWrapper() || s.installation.Wrapped:
		return diagnostics.Error("Wrapper is installed", "This directory uses the wrapper, which keeps the ownership tags current "+
			"itself. Nothing was changed.", diagnostics.Advice("To go on without it, run", s.commands().Setup("-undo -write"),
			s.command("-estate "+cmp.Or(s.Estate, "NAME")+" -write")))
	case s.Estate == "":
		return errNoEstate
	}
	return nil
}

// editIgnoredTags makes a provider block ignore the ownership tags with -tags-only, and see them otherwise. It returns the start
// of a sentence that describes the change, or "" if there is none.
func (s *run) editIgnoredTags(file *hcledit.File, name string, block hcledit.Block) (string, error) {
	wanted, list := s.TagsOnly && !s.Undo, hcledit.NestedList{Block: providerconfig.IgnoreBlock, Argument: providerconfig.IgnoreArgument}
	ignores := slices.ContainsFunc(s.settings.Blocks, func(b providerconfig.Block) bool {
		return b.Module == "" && b.Name == name && b.IgnoresOwnership
	})
	merged := s.settings.Tree.Root.Configurations[name]
	switch {
	case ignores == wanted, merged != nil && fileOfIgnoredTags(merged) != file.Name:
		return "", nil
	case wanted && block.AddElement(list, providerconfig.IgnoredPrefix):
		return "Add " + ignoreTags + " to", nil
	case wanted:
		return "", fmt.Errorf(`setup cannot edit ignore_tags of provider %s in %s; add "tofu-" to its key_prefixes, and run setup again`,
			name, file.Name)
	case block.RemoveElement(list, providerconfig.IgnoredPrefix):
		return `Remove "tofu-" from ignore_tags of`, nil
	case s.Undo:
		s.UI.Print(`Setup cannot remove "tofu-" from ignore_tags of provider %s in %s. It does no harm there.`, name, file.Name)
		return "", nil
	}
	return "", fmt.Errorf(`ignore_tags would hide the ownership tags from the wrapper, in provider %s in %s; remove "tofu-" from it, `+
		"and run setup again before the next apply", name, file.Name)
}

// fileOfIgnoredTags returns the file whose ignore_tags applies, which may be an override file, or else that of the block.
func fileOfIgnoredTags(block *configuration.Resource) string {
	if a := block.Args[providerconfig.IgnoreBlock]; a != nil {
		return a.Range.Filename
	}
	for _, nested := range block.Blocks {
		if nested.Type == providerconfig.IgnoreBlock || slices.Contains(nested.Labels, providerconfig.IgnoreBlock) {
			return nested.TypeRange.Filename
		}
	}
	return block.Range.Filename
}

// keepsTags reports whether the resource's provider block will leave ownership tags in place. Setup edits only the root module.
func (s *run) keepsTags(r inventory.StateResource) bool {
	return !s.TagsOnly || s.Undo || !strings.HasPrefix(r.Provider.Block, "module.") ||
		len(s.settings.RemovingBlocks([]inventory.StateResource{r})) == 0
}

// detectEstate gives the resources the estate that their tags name, for the undo of a configuration that names none.
func (s *run) detectEstate(ctx context.Context) error {
	if !s.Undo || s.Estate != "" || s.severalEstates || !s.settings.IgnoresOwnership() || s.emptyState {
		return nil
	}
	err := s.connect(ctx)
	all := slices.DeleteFunc(slices.Clone(s.state), inventory.StateResource.IsNative)
	if err == nil {
		s.Estate, err = retag.Detect(ctx, s.session, all)
	}
	if err != nil {
		return fmt.Errorf("cannot read the estate's name from the tags; set it with -estate: %w", err)
	}
	for i, r := range s.state {
		if !r.IsNative() {
			s.state[i].Provider.Estate = cmp.Or(r.Provider.Estate, s.Estate)
		}
	}
	return nil
}

// printPipelineStep says how the tags stay current.
func (s *run) printPipelineStep() {
	step := s.commands().Mark("-estate " + s.Estate + " -write")
	if !s.commands().InUnit() { // with the paths as they were typed, because a pipeline has its own checkout
		step = advice.Program + " mark -estate " + s.Estate + " -write"
		for _, o := range s.CommandLine.Options {
			if o.Name == "var-file" {
				step += " -var-file=" + advice.Quote(o.Value)
			}
		}
		step = strings.TrimSuffix(step+" "+advice.Quote(s.dir), " .")
	}
	s.UI.Print("\nCommit any changed files before the next apply, which would otherwise remove the tags. Without the\n"+
		"wrapper, an apply tags no new resources. Run this after each one, also if it has failed:\n\n  %s", step)
}

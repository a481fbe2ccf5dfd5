package setup

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/atomicfile"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration/hcledit"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/terragrunt"
)

const (
	// awsPrefix starts the resource types of hashicorp/aws.
	awsPrefix = "aws_"
	// providerFile is created if the root module has no default provider block.
	providerFile = "estate_provider.tf"
	// setupComment appears in the CLI's "Unsupported argument" error, which quotes the line, in a clone without the wrapper.
	setupComment = " # requires: " + advice.Program + " setup -install-only -write"
)

// The arguments that hashicorp/aws rejects without the wrapper.
var (
	wrapperProviderArguments = []string{
		ownership.EstateArgument, ownership.PreviousEstatesArgument, ownership.OnExistingArgument,
		ownership.ExcludeTypesArgument, ownership.ExcludeAddressesArgument,
	}
	wrapperResourceArguments = []string{
		ownership.AddressAttribute, ownership.KeyAttribute, ownership.OnExistingArgument, ownership.OnDestroyAttribute,
	}
)

// editSteps returns one step for each file whose provider blocks change.
func (s *run) editSteps() (steps []step, err error) {
	tree := s.settings.Tree
	if _, diags := s.loadTree(); diags.HasErrors() {
		return nil, fmt.Errorf("the configuration does not load: %w", diags)
	}
	if err := checkRemovable(tree); err != nil && s.Undo {
		return nil, err
	}
	var files []*hcledit.File
	for _, name := range slices.Sorted(maps.Keys(tree.Files)) {
		if filepath.Dir(name) == filepath.Clean(tree.Root.Dir) && configuration.IsConfiguration(filepath.Base(name)) {
			files = append(files, hcledit.Open(name, tree.Files[name].Bytes))
		}
	}
	if name := missingDefaultProvider(tree.Root); name != "" && !s.Undo {
		path := filepath.Join(s.dir, providerFile)
		if _, err := os.Lstat(path); err == nil {
			return nil, fmt.Errorf("%s exists; add an empty provider %q block to it, and run setup again", path, name)
		}
		files = append(files, hcledit.Open(path, fmt.Appendf(nil, "provider %q {\n}\n", name)))
	}
	for _, file := range files {
		edit, err := s.editFile(file)
		if err != nil {
			return nil, err
		}
		if len(edit.changes) > 0 {
			steps = append(steps, edit)
		}
	}
	return steps, nil
}

// missingDefaultProvider returns the local name of hashicorp/aws, or "" if it has a block without an alias.
func missingDefaultProvider(m *configuration.Module) string {
	names := append(slices.Sorted(maps.Keys(m.Providers)), "aws")
	names = slices.DeleteFunc(names, func(name string) bool { return !isAWSProvider(m, name) })
	if len(names) == 0 || slices.ContainsFunc(names, func(name string) bool { return m.Configurations[name] != nil }) {
		return ""
	}
	return names[0]
}

func (s *run) editFile(file *hcledit.File) (edit step, err error) {
	blocks := file.Blocks()
	for _, key := range slices.Sorted(maps.Keys(blocks)) {
		local, ok := strings.CutPrefix(key, "provider.")
		if !ok || !isAWSProvider(s.settings.Tree.Root, local) {
			continue
		}
		for _, block := range blocks[key] {
			name := strings.TrimSuffix(local+"."+strings.Trim(block.Argument("alias"), `"`), ".")
			ignoring, err := s.editIgnoredTags(file, name, block)
			if err != nil {
				return edit, err
			}
			for _, change := range []string{s.editBlock(file, name, block), ignoring} {
				if change != "" {
					edit.changes = append(edit.changes, fmt.Sprintf("%s provider %s in %s", change, name, file.Name))
				}
			}
		}
	}
	if len(edit.changes) == 0 {
		return edit, nil
	}
	if s.Estate == "" && !s.Undo {
		return edit, errNoEstate
	}
	if reason := whyNotEditable(file); reason != "" && s.Undo {
		return edit, fmt.Errorf("%s %s. Make this change at its source:\n  %s\n%s", file.Name, reason, strings.Join(edit.changes, "\n  "),
			diagnostics.Advice("Then run", s.command("-estate "+cmp.Or(s.Estate, "NAME")+" -undo -write")))
	} else if reason != "" && s.TagsOnly {
		return edit, fmt.Errorf("%s %s. Make this change at its source, and run setup again:\n  %s", file.Name, reason,
			strings.Join(edit.changes, "\n  "))
	} else if reason != "" {
		return edit, fmt.Errorf("%s %s. Make this change at its source, with a different estate for each state, and run "+
			"setup again with -estate:\n  %s", file.Name, reason, strings.Join(edit.changes, "\n  "))
	}
	text, err := file.Result()
	edit.apply = func() error { return atomicfile.Write(file.Name, text) }
	if filepath.Base(file.Name) == providerFile && len(bytes.Fields(text)) == len(strings.Fields(`provider "aws" { }`)) {
		edit.apply = func() error { return os.Remove(file.Name) }
	}
	return edit, err
}

// editBlock returns the start of a sentence that describes the change, or "" if there is none.
func (s *run) editBlock(file *hcledit.File, name string, block hcledit.Block) string {
	if s.Undo {
		return removeWrapperArguments(block)
	}
	// An override file repeats the block. Only the first declaration is edited.
	merged := s.settings.Tree.Root.Configurations[name]
	if s.TagsOnly || merged != nil && (merged.Args[ownership.EstateArgument] != nil || merged.Range.Filename != file.Name) {
		return ""
	}
	value := strconv.Quote(s.Estate)
	if !file.IsJSON() {
		value += setupComment
	}
	block.Insert([]hcledit.Argument{{Name: ownership.EstateArgument, Expr: value}})
	return fmt.Sprintf("Add estate = %q to", s.Estate)
}

func removeWrapperArguments(block hcledit.Block) string {
	names := slices.DeleteFunc(slices.Clone(wrapperProviderArguments), func(name string) bool { return block.Argument(name) == "" })
	if len(names) == 0 {
		return ""
	}
	for _, name := range names {
		block.Remove(name)
	}
	block.RemoveLeadingEmptyLine() // Insert has added one
	return "Remove " + strings.Join(names, ", ") + " from"
}

func whyNotEditable(file *hcledit.File) string {
	if info, err := os.Lstat(file.Name); err == nil && info.Mode()&os.ModeSymlink != 0 {
		return "is a symbolic link, which other configurations may share"
	}
	if terragrunt.Inspect(filepath.Dir(file.Name)) == terragrunt.WorkingCopy ||
		bytes.HasPrefix(file.Source, []byte("# Generated by Terragrunt")) {
		return "is written by Terragrunt"
	}
	return ""
}

// checkRemovable rejects a configuration that would still need the wrapper after -undo.
func checkRemovable(tree *configuration.Tree) error {
	var uses []string
	find := func(block *configuration.Resource, names []string) {
		for _, name := range names {
			if a := block.Args[name]; a != nil {
				uses = append(uses, fmt.Sprintf("%s:%d: %s", a.Range.Filename, a.Range.Start.Line, name))
			}
		}
	}
	tree.Root.Walk(func(m *configuration.Module) {
		for _, r := range m.Resources {
			if strings.HasPrefix(r.Type, awsPrefix) {
				find(r, wrapperResourceArguments)
			}
		}
		for name, block := range m.Configurations {
			if m != tree.Root && isAWSProvider(m, name) {
				find(block, wrapperProviderArguments)
			}
		}
	})
	if len(uses) == 0 {
		return nil
	}
	slices.Sort(uses)
	return fmt.Errorf("hashicorp/aws rejects these arguments without the wrapper; remove them, and run the command again:\n  %s",
		strings.Join(slices.Compact(uses), "\n  "))
}

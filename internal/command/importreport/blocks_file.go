package importreport

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/hashicorp/hcl/v2/hclwrite"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/atomicfile"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/input"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfcli"
)

// This file maintains the file of -blocks-out.

// blocksMark is the first line, by which later versions recognize the file too.
const blocksMark = "# This file is maintained by terraform-provider-estate."

const blocksHeader = blocksMark + `
# Each run of "import -write -blocks-out" adds the resources that it finds, and removes the blocks
# that have been applied. Put your own blocks and comments into another file.
# To start again, delete this file and run that command again.
`

// blocksFile has the text of each import block, by the address of its instance.
type blocksFile map[string]string

// CheckBlocksFile returns an error unless path can be the file of import blocks for the root module in dir.
func CheckBlocksFile(dir, path string) error {
	name, extension := filepath.Base(path), filepath.Ext(path)
	example := filepath.Join(dir, "imports.tf")
	root, _ := os.Stat(dir) // no directory is the same as nil
	parent, _ := os.Stat(filepath.Dir(path))
	rival, isConfiguration := map[string]string{".tf": ".tofu", ".tofu": ".tf"}[extension]
	switch {
	case !isConfiguration || !os.SameFile(root, parent):
		return fmt.Errorf("%s is not a .tf or .tofu file in the root module's directory; give a name such as %s", path, example)
	case strings.HasPrefix(name, ".") || configuration.IsOverride(name):
		return fmt.Errorf("the CLI reads no import blocks from a hidden file or an override file; give a name such as %s", example)
	}
	rival = strings.TrimSuffix(path, extension) + rival
	if _, err := os.Lstat(rival); err == nil {
		return fmt.Errorf("of %s and %s, OpenTofu would read only one; choose another name", path, rival)
	}
	_, err := readBlocksFile(path)
	return err
}

// PruneBlocksFile removes the blocks that would fail every plan: those for instances that the configuration no longer has, and
// those that an import block of the user repeats. It removes none while the configuration or its variables have errors.
func PruneBlocksFile(path string, cli tfcli.CLI) (removed int, err error) {
	if filepath.Ext(path) == ".tofu" && cli.Tool == tfcli.Terraform {
		return 0, fmt.Errorf("%s would be ignored, because only OpenTofu reads .tofu files; give a name that ends in .tf", path)
	}
	blocks, err := readBlocksFile(path)
	if err != nil || len(blocks) == 0 {
		return 0, err
	}
	variables, err := tfcli.WithPlanVariables(cli.Dir, cli.Variables)
	if err != nil {
		return 0, err
	}
	before := len(blocks)
	maps.DeleteFunc(blocks, failsPlan(cli.Dir, configuration.LoadOptions{Tool: cli.Tool, Variables: variables, Without: []string{filepath.Base(path)}}))
	if len(blocks) == before {
		return 0, nil
	}
	return before - len(blocks), blocks.write(path)
}

// failsPlan returns a test of whether an import block is certain to fail a plan of the configuration.
func failsPlan(dir string, o configuration.LoadOptions) func(address, block string) bool {
	unknown := func(string, string) bool { return false }
	tree, diags := configuration.LoadWith(dir, o)
	if diags.HasErrors() {
		return unknown
	}
	values, diags := configuration.ReadValues(tree, os.Environ(), o.Variables)
	if diags.HasErrors() {
		return unknown
	}
	evaluation := configuration.Evaluate(tree, configuration.Options{Values: values})
	listing, declared, imported := evaluation.List(), map[string]bool{}, map[string]bool{}
	for _, i := range listing.Instances {
		declared[i.String()] = true
	}
	for _, target := range evaluation.ImportTargets() {
		imported[addrs.Format(addrs.Steps(addrs.Managed, target.Address))] = true
	}
	keysAreKnown := !evaluation.Diagnostics().HasErrors()
	return func(address, _ string) bool {
		_, parsed, _ := addrs.ParseInstance(address) // it has been parsed before
		isUnexpanded := slices.ContainsFunc(listing.Unexpanded, func(u configuration.UnexpandedBlock) bool { return u.Covers(address) })
		return imported[address] || !tree.Mentions(parsed) || keysAreKnown && !declared[address] && !isUnexpanded
	}
}

// WriteBlocksFile gives each settled instance an import block, and removes the blocks of the instances that are in the state.
// It removes a file in which no block remains. A block that names another resource than before counts as removed and added.
func (r *Report) WriteBlocksFile(path string) (added, removed int, err error) {
	blocks, err := readBlocksFile(path)
	if err != nil {
		return 0, 0, err
	}
	before := maps.Clone(blocks)
	for _, i := range filter(r.Instances, isInState) {
		delete(blocks, i.Address)
	}
	for _, i := range filter(r.settled, r.getsBlock) {
		blocks[i.Address] = Block(i.Address, i.Match.Target)
	}
	if err := blocks.write(path); err != nil {
		return 0, 0, err
	}
	return blocks.countMissingFrom(before), before.countMissingFrom(blocks), nil
}

// isInState is also true for a kept instance whose address another resource is tagged with.
func isInState(i report.Instance) bool {
	return i.Outcome == problem.Kept || i.Outcome == problem.Partial && i.Cause == problem.Mismatch && i.Method == "" && i.Match == nil
}

func (b blocksFile) countMissingFrom(other blocksFile) (n int) {
	for address, text := range b {
		if other[address] != text {
			n++
		}
	}
	return n
}

// readBlocksFile fails for a file that has anything of the user's, which a write would lose.
func readBlocksFile(path string) (blocksFile, error) {
	blocks := blocksFile{}
	if info, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
		return blocks, nil
	} else if err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is a link or a directory, and is never overwritten; choose another name", path)
	}
	text, err := input.ReadFile(path, input.MaxState)
	if text = bytes.ReplaceAll(input.ToUTF8(text), []byte("\r\n"), []byte("\n")); err != nil || len(bytes.TrimSpace(text)) == 0 {
		return blocks, err
	}
	if !bytes.HasPrefix(text, []byte(blocksMark)) {
		return nil, fmt.Errorf("%s was not written by -blocks-out, and is never overwritten; choose another name", path)
	}
	file, diags := hclsyntax.ParseConfig(text, path, hcl.InitialPos)
	body, ok := file.Body.(*hclsyntax.Body)
	if diags.HasErrors() || !ok {
		return nil, fmt.Errorf("%w Correct that, or delete the file to start again", diags)
	}
	foreign := func(at hcl.Range) error {
		return fmt.Errorf("%s:%d was not written by -blocks-out, and would be lost; move it to another file", path, at.Start.Line)
	}
	for _, attribute := range body.Attributes {
		return nil, foreign(attribute.Range())
	}
	for _, block := range body.Blocks {
		address := importedAddress(block)
		formatted := string(hclwrite.Format(block.Range().SliceBytes(text))) + "\n"
		if earlier, repeats := blocks[address]; address == "" || repeats && earlier != formatted {
			return nil, foreign(block.Range())
		}
		blocks[address] = formatted
	}
	return blocks, nil
}

// importedAddress returns the instance that an import block names, or "" for any other block.
func importedAddress(block *hclsyntax.Block) string {
	to := block.Body.Attributes["to"]
	if block.Type != "import" || to == nil {
		return ""
	}
	traversal, diags := hcl.AbsTraversalForExpr(to.Expr)
	if diags.HasErrors() {
		return ""
	}
	steps, invalid := addrs.Parse(traversal)
	if invalid != nil || addrs.IsModule(steps) {
		return ""
	}
	return addrs.Format(steps)
}

// write leaves a file alone that already has the text.
func (b blocksFile) write(path string) error {
	if len(b) == 0 {
		if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		return nil
	}
	text := []byte(blocksHeader)
	for _, address := range slices.Sorted(maps.Keys(b)) {
		text = append(text, "\n"+b[address]...)
	}
	switch present, err := input.ReadFile(path, input.MaxState); {
	case errors.Is(err, fs.ErrNotExist):
		return atomicfile.Create(path, text, 0o644)
	case err != nil || bytes.Equal(present, text):
		return err
	}
	return atomicfile.Write(path, text)
}

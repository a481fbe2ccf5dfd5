package main

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclwrite"
)

// damageKind is one way in which code that someone wrote for existing resources is only nearly right.
type damageKind struct {
	name    string
	percent int // Of the blocks to which the kind applies.
}

// The kinds of damage. The guide to the corpus states these rates.
var (
	nameChanged        = damageKind{"name changed", 10}
	nameTagChanged     = damageKind{"Name tag changed", 15}
	tagChanged         = damageKind{"tag changed", 10}
	tagDropped         = damageKind{"tag dropped", 10}
	tagAdded           = damageKind{"tag added", 10}
	defaultTagAdded    = damageKind{"default tag added", 50} // Of the configurations, in all their provider blocks.
	descriptionChanged = damageKind{"description changed", 15}
	descriptionDropped = damageKind{"description dropped", 10}
	valueChanged       = damageKind{"value changed", 15}
	valueDropped       = damageKind{"value dropped", 10}
	actionDropped      = damageKind{"policy action dropped", 10}
	blockRemoved       = damageKind{"block removed", 5}
	blockAdded         = damageKind{"block added", 5}
)

// addedSuffix ends the label of each added block.
const addedSuffix = "_planned"

// damage is one change to a block.
type damage struct {
	module string // The directory, from the root module.
	block  string // Such as aws_vpc.main.
	kind   damageKind
}

func (d damage) String() string { return fmt.Sprintf("%s: %s: %s", d.module, d.block, d.kind.name) }

// damager edits a root module and its local child modules. Each choice depends only on the seed and on the block that
// it concerns, so sparing one block does not change what happens to the others.
type damager struct {
	seed   string
	spared []string // Blocks, such as aws_vpc.main, that stay as they are in every module.
}

// damagedModule is a module while it is edited.
type damagedModule struct {
	damager
	path   string                    // From the root module.
	files  map[string]*hclwrite.File // By name.
	source string                    // All files before the first edit.
	tagged map[string]bool           // The types that have tags in some block, and so accept them in any.
	done   []damage
}

// damage edits the files in place, and returns what it changed.
func (d damager) damage(root string) (done []damage, err error) {
	paths := []string{"."}
	for i := 0; i < len(paths); i++ {
		dir := filepath.Join(root, paths[i])
		m := &damagedModule{damager: d, path: paths[i], files: map[string]*hclwrite.File{}, tagged: map[string]bool{}}
		if err := m.read(dir); err != nil {
			return nil, err
		}
		for _, name := range sortedKeys(m.files) {
			body := m.files[name].Body()
			for _, block := range body.Blocks() {
				if child := m.childModule(block); child != "" && !slices.Contains(paths, child) {
					paths = append(paths, child)
				}
				m.damageBlock(body, block)
			}
			if err := os.WriteFile(filepath.Join(dir, name), m.files[name].Bytes(), 0o644); err != nil {
				return nil, err
			}
		}
		done = append(done, m.done...)
	}
	return done, nil
}

func (m *damagedModule) read(dir string) error {
	for _, name := range configurationFiles(dir) {
		source, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			return err
		}
		m.source += string(source) + "\n"
		file, diagnostics := hclwrite.ParseConfig(unfolded(source), name, hcl.InitialPos)
		if diagnostics.HasErrors() {
			return diagnostics
		}
		m.files[name] = file
		for _, block := range file.Body().Blocks() {
			if block.Type() == "resource" && argument(block, "tags") != "" {
				m.tagged[block.Labels()[0]] = true
			}
		}
	}
	return nil
}

// unfolded spreads blocks of one line over several, because only those can take another argument. It also ends the last line.
func unfolded(source []byte) []byte {
	var edits []edit
	for _, top := range parse(source).Blocks {
		for _, block := range append(blocks(top.Body, "default_tags"), top) {
			if block.OpenBraceRange.Start.Line == block.CloseBraceRange.Start.Line {
				edits = append(edits, edit{block.OpenBraceRange, "{\n"}, edit{block.CloseBraceRange, "\n}"})
			}
		}
	}
	return append(applyEdits(source, edits), '\n')
}

// childModule returns the directory, from the root module, of the local module that a block calls, or "".
func (m *damagedModule) childModule(block *hclwrite.Block) string {
	source := strings.Trim(argument(block, "source"), `"`)
	if block.Type() != "module" || !strings.HasPrefix(source, "./") && !strings.HasPrefix(source, "../") {
		return ""
	}
	return filepath.Join(m.path, source)
}

// draw returns a number below n that depends only on the seed and the subject.
func (d damager) draw(n int, subject ...string) int {
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %q", d.seed, subject))
	return int(binary.BigEndian.Uint16(sum[:])) % n
}

// maybe makes a kind of damage at its rate. change gets a number to choose a variant by, and reports whether the kind applies.
func (m *damagedModule) maybe(kind damageKind, block string, change func(variant int) bool) bool {
	const variants = 5040 // Every number up to ten divides it.
	if slices.Contains(m.spared, block) || m.draw(100, m.path, block, kind.name) >= kind.percent ||
		!change(m.draw(variants, m.path, block, kind.name, "variant")) {
		return false
	}
	m.done = append(m.done, damage{m.path, block, kind})
	return true
}

func (m *damagedModule) damageBlock(file *hclwrite.Body, block *hclwrite.Block) {
	switch address := strings.Join(block.Labels(), "."); {
	case block.Type() == "provider" && address == "aws":
		if m.draw(100, defaultTagAdded.name) < defaultTagAdded.percent && addDefaultTag(block) {
			m.done = append(m.done, damage{m.path, "provider.aws", defaultTagAdded})
		}
	case block.Type() == "data" && strings.HasPrefix(address, "aws_iam_policy_document."):
		m.maybe(actionDropped, "data."+address, func(int) bool { return dropAction(block) })
	case block.Type() == "resource" && strings.HasPrefix(address, "aws_"):
		if m.maybe(blockRemoved, address, func(int) bool { return !m.uses(address) && file.RemoveBlock(block) }) {
			return
		}
		m.maybe(blockAdded, address+addedSuffix, func(int) bool { return m.addSimilar(file, block) })
		m.damageArguments(address, block)
	}
}

// uses reports whether the module mentions a resource. A comment counts too, which only keeps a block that could go.
func (m *damagedModule) uses(address string) bool {
	return regexp.MustCompile(`\b` + regexp.QuoteMeta(address) + `[^\w-]`).MatchString(m.source)
}

func (m *damagedModule) damageArguments(address string, block *hclwrite.Block) {
	maybe := func(kind damageKind, change func(*hclwrite.Block, int) bool) bool {
		return m.maybe(kind, address, func(variant int) bool { return change(block, variant) })
	}
	maybe(nameChanged, changeName)
	if m.tagged[block.Labels()[0]] {
		maybe(nameTagChanged, changeNameTag)
		maybe(tagChanged, changeTag)
		maybe(tagDropped, dropTag)
		maybe(tagAdded, addTag)
	}
	if !maybe(descriptionDropped, dropDescription) {
		maybe(descriptionChanged, changeDescription)
	}
	maybe(valueDropped, dropValue)
	maybe(valueChanged, changeValue)
	m.maybe(actionDropped, address, func(int) bool { return dropAction(block) })
}

// repeatable has types without a name of which an account can have two with the same arguments.
var repeatable = []string{"aws_ebs_volume", "aws_eip", "aws_kms_key", "aws_route_table"}

// addSimilar appends a copy of a block that has a name of its own, and so describes a resource that does not exist.
func (m *damagedModule) addSimilar(file *hclwrite.Body, block *hclwrite.Block) bool {
	parsed, diagnostics := hclwrite.ParseConfig(block.BuildTokens(nil).Bytes(), "", hcl.InitialPos)
	if diagnostics.HasErrors() {
		return false
	}
	twin, resourceType, label := parsed.Body().Blocks()[0], block.Labels()[0], block.Labels()[1]+addedSuffix
	if name := nameArgument(twin); name != "" {
		setArgument(twin, name, editText(argument(twin, name), withSuffix("planned")))
	} else if !slices.Contains(repeatable, resourceType) {
		return false
	}
	if argument(twin, "tags") != "" || slices.Contains(repeatable, resourceType) {
		mergeTag(twin, "Name", label)
	}
	twin.SetLabels([]string{resourceType, label})
	file.AppendBlock(twin)
	return true
}

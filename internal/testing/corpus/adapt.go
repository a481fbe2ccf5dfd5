package main

import (
	"bytes"
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// edit replaces a range of a file.
type edit struct {
	at   hcl.Range
	text string
}

// adapt prepares all modules below dir for the emulator, and for the one version of each program that is here. Unlike
// localize, it keeps profiles and S3 backends.
func adapt(dir string) error {
	return fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() || filepath.Ext(name) != ".tf" {
			return err
		}
		path := filepath.Join(dir, name)
		source, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return os.WriteFile(path, adaptSource(source), 0o644)
	})
}

func adaptSource(source []byte) []byte {
	var edits []edit
	body := parse(source)
	for _, block := range blocks(body, "terraform") {
		edits = slices.Concat(edits, unpinned(block.Body), removals(block.Body, "cloud"))
		for _, nested := range blocks(block.Body, "backend") {
			if !slices.Contains(nested.Labels, "s3") {
				edits = append(edits, edit{at: nested.Range()})
				continue
			}
			edits = append(edits, removals(nested.Body, "endpoint", "endpoints", "dynamodb_endpoint", "iam_endpoint",
				"sts_endpoint", "shared_config_files", "shared_credentials_file", "shared_credentials_files")...)
			edits = append(edits, pathStyle(nested, "use_path_style")...)
		}
	}
	for _, block := range blocks(body, "provider") {
		edits = append(edits, removals(block.Body, "version")...)
		if slices.Contains(block.Labels, "aws") {
			edits = append(edits, removals(block.Body, "endpoints", "shared_config_files", "shared_credentials_files", "estate")...)
			edits = append(edits, pathStyle(block, "s3_use_path_style")...)
		}
	}
	return applyEdits(source, edits)
}

// applyEdits returns a copy of source with the edits, which must not overlap.
func applyEdits(source []byte, edits []edit) []byte {
	slices.SortFunc(edits, func(a, b edit) int { return cmp.Compare(b.at.Start.Byte, a.at.Start.Byte) })
	source = bytes.Clone(source)
	for _, e := range edits {
		source = slices.Replace(source, e.at.Start.Byte, e.at.End.Byte, []byte(e.text)...)
	}
	return source
}

// unpinned makes the constraints in a terraform block accept any version.
func unpinned(settings *hclsyntax.Body) []edit {
	const anyVersion = `">= 0.0.0"`
	edits := removals(settings, "required_version")
	for _, block := range blocks(settings, "required_providers") {
		for _, provider := range block.Body.Attributes {
			pairs, diagnostics := hcl.ExprMap(provider.Expr)
			if diagnostics.HasErrors() { // The old form, which is the constraint alone.
				edits = append(edits, edit{provider.Expr.Range(), anyVersion})
			}
			for _, pair := range pairs {
				if hcl.ExprAsKeyword(pair.Key) == "version" {
					edits = append(edits, edit{pair.Value.Range(), anyVersion})
				}
			}
		}
	}
	return edits
}

// pathStyle sets an argument that keeps bucket names out of host names. Over plain HTTP, the SDK would put a name with
// dots in front of the emulator's IP address. A block with only an alias stays so, because a caller can pass it a provider.
func pathStyle(block *hclsyntax.Block, argument string) []edit {
	arguments := block.Body.Attributes
	settings := len(arguments) + len(block.Body.Blocks)
	if arguments["alias"] != nil {
		settings--
	}
	if settings == 0 || arguments[argument] != nil || arguments["force_path_style"] != nil {
		return nil
	}
	return []edit{{block.OpenBraceRange, "{\n"}, {block.CloseBraceRange, "\n  " + argument + " = true\n}"}}
}

// removals deletes arguments and nested blocks by name.
func removals(body *hclsyntax.Body, names ...string) (edits []edit) {
	for _, name := range names {
		if attribute, ok := body.Attributes[name]; ok {
			edits = append(edits, edit{at: attribute.Range()})
		}
		for _, block := range blocks(body, name) {
			edits = append(edits, edit{at: block.Range()})
		}
	}
	return edits
}

// parse returns an empty body for an invalid file. The CLI reports that, if it is part of the configuration.
func parse(source []byte) *hclsyntax.Body {
	file, diagnostics := hclsyntax.ParseConfig(source, "", hcl.InitialPos)
	if body, ok := file.Body.(*hclsyntax.Body); ok && !diagnostics.HasErrors() {
		return body
	}
	return &hclsyntax.Body{}
}

func blocks(body *hclsyntax.Body, kind string) []*hclsyntax.Block {
	return slices.DeleteFunc(slices.Clone(body.Blocks), func(block *hclsyntax.Block) bool { return block.Type != kind })
}

package acceptance

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"text/template"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/importids"
)

// typeRow is the row of one resource type in the guide.
type typeRow struct {
	Name  string
	Class awstypes.Class
	// Reason is why the type is not recoverable. ImportID is what is known about the import ID of any other.
	Reason, ImportID string
	// Tested is set if a test creates and recovers the type.
	Tested bool
}

// classification has the resource types of one hashicorp/aws, sorted by name.
type classification struct {
	Version string
	// Documented is the version whose documentation the import IDs were compared with.
	Documented string
	Rows       []typeRow
	// Counts has the number of types for each class, each kind of import ID, and "tested".
	Counts map[string]int
}

// recoveredTypes returns the types that TestDerivedTypes, TestApexRecordAndPermissionSet, TestServiceTypes and
// TestAccWrapped create and recover.
func recoveredTypes(t *testing.T) map[string]bool {
	types, block := map[string]bool{}, regexp.MustCompile(`(?m)^resource "(\w+)"`)
	for _, dir := range []string{"derived", "types-recovered", "emulator", "live"} {
		for _, file := range mustGlob(t, "testdata", dir, "*.tf") {
			text, err := os.ReadFile(file)
			must(t, err)
			for _, match := range block.FindAllStringSubmatch(string(text), -1) {
				types[match[1]] = true
			}
		}
	}
	return types
}

func classifyTypes(t *testing.T, path string) classification {
	version := regexp.MustCompile(`_v([0-9.]+)`).FindStringSubmatch(filepath.Base(path))
	if version == nil {
		t.Skip("ESTATE_AWS names no hashicorp/aws with a version in its file name")
	}
	r := &discovery.Resolver{Provider: upstream.Open(path, upstream.Options{})}
	defer r.Provider.Close()
	all, err := r.Provider.Schemas.Load()
	must(t, err)
	marks, tested := importids.Recorded(), recoveredTypes(t)
	c := classification{Version: version[1], Documented: marks.Version, Counts: map[string]int{}}
	for _, name := range slices.Sorted(maps.Keys(all.ResourceSchemas)) {
		schema, err := r.Schema(t.Context(), name)
		must(t, err)
		row := typeRow{Name: name}
		row.Class, row.Reason = awstypes.Classify(name, schema)
		if (row.Class == awstypes.NotRecoverable) != (row.Reason != "") {
			t.Errorf("%s is %q, with the reason %q", name, row.Class, row.Reason)
		}
		if of := awstypes.Of(name); of.RejectsImport != (schema.Taggable(name) && marks.Verdict(name) == importids.NoImport && !of.NoImport) {
			t.Errorf("%s has rejects_import: %t, and its import is %q", name, of.RejectsImport, marks.Verdict(name))
		}
		if c.Counts[string(row.Class)]++; row.Class != awstypes.NotRecoverable {
			row.ImportID, row.Tested = importEvidence(marks.Verdict(name), awstypes.Derive(name, schema)), tested[name]
			c.Counts[row.ImportID]++
		}
		if row.Tested {
			c.Counts["tested"]++
		}
		c.Rows = append(c.Rows, row)
	}
	return c
}

// importEvidence returns the guide's words for what is known about a type's import ID.
func importEvidence(verdict importids.Verdict, row awstypes.Type) string {
	switch {
	case verdict == importids.NoImport, row.StateID != "", row.NoImport:
		return "not used"
	case verdict != importids.Unchecked:
		return map[importids.Verdict]string{importids.Verified: "verified", importids.Assumed: "partly verified"}[verdict]
	case row.ByIdentity, row.ByList:
		return "by identity"
	case len(importids.Formats(row)) > 0, row.Search != "":
		return "not verified"
	}
	return "guessed"
}

// TestTypesPage classifies every type of hashicorp/aws, and compares the result with the guide. `make types` writes it.
func TestTypesPage(t *testing.T) {
	c := classifyTypes(t, os.Getenv("ESTATE_AWS"))
	layout, err := template.ParseFiles(filepath.Join("testdata", "types-page.md.tmpl"))
	must(t, err)
	var page strings.Builder
	must(t, layout.Execute(&page, c))
	for _, name := range []string{"templates/guides/aws-types.md.tmpl", "docs/guides/aws-types.md"} {
		path := filepath.Join("..", "..", "..", name)
		if os.Getenv("ESTATE_WRITE_TYPES") != "" {
			must(t, os.WriteFile(path, []byte(page.String()), 0o644))
		}
		current, err := os.ReadFile(path)
		must(t, err)
		if !strings.Contains(string(current), "| Types in "+c.Version+" |") {
			t.Skipf("%s describes another version than %s", name, c.Version)
		}
		if string(current) != page.String() {
			t.Errorf("%s is out of date: run make types, and review the types that changed class", name)
		}
	}
}

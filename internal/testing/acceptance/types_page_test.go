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

// classification has the resource types of one hashicorp/aws, by class and by the reason why they are not recoverable.
type classification struct {
	Version          string
	Classes, Reasons map[string][]string
	// Tagged and Untagged have the recoverable types by what is known about their import IDs.
	Tagged, Untagged map[string][]string
	// Documented is the version whose documentation the import IDs were compared with.
	Documented string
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
	c := classification{Version: version[1], Classes: map[string][]string{}, Reasons: map[string][]string{}}
	marks := importids.Recorded()
	c.Tagged, c.Untagged, c.Documented = map[string][]string{}, map[string][]string{}, marks.Version
	for _, name := range slices.Sorted(maps.Keys(all.ResourceSchemas)) {
		schema, err := r.Schema(t.Context(), name)
		must(t, err)
		class, reason := awstypes.Classify(name, schema)
		c.Classes[string(class)] = append(c.Classes[string(class)], name)
		if evidence := importEvidence(marks.Verdict(name), awstypes.Derive(name, schema)); class == awstypes.ByTag {
			c.Tagged[evidence] = append(c.Tagged[evidence], name)
		} else if class != awstypes.NotRecoverable {
			c.Untagged[evidence] = append(c.Untagged[evidence], name)
		}
		if (class == awstypes.NotRecoverable) != (reason != "") {
			t.Errorf("%s is %q, with the reason %q", name, class, reason)
		} else if reason != "" {
			c.Reasons[reason] = append(c.Reasons[reason], name)
		}
	}
	return c
}

// importEvidence returns the row of the guide's table of import IDs that a type counts in.
func importEvidence(verdict importids.Verdict, row awstypes.Type) string {
	switch {
	case verdict == importids.NoImport, row.StateID != "", row.NoImport:
		return "none"
	case verdict != importids.Unchecked:
		return map[importids.Verdict]string{importids.Verified: "verified", importids.Assumed: "assumed"}[verdict]
	case row.ByIdentity, row.ByList:
		return "identity"
	case len(importids.Formats(row)) > 0, row.Search != "":
		return "unconfirmed"
	}
	return "guessed"
}

// typeList returns names as a wrapped paragraph.
func typeList(names []string) string {
	return regexp.MustCompile(`(.{1,120})(?: |$)`).ReplaceAllString("`"+strings.Join(names, "`, `")+"`", "$1\n")
}

// TestTypesPage classifies every type of hashicorp/aws, and compares the result with the guide. `make types` writes it.
func TestTypesPage(t *testing.T) {
	c := classifyTypes(t, os.Getenv("ESTATE_AWS"))
	var tested []string
	for _, r := range readBlocks(t, derivedTypesDir, "all") {
		if !slices.Contains(c.Classes[string(awstypes.ByTag)], r.typeName) {
			tested = append(tested, r.typeName)
		}
	}
	slices.Sort(tested)
	layout, err := template.New("types-page.md.tmpl").Funcs(template.FuncMap{
		"list":       typeList,
		"tested":     func() []string { return slices.Compact(slices.Clone(tested)) },
		"capitalize": func(s string) string { return strings.ToUpper(s[:1]) + s[1:] },
	}).ParseFiles(filepath.Join("testdata", "types-page.md.tmpl"))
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

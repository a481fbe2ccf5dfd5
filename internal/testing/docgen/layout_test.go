package main

import (
	"path"
	"slices"
	"strings"
	"testing"
)

// maxGuideWords keeps the guides short enough to read in one sitting. To stay below it, move a topic to a reference page.
const maxGuideWords = 6600

// TestSixGuidesAndReference checks that the manual has six short guides, and that every other page is in the subcategory Reference.
func TestSixGuidesAndReference(t *testing.T) {
	guides := []string{"import", "getting-started", "concepts", "ci", "risks", "native-quick-start"}
	index, words, found := readFile(t, "templates/index.md.tmpl"), 0, 0
	for file, text := range readPages(t, path.Join(repository, "templates", "guides")) {
		name, want := strings.TrimSuffix(file, ".md.tmpl"), `subcategory: "Reference"`
		if slices.Contains(guides, name) {
			want, words, found = emptySubcategory, words+len(strings.Fields(text)), found+1
		}
		if !strings.Contains(text, "\n"+want+"\n") {
			t.Errorf("the front matter of %s lacks %s", file, want)
		}
		if !strings.Contains(index, "(guides/"+name+".md)") {
			t.Errorf("the index does not list %s", file)
		}
	}
	if found != len(guides) || words > maxGuideWords {
		t.Errorf("%d guides have %d words, want %d guides with at most %d", found, words, len(guides), maxGuideWords)
	}
}

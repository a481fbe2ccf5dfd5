package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const troubleshootingPage = "templates/guides/troubleshooting.md.tmpl"

var (
	codeSpan    = regexp.MustCompile("`([^`]+)`")
	placeholder = regexp.MustCompile(`\b(TYPE|ADDRESS|NAME)\b`)
)

// TestTroubleshootingMatchesDiagnostics checks that every summary in the source has an entry, and every entry a summary.
func TestTroubleshootingMatchesDiagnostics(t *testing.T) {
	inSource, documented := summariesInSource(t), documentedSummaries(t)
	for summary, dir := range inSource {
		if !documented[summary] {
			t.Errorf("%s reports %q: add it to %s, with TYPE, ADDRESS or NAME for each %s, and run make docs",
				dir, summary, troubleshootingPage, wildcard)
		}
	}
	for summary := range documented {
		if inSource[summary] == "" {
			t.Errorf("%s explains %q, which no diagnostic has", troubleshootingPage, summary)
		}
	}
}

// documentedSummaries returns the summaries in the first column of the page's tables.
func documentedSummaries(t *testing.T) map[string]bool {
	t.Helper()
	summaries := map[string]bool{}
	for line := range strings.Lines(readFile(t, troubleshootingPage)) {
		if !strings.HasPrefix(line, "| `") {
			continue
		}
		cells := strings.Split(strings.Trim(line, "| \n"), " | ")
		if len(cells) != 3 {
			t.Errorf("this entry needs a summary, a cause and a next step: %s", line)
		}
		for _, span := range codeSpan.FindAllStringSubmatch(cells[0], -1) {
			summary := placeholder.ReplaceAllString(span[1], wildcard)
			if summaries[summary] {
				t.Errorf("%q has two entries", span[1])
			}
			summaries[summary] = true
		}
	}
	return summaries
}

// readFile returns the text of a file in the repository.
func readFile(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(repository, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

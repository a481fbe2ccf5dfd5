package main

import (
	"encoding/xml"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func measured(mode string, size int, step string, cpu float64, calls int) result {
	r := result{subject: subject{modules, mode, size}, Step: step, Programs: map[string]usage{cliProgram: {CPU: cpu}}}
	r.Calls, r.Throttled = map[string]int{"ec2:DescribeVpcs": calls}, map[string]int{"ec2:DescribeVpcs": 500}
	return r
}

func wantText(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is not in:\n%s", part, text)
		}
	}
}

func TestSummaryOfMergedResults(t *testing.T) {
	failed, throttled := measured(wrapped, 1000, lostStep, 1, 1), measured(wrapped, 1000, applyStep, 1, 1)
	failed.Error, throttled.Setup.Rate = "exit status 1", 1
	files := []string{filepath.Join(t.TempDir(), "old.json"), filepath.Join(t.TempDir(), "new.json")}
	writeErr := errors.Join(
		writeJSON(files[0], results{measured(bare, 1000, planStep, 20, 1000), measured(wrapped, 1000, planStep, 99, 1)}),
		writeJSON(files[1], results{measured(wrapped, 1000, planStep, 16, 1200), measured(bare, 1000, applyStep, 1, 1), failed, throttled}))
	all, err := readResults(files)
	if err := errors.Join(writeErr, err); err != nil {
		t.Fatal(err)
	}
	wantText(t, all.markdown(), "CPU, against bare | 0.80 |\n", "calls, against bare | 1.200 |\n", "| failed |\n", "| setups differ |\n",
		"MB | not measured |\n", "| Plan without changes | 1,001 | wrapped | 1,200 | 500 |")
}

func TestGuideIsRewritten(t *testing.T) {
	root := t.TempDir()
	for _, name := range guideFiles {
		text, err := os.ReadFile(filepath.Join("../../..", name))
		if err := errors.Join(err, writeFile(filepath.Join(root, name), text)); err != nil {
			t.Fatal(err)
		}
	}
	all := results{measured(bare, 10000, planStep, 100, 7), measured(bare, 100, planStep, 1, 7), measured(bare, 1000, planStep, 10, 7)}
	writeErr := errors.Join(all[:1].writeGuide(root), all.writeGuide(root))
	guide, guideErr := os.ReadFile(filepath.Join(root, guideFiles[1]))
	plot, plotErr := os.ReadFile(filepath.Join(root, plotFile))
	if err := errors.Join(writeErr, guideErr, plotErr, xml.Unmarshal(plot, new(struct{}))); err != nil {
		t.Fatal(err)
	}
	wantText(t, string(guide), "# Performance", beginResults+"\n"+all.markdown()+"\n"+endResults, "## Method")
	wantText(t, string(plot), `points="0.0,-0.0 75.0,-75.0 150.0,-150.0"`)
}

package main

import (
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestOnlyTheOriginalResourceCountsAsMatched(t *testing.T) {
	report := func(status, id, more string) string {
		const format = `{"import": {"instances": [{"address": "aws_vpc.main", %s "match": {"status": %q, "import_id": %q}}]}}`
		return "Comparing resources: 1 of 1\n" + fmt.Sprintf(format, more, status, id) + "\n"
	}
	for output, matched := range map[string]bool{
		report("identified", "vpc-1", ""):                     true,
		report("identified", "vpc-2", ""):                     false,
		report("proposed", "vpc-1", ""):                       false,
		report("identified", "vpc-1", `"changes": ["tags"],`): false,
		`{"import": {"instances": []}}`:                       false,
		"Error: no report":                                    false,
	} {
		if err := verifyIdentified(nil, output, map[string]string{vpcAddress: "vpc-1"}); (err == nil) != matched {
			t.Errorf("got %v for:\n%s", err, output)
		}
	}
	const retagged = `"changes": ["tags.Name"],`
	for output, matched := range map[string]bool{
		report("identified", "vpc-1", retagged):                    true,
		report("identified", "vpc-2", retagged):                    false,
		report("ambiguous", "", ""):                                false,
		report("identified", "vpc-1", ""):                          false,
		report("identified", "vpc-1", retagged+`"replace": true,`): false,
	} {
		if err := verifyRenamed(nil, output, map[string]string{vpcAddress: "vpc-1"}); (err == nil) != matched {
			t.Errorf("with other Name tags, got %v for:\n%s", err, output)
		}
	}
}

func TestOnlyAnUnchangedResourceCountsAsImported(t *testing.T) {
	const plan = "  # aws_vpc.main will be %s\n    resource \"aws_vpc\" \"main\" {\n        owner_id = \"1\"\n        id       = %q\n"
	for output, imported := range map[string]bool{
		fmt.Sprintf(plan, "imported", "vpc-1"):         true,
		fmt.Sprintf(plan, "imported", "vpc-2"):         false,
		fmt.Sprintf(plan, "updated in-place", "vpc-1"): false,
	} {
		if err := verifyImportPlan(nil, output, map[string]string{vpcAddress: "vpc-1"}); (err == nil) != imported {
			t.Errorf("got %v for:\n%s", err, output)
		}
	}
}

func TestASampleStartsFromHalfOfTheState(t *testing.T) {
	var resources []map[string]any
	for _, module := range []string{"", "module.a", "module.b", "module.c", "module.d"} {
		resources = append(resources, map[string]any{"module": module, "type": "t", "name": "n", "instances": []struct{}{{}}})
	}
	whole, half := filepath.Join(t.TempDir(), "whole"), filepath.Join(t.TempDir(), "half")
	writeErr := writeJSON(whole, map[string]any{"resources": resources})
	next, halfErr := writeHalf(whole, half)
	ids, err := stateIDs(half)
	if err := errors.Join(writeErr, halfErr, err); err != nil {
		t.Fatal(err)
	}
	if kept := strings.Join(slices.Sorted(maps.Keys(ids)), " "); next != "module.c" || kept != "module.a.t.n module.b.t.n t.n" {
		t.Errorf("the state has %s, and the sample is %s", kept, next)
	}
}

func TestASampleIsReportedAsMeanAndExtrapolation(t *testing.T) {
	total := (&workspace{toolchain: &toolchain{}, subject: subject{modules, bare, 100}}).newResult(singleStep)
	for _, cpu := range []float64{1, 3} {
		r := measured(bare, 100, singleStep, cpu, 4)
		r.Wall, r.Programs[cliProgram] = 2*cpu, usage{cpu, 10 * cpu}
		total.add(r)
	}
	wantText(t, results{total}.markdown(),
		"once (mean of 2) | 101 | bare | 4 | 500 | 4 | 2.0 | 2.0 / 30 |",
		"(**extrapolated**) | 101 | bare | 404 | 50,500 | 404 | 202.0 | 202.0 / 30 |")
}

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/match"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/report"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/bench/responder"
)

// This file has the steps that connect the configuration to resources without ownership tags.

const (
	importCommand = "ESTATE import -cli CLI -json"
	vpcAddress    = "aws_vpc.main"
)

// undecidedSteps leave a decision to the user, and so exit with 1.
var undecidedSteps = []string{importStep, ambiguousStep}

// runAmongUntagged runs a command while nothing but its contents tells the VPC from the others.
func runAmongUntagged(ctx context.Context, w *workspace, c commandLine, _ map[string]string) (result, error) {
	defer w.account.UntagLookalikes()()
	return c.run(ctx, w)
}

func runAnswered(ctx context.Context, w *workspace, c commandLine, ids map[string]string) (result, error) {
	return runWithBlocks(ctx, w, c, map[string]string{vpcAddress: ids[vpcAddress]})
}

// runRenamed answers for the VPC while each resource has one Name tag in the account and another in the configuration.
func runRenamed(ctx context.Context, w *workspace, c commandLine, ids map[string]string) (result, error) {
	defer w.account.AddNameTags(slices.Collect(maps.Values(ids)))()
	if err := writeConfiguration(w.dir, w.subject, w.moduleCalls(), nameTags); err != nil {
		return w.newResult(c.step), err
	}
	r, err := runAnswered(ctx, w, c, ids)
	return r, errors.Join(err, writeConfiguration(w.dir, w.subject, w.moduleCalls(), applied))
}

// runWithBlocks runs a command with an import block for each of the IDs.
func runWithBlocks(ctx context.Context, w *workspace, c commandLine, ids map[string]string) (result, error) {
	var blocks []byte
	for _, address := range slices.Sorted(maps.Keys(ids)) {
		blocks = fmt.Appendf(blocks, "import {\n  to = %s\n  id = %q\n}\n", address, ids[address])
	}
	path := w.path("imports.tf")
	if err := writeFile(path, blocks); err != nil {
		return w.newResult(c.step), err
	}
	r, err := c.run(ctx, w)
	return r, errors.Join(err, os.Remove(path))
}

// runSample imports one module instance, with a command for each resource. The state has half of the instances, as it has
// on average when all are imported so.
func runSample(ctx context.Context, w *workspace, c commandLine, ids map[string]string) (result, error) {
	total := w.newResult(c.step)
	next, err := writeHalf(w.hiddenState(), w.path(stateFile))
	if err != nil {
		return total, err
	}
	want, err := stateIDs(w.path(stateFile))
	if err != nil {
		return total, err
	}
	for _, address := range slices.Sorted(maps.Keys(ids)) {
		if strings.HasPrefix(address, next+".") {
			r, err := c.run(ctx, w, address, ids[address])
			if total.add(r); err != nil {
				return total, err
			}
			want[address] = ids[address]
		}
	}
	imported, err := stateIDs(w.path(stateFile))
	return total, errors.Join(err, compare("imported ID", imported, want))
}

// writeHalf copies a state without the later half of its module instances, and returns the first that it leaves out.
func writeHalf(from, to string) (next string, err error) {
	var state map[string]any
	if err := readJSON(from, &state); err != nil {
		return "", err
	}
	moduleOf := func(resource any) string {
		r, _ := resource.(map[string]any)
		module, _ := r["module"].(string)
		return module
	}
	resources, _ := state["resources"].([]any)
	seen := map[string]bool{}
	for _, r := range resources {
		seen[moduleOf(r)] = true
	}
	delete(seen, "")
	if len(seen) == 0 {
		return "", fmt.Errorf("%s has no module instances", from)
	}
	next = slices.Sorted(maps.Keys(seen))[len(seen)/2]
	state["resources"] = slices.DeleteFunc(resources, func(r any) bool { return moduleOf(r) >= next })
	return next, writeJSON(to, state)
}

// plannedImport matches the address and the ID of a resource that a plan imports without a change.
var plannedImport = regexp.MustCompile(`(?s)# (\S+) will be imported\n.*?\n {8}id += "([^"\n]*)`)

func verifyImportPlan(_ *workspace, output string, ids map[string]string) error {
	planned := map[string]string{}
	for _, match := range plannedImport.FindAllStringSubmatch(output, -1) {
		planned[match[1]] = match[2]
	}
	return compare("imported ID", planned, ids)
}

// readMatches returns the matches in the output of import -json, by address. Progress may precede the document.
// The next plan must update the tags of each identified instance if renamed is set, and must otherwise change nothing.
func readMatches(output string, renamed bool) (map[string]report.Match, error) {
	_, document, _ := strings.Cut("\n"+output, "\n{")
	var printed struct{ Import report.Result }
	if err := json.NewDecoder(strings.NewReader("{" + document)).Decode(&printed); err != nil {
		return nil, fmt.Errorf("reading the report: %w", err)
	}
	matches := map[string]report.Match{}
	isTag := func(path string) bool { return strings.HasPrefix(path, "tags") }
	for _, i := range printed.Import.Instances {
		switch {
		case i.Replace || len(i.Changes) > 0 && !renamed:
			return nil, fmt.Errorf("the next plan would change %s: %v", i.Address, i.Changes)
		case i.Match == nil:
			continue
		case renamed && i.Match.IsSettled() && !slices.ContainsFunc(i.Changes, isTag):
			return nil, fmt.Errorf("the report lacks the changed Name tag of %s", i.Address)
		case i.Match.Declared: // It needs no further block, and so has no import ID.
			i.Match.ImportID = i.ID
		}
		matches[i.Address] = *i.Match
	}
	return matches, nil
}

// verifyMatches checks the status of each instance, and that each identified or proposed one has its original resource.
// vpc is the status of the VPC, and inside that of the resources in it. The others have unique names.
func verifyMatches(output string, ids map[string]string, vpc, inside match.Status, renamed bool) error {
	matches, err := readMatches(output, renamed)
	if err != nil {
		return err
	}
	got, want := map[string]string{}, map[string]string{}
	for address, m := range matches {
		got[address] = strings.TrimSpace(string(m.Status) + " " + m.ImportID)
	}
	for address, id := range ids {
		status := inside
		if address == vpcAddress {
			status = vpc
		} else if strings.Contains(address, ".aws_iam_role.") || strings.Contains(address, ".aws_cloudwatch_log_group.") {
			status = match.StatusIdentified
		}
		if want[address] = string(status); status == match.StatusIdentified || status == match.StatusProposed {
			want[address] += " " + id
		}
	}
	return compare("match", got, want)
}

func verifyIdentified(_ *workspace, output string, ids map[string]string) error {
	return verifyMatches(output, ids, match.StatusIdentified, match.StatusIdentified, false)
}

func verifyRenamed(_ *workspace, output string, ids map[string]string) error {
	return verifyMatches(output, ids, match.StatusIdentified, match.StatusIdentified, true)
}

func verifyProposal(_ *workspace, output string, ids map[string]string) error {
	return verifyMatches(output, ids, match.StatusProposed, match.StatusProposed, false)
}

// verifyAmbiguity expects a proposal if the VPC has a security group whose name no other VPC has.
func verifyAmbiguity(w *workspace, output string, ids map[string]string) error {
	groups := slices.DeleteFunc(slices.Collect(maps.Keys(ids)), func(address string) bool {
		return !strings.Contains(address, ".aws_security_group.")
	})
	if w.Others == 0 || len(groups) > responder.LookalikeGroups {
		return verifyProposal(w, output, ids)
	}
	return verifyMatches(output, ids, match.StatusAmbiguous, match.StatusUnknown, false)
}

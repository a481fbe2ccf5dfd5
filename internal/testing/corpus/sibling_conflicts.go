package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/vmihailenco/msgpack/v5"
)

// checkConflicts looks for resources of the other deployment that -accept-proposals has taken against a name or a tag value
// of the code. It asks a plan from the written state, so that it does not rely on the differences that import reports.
func (r *importRoute) checkConflicts(ctx context.Context, accepted importRun) (err error) {
	taken := slices.DeleteFunc(sortedKeys(accepted.state), func(address string) bool {
		return !accepted.state[address].aws || r.sibling.isShared(address) || accepted.report[address].Match.Declared
	})
	if len(taken) == 0 {
		return nil
	}
	defer func() { err = errors.Join(err, r.startOver(ctx)) }() // A shell may use a held directory next.
	if pushed := r.run(ctx, r.tools.label("state push"), r.tools.cli, "state", "push", accepted.file); pushed.err != nil {
		return pushed.err
	}
	planned := r.planUnlocked(ctx, r.tools.label("plan with the other's resources"))
	if planned.err != nil {
		return planned.err
	}
	values, err := readPlannedValues(planned.planFile)
	if err != nil {
		return err
	}
	var findings []string
	for _, address := range taken {
		if action := planned.plan[address].Action; action != "update" && action != "replace" {
			continue
		}
		live, configured, err := beforeAndAfter(values[address])
		if err != nil {
			return fmt.Errorf("reading the change of %s: %w", address, err)
		}
		resourceType, _, _ := strings.Cut(blockOf(address), ".")
		if found := conflicts(resourceType, live, configured); len(found) > 0 {
			findings = append(findings, accepted.report.describe(address)+"\n  "+strings.Join(found, "\n  "))
		}
	}
	r.imports.conflicting = len(findings)
	r.fail("import -accept-proposals: took a resource whose name or tag value conflicts with the code", findings)
	return nil
}

// conflicts lists the names and tags that have one value in the resource and another in the code. A value that one side
// lacks, or that is not known yet, is no conflict.
func conflicts(resourceType string, live, configured encodedObject) (found []string) {
	compare := func(what string, live, configured msgpack.RawMessage) {
		var is, wanted string
		if msgpack.Unmarshal(live, &is) == nil && msgpack.Unmarshal(configured, &wanted) == nil && is != "" && wanted != "" && is != wanted {
			found = append(found, fmt.Sprintf("%s is %q, and the code has %q.", what, is, wanted))
		}
	}
	for _, name := range nameArguments(resourceType) {
		compare(name, live[name], configured[name])
	}
	for _, name := range []string{"tags", "tags_all"} { // One unknown tag makes tags_all unknown as a whole.
		var is, wanted encodedObject
		if msgpack.Unmarshal(live[name], &is) == nil && msgpack.Unmarshal(configured[name], &wanted) == nil {
			for _, key := range sortedKeys(wanted) {
				compare("The tag "+key, is[key], wanted[key])
			}
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

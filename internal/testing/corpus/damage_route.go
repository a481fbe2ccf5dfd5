package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes"
)

// damageFile lists the damage, in the directory of the logs.
const damageFile = "damage.txt"

// withDamage runs a stage for each CLI on damaged code. That has a clone of its own among the logs, so a held directory stays whole.
func (r *importRoute) withDamage(measure func(context.Context, groundTruth) error) stage {
	return func(ctx context.Context) (err error) {
		var lost map[string]storedInstance
		if r.lost != nil {
			if lost, err = readInstances(filepath.Join(r.home, lostFile)); err != nil {
				return err
			}
		}
		home := r.home
		defer func() { r.home = home }()
		r.home = filepath.Join(r.logs, "damaged")
		err = r.withEachCLI(func(ctx context.Context) error {
			r.seed = r.tools.seed
			planned, done, err := r.damageCode(ctx)
			if err != nil {
				return err
			}
			if lost == nil {
				return measure(ctx, nil)
			}
			truth, err := truthAfterDamage(lost, planned, done)
			if err != nil {
				return err
			}
			return measure(ctx, truth)
		})(ctx)
		r.instances = r.byCLI[0].instances // Without those of the removed blocks.
		return err
	}
}

// damageCode damages the working directory, and returns its plan from an empty state. The generator knows no schemas, so
// a block that the plan rejects, such as one whose name is now too long, is spared in another attempt.
func (r *importRoute) damageCode(ctx context.Context) (plan, []damage, error) {
	d := damager{seed: r.tools.seed + " " + r.example}
	for {
		done, err := d.damage(r.dir())
		if err != nil {
			return nil, nil, err
		}
		planned := r.cli(ctx, r.tools.label("plan of the damaged code"), "plan", "-lock=false")
		if planned.err == nil {
			return planned.plan, done, r.listDamage(done, d.spared)
		}
		rejected := rejectedBlocks(planned, done)
		if len(rejected) == 0 {
			return nil, nil, planned.err
		}
		d.spared = append(d.spared, rejected...)
		if err := r.startOver(ctx); err != nil {
			return nil, nil, err
		}
	}
}

// rejectedBlocks returns the damaged blocks that the errors of a plan name.
func rejectedBlocks(planned step, done []damage) (rejected []string) {
	for _, d := range done {
		names := func(e diagnostic) bool { return e.Severity == "error" && blockOf(e.Address) == d.block }
		if slices.ContainsFunc(planned.diagnostics, names) && !slices.Contains(rejected, d.block) {
			rejected = append(rejected, d.block)
		}
	}
	return rejected
}

func (r *importRoute) listDamage(done []damage, spared []string) error {
	var text []byte
	for _, d := range done {
		text = fmt.Appendln(text, d)
	}
	for _, block := range spared {
		r.notes = append(r.notes, "left undamaged, so that the code plans: "+block)
	}
	return os.WriteFile(filepath.Join(r.logs, damageFile), text, 0o644)
}

var (
	instanceKey = regexp.MustCompile(`\[(\d+|"(\\.|[^"\\])*")\]`)
	modulePath  = regexp.MustCompile(`^(module\.[^.]+\.)*`)
)

// blockOf returns the address of an instance's block within its module.
func blockOf(address string) string {
	return modulePath.ReplaceAllString(instanceKey.ReplaceAllString(address, ""), "")
}

// truthAfterDamage has the lost state's resource for each AWS instance of the damaged code, and none for those of added blocks.
// It fails if instances came or went in another way, as when a changed name is a key of for_each.
func truthAfterDamage(lost map[string]storedInstance, planned plan, done []damage) (truth groundTruth, err error) {
	truth = groundTruth{}
	for _, address := range sortedKeys(planned) {
		block := blockOf(address)
		if instance, existed := lost[address]; existed && strings.HasPrefix(block, "aws_") {
			truth[address] = instance.liveResource()
		} else if strings.HasPrefix(block, "aws_") {
			truth[address] = nil
		}
	}
	for _, address := range slices.Concat(sortedKeys(lost), sortedKeys(truth)) {
		_, existed := lost[address]
		_, isPlanned := planned[address]
		explains := func(d damage) bool {
			return d.block == blockOf(address) && (d.kind == blockRemoved || d.kind == blockAdded)
		}
		if existed != isPlanned && !slices.ContainsFunc(done, explains) {
			err = errors.Join(err, fmt.Errorf("only the lost state or only the damaged code has %s; choose another seed", address))
		}
	}
	return truth, err
}

// attribute returns the text for a placeholder in the format of an ID.
func (i storedInstance) attribute(name string) (string, bool) {
	return awstypes.FormatValue(name, i.attributes[strings.TrimRight(name, "?=")]), true
}

// liveResource returns the IDs by which a report can name the resource of a state's instance.
func (i storedInstance) liveResource() *liveResource {
	attribute, t := i.attribute, awstypes.Of(i.resourceType)
	var ids []string
	for _, format := range slices.Concat([]string{t.ImportID, t.StateID, t.ListedID}, t.NamedBy) {
		ids = append(ids, awstypes.Fill(format, attribute))
	}
	if own, err := arn.Parse(awstypes.Fill("{arn}", attribute)); err == nil {
		for _, format := range t.ARNs {
			parts := format.Match(own)
			ids = append(ids, awstypes.Fill(format.ImportID, awstypes.WithParts(own, func(name string) (string, bool) {
				if value, ok := parts[name]; ok {
					return value, true
				}
				return attribute(name)
			})))
		}
	}
	// An id that is only a part of an import ID, such as that of a Lambda permission, need not be unique.
	if id, _ := attribute("id"); !slices.ContainsFunc(ids, func(whole string) bool { return strings.Contains(whole, id) }) {
		ids = append(ids, id)
	}
	for _, format := range []string{"{arn}", "{api_id}/{id}", "{rest_api_id}/{id}"} { // API Gateway imports its parts by the last two.
		ids = append(ids, awstypes.Fill(format, attribute))
	}
	slices.Sort(ids)
	return &liveResource{ids: slices.DeleteFunc(slices.Compact(ids), func(id string) bool { return id == "" })}
}

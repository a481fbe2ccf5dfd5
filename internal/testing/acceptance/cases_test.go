package acceptance

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/testing/tier"
)

// wrappedCase holds the steps for one configuration file. The comment in the file states the expected behaviour.
type wrappedCase struct {
	steps func(*scenario)
	// quick cases run in make test, the others in CI.
	quick bool
	// differs is set if the CLIs differ in what the case tests, as eachCLI describes.
	differs bool
	// needs selects the CLIs that support the configuration. Optional.
	needs func(CLI) bool
}

func hasWriteOnly(cli CLI) bool       { return cli.AtLeast("1.11") }
func hasQuery(cli CLI) bool           { return cli.Name == "Terraform" && cli.AtLeast("1.14") }
func hasProviderForEach(cli CLI) bool { return cli.Name == "OpenTofu" }

// TestWrappedCases checks the wrapper's guarantees on small configurations of hashicorp/aws 6.
func TestWrappedCases(t *testing.T) {
	runCases(t, "cases", map[string]wrappedCase{
		// Transparent.
		"enabling-replaces":               {steps: enablingReplacesNothing, quick: true},
		"generate-config":                 {steps: generatesConfiguration, needs: hasQuery, quick: true},
		"marker-starts-instance-refresh":  {steps: recoversAfterEnabling},
		"onboard-ignore-changes":          {steps: reportsIgnoredResources},
		"permission-prefix-never-settles": {steps: keepsNamePrefix},
		"s3-object-eight-tags":            {steps: leavesObjectUntagged},
		"shared-tags":                     {steps: destroysWithSharedTags},
		"volume-tags-strip-marker":        {steps: keepsVolumeTags},

		// Recovery changes nothing.
		"adopt-overwrites-ignored":      {steps: keepsIgnoredSecrets},
		"autoscaling-group-prefix":      {steps: recovers},
		"create-only-block":             {steps: recovers},
		"eks-create-only-flag":          {steps: recovers},
		"framework-region-replace":      {steps: ignoresUnchangedReplacePath},
		"ignore-changes-reset":          {steps: keepsIgnoredCapacity, quick: true},
		"ignored-ami-doubles":           {steps: keepsIgnoredImage},
		"instance-profile-prefix":       {steps: recovers},
		"nameless-role":                 {steps: recovers},
		"provider-for-each":             {steps: recovers, needs: hasProviderForEach},
		"tag-writes-only":               {steps: writesTagsOnce, quick: true},
		"target-made-before-the-line":   {steps: recoversAfterEnabling},
		"unknown-argument-final-plan":   {steps: recovers},
		"unknown-sibling-hides-address": {steps: recovers},
		"unknown-tag-prefix":            {steps: recovers},
		"unread-argument-sent-again":    {steps: recovers},
		"untagged-generated-name":       {steps: recovers, quick: true},
		"untagged-type-unknown":         {steps: recovers},
		"write-only-secret-replaced":    {steps: keepsWriteOnlySecret, needs: hasWriteOnly},
		"zones-of-one-name":             {steps: recovers},

		// Fail closed.
		"documented-second-key":   {steps: stopsAtAccessKey},
		"estate-forgotten":        {steps: warnsWithoutEstate},
		"invalid-estate-variable": {steps: refusesInvalidEstate},
		"region-and-random":       {steps: stopsAtRandomName, quick: true},
		"target-doubles-twins":    {steps: stopsWithTarget, differs: true},
		"twins-shared-name-tag":   {steps: stopsAtIdenticalResources},

		// The fence covers everything.
		"copied-folder-with-state":   {steps: warnsInCopiedDirectory},
		"exclusive-attachment":       {steps: warnsOfExclusiveAttachment},
		"migrate-state-keeps-place":  {steps: rebindsMigratedState, differs: true},
		"old-backup-strips-children": {steps: sparesChildren, quick: true},
		"put-takes-other-estate":     {steps: refusesOverwrite, quick: true},
		"same-key-strips-children":   {steps: refusesSharedBackendKey, differs: true},
		"split-import-message":       {steps: explainsForeignImport, needs: CLI.StoresIdentity},
		"test-destroys-live":         {steps: refusesTest, differs: true},
		"units-share-estate":         {steps: explainsSharedEstate},

		// Pipelines.
		"fresh-checkout-doubles": {steps: recoversInFreshCheckout, quick: true, differs: true},
		"fresh-checkout-replace": {steps: replacesInFreshCheckout, differs: true},
		"secrets-in-data-dir":    {steps: storesNoSecrets, needs: hasWriteOnly, quick: true},
		"two-saved-plans":        {steps: keepsPlansApart, differs: true},
	})
}

// runCases runs each case on testdata/DIR/NAME.tf.
func runCases(t *testing.T, dir string, cases map[string]wrappedCase) {
	t.Parallel()
	files, err := os.ReadDir(filepath.Join("testdata", dir))
	must(t, err)
	for _, file := range files {
		if _, ok := cases[strings.TrimSuffix(file.Name(), ".tf")]; !ok {
			t.Errorf("no case uses testdata/%s/%s", dir, file.Name())
		}
	}
	for _, name := range slices.Sorted(maps.Keys(cases)) {
		t.Run(name, func(t *testing.T) {
			c := cases[name]
			if !c.quick {
				tier.Needs(t, tier.CI)
			}
			run := func(t *testing.T, w *Workspace) {
				c.steps(openScenario(t, w, filepath.Join("testdata", dir, name+".tf")))
			}
			if c.differs {
				eachCLI(t, run)
			} else {
				withAbleCLI(t, c.needs, run)
			}
		})
	}
}

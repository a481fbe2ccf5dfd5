package provider_test

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/cenkalti/backoff/v5"
	"github.com/hashicorp/terraform-plugin-testing/helper/resource"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/sandbox"
)

const (
	// sweepPrefix starts the name of every test estate. Sweepers select by that tag alone, never by a resource's name.
	sweepPrefix = "testacc-"
	// defaultRegion is the value of -sweep that means the region of the environment or profile.
	defaultRegion = "default"
)

var sweepDryRun = flag.Bool("sweep-dry-run", false, "List what the sweepers would delete")

// addSweepers registers a sweeper for each taggable type. Untaggable resources are deleted with their parent.
func addSweepers() {
	for _, r := range testAccResources {
		if r.untaggable {
			continue
		}
		sweeper := &resource.Sweeper{Name: r.typeName, F: func(region string) error {
			return sweep(context.Background(), region, r.typeName)
		}}
		for _, child := range testAccResources {
			if slices.Contains(child.parents, r) && !child.untaggable {
				sweeper.Dependencies = append(sweeper.Dependencies, child.typeName)
			}
		}
		resource.AddTestSweepers(r.typeName, sweeper)
	}
}

func sweep(ctx context.Context, region, typeName string) error {
	selected, err := sweepFilter()
	if err != nil {
		return err
	}
	if region == defaultRegion {
		region = ""
	}
	clients, err := sandbox.Open(ctx, region)
	if err != nil {
		return err
	}
	// For a while after a subnet or gateway is deleted, EC2 may still count it as a dependency of its VPC.
	_, err = backoff.Retry(ctx, func() (any, error) {
		err := sweepOnce(ctx, clients, typeName, selected)
		if !awsclient.HasCode(err, "DependencyViolation", "DeleteConflict") {
			err = backoff.Permanent(err)
		}
		return nil, err
	}, backoff.WithMaxElapsedTime(2*time.Minute))
	return err
}

func sweepOnce(ctx context.Context, clients *sandbox.Clients, typeName string, selected func(sandbox.Resource) bool) error {
	all, failures := clients.List(ctx, typeName)
	for _, r := range all {
		if !selected(r) {
			continue
		}
		result := "would delete"
		if !*sweepDryRun {
			if err := r.Delete(ctx); err != nil {
				failures = errors.Join(failures, err)
				continue
			}
			result = "deleted"
		}
		fmt.Printf("%s %s %s (estate %s)\n", result, r.Type, r.ID, r.Tags["tofu-estate"])
	}
	return failures
}

// sweepFilter reads ESTATE_SWEEP_PREFIX, which narrows the estates, and ESTATE_SWEEP_AGE, which spares resources that
// were created or adopted more recently.
func sweepFilter() (func(sandbox.Resource) bool, error) {
	prefix := cmp.Or(os.Getenv("ESTATE_SWEEP_PREFIX"), sweepPrefix)
	if !strings.HasPrefix(prefix, sweepPrefix) {
		return nil, fmt.Errorf("ESTATE_SWEEP_PREFIX must start with %q: %q could match estates that are not tests", sweepPrefix, prefix)
	}
	age, err := time.ParseDuration(cmp.Or(os.Getenv("ESTATE_SWEEP_AGE"), "0"))
	if err != nil || age < 0 {
		return nil, fmt.Errorf("ESTATE_SWEEP_AGE must be a duration such as 3h, not %q", os.Getenv("ESTATE_SWEEP_AGE"))
	}
	return func(r sandbox.Resource) bool {
		bound, known := markers.BindingTime(r.Tags["tofu-binding"])
		return strings.HasPrefix(r.Tags["tofu-estate"], prefix) && (!known || time.Since(bound) >= age)
	}, nil
}

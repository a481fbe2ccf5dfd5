package command

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	awsbase "github.com/hashicorp/aws-sdk-go-base/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/addrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/configuration"
)

// openAWS opens a session with the environment's credentials. Its clients slow down when they are throttled.
func openAWS(ctx context.Context, region string) (*awsclient.Session, error) {
	s, err := awsclient.Open(ctx, awsclient.Config{Config: awsbase.Config{Region: region, RetryMode: aws.RetryModeAdaptive}})
	var invalid *awsclient.ConfigError
	if ctx.Err() != nil {
		return nil, errInterrupted
	} else if errors.As(err, &invalid) {
		return nil, fmt.Errorf("%s: %s", invalid.Summary, invalid.Detail())
	}
	return s, err
}

// regionOptions is the -region option.
type regionOptions struct {
	regions []string
}

func (o *regionOptions) register(flags *flag.FlagSet) {
	const help = "Comma-separated `NAMES` of the regions to search. Defaults to the regions in the state or " +
		"configuration, or else that of the environment."
	flags.Func("region", help, func(names string) error {
		o.regions = strings.Split(names, ",")
		return nil
	})
}

const incompleteListingSummary = "Listing is not complete"

// listAWS lists the resources of a scope. If its first region is "", that is replaced with the environment's region.
func (in *invocation) listAWS(ctx context.Context, scope inventory.Scope) (*awsclient.Session, inventory.Listing, error) {
	session, err := openAWS(ctx, scope.Regions[0])
	if err != nil {
		return nil, inventory.Listing{}, err
	}
	scope.Regions[0] = session.Region
	step, end := in.progress("Listing "+strings.Join(scope.Regions, ", "), -1)
	defer end()
	live := inventory.List(ctx, session, scope, step)
	if ctx.Err() != nil {
		return nil, inventory.Listing{}, errInterrupted
	}
	if len(live.Problems) > 0 {
		in.warn(incompleteListingSummary, strings.Join(live.Problems, "\n"))
	}
	return session, live, nil
}

// regionsOf returns the regions that provider blocks and resources set. The first is "" if a provider block sets none.
func regionsOf(e *configuration.Evaluation, listing configuration.Listing) []string {
	out := map[string]bool{}
	for name, c := range e.Root().Module.Configurations {
		if name, _, _ = strings.Cut(name, "."); name != "aws" && name != "estate" {
			continue
		}
		region := ""
		if a := c.Args["region"]; a != nil {
			v, _ := e.Root().Value(a.Expr, configuration.Repetition{})
			if v, _ = v.Unmark(); v.Type() == cty.String && v.IsKnown() && !v.IsNull() {
				region = v.AsString()
			}
		}
		out[region] = true
	}
	if len(out) == 0 {
		out[""] = true
	}
	for _, i := range listing.Instances {
		if i.Mode != addrs.Managed || !inventory.IsAWSType(i.Address.Type) {
			continue
		}
		if v, ok := i.Module.Argument(i.Resource, i.Repetition, "region"); ok {
			if v, _ = v.Unmark(); v.Type() == cty.String && v.IsKnown() && !v.IsNull() {
				out[v.AsString()] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(out))
}

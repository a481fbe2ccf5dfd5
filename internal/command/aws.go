package command

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	awsbase "github.com/hashicorp/aws-sdk-go-base/v2"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory/mark"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/console"
)

// openAWS opens a session with the environment's credentials. Its clients slow down when they are throttled.
func openAWS(ctx context.Context, region string) (*awsclient.Session, error) {
	s, err := awsclient.Open(ctx, awsclient.Config{Config: awsbase.Config{Region: region, RetryMode: aws.RetryModeAdaptive}})
	var invalid *awsclient.ConfigError
	if ctx.Err() != nil {
		return nil, console.ErrInterrupted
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
		return nil, inventory.Listing{}, console.ErrInterrupted
	}
	if len(live.Problems) > 0 {
		in.warn(mark.IncompleteListingSummary, strings.Join(live.Problems, "\n"))
	}
	return session, live, nil
}

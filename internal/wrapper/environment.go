package wrapper

import (
	"context"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery/addressing"
	"github.com/tofu-estate/terraform-provider-estate/internal/inventory"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/location"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/runstate"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/tfplan"
)

// account is what the wrapper asks AWS directly. See discovery.Account and inventory.WriteTags.
type account interface {
	discovery.Source
	Bound(ctx context.Context, region, binding string) ([]string, error)
	WriteTags(ctx context.Context, typeName string, attribute func(string) string, set map[string]string,
		remove []string) error
}

// command is what the running CLI command knows and the protocol does not carry. See runstate.Run.
type command interface {
	runstate.ConfigurationSource
	addressing.StateSource
	Changes() ([]tfplan.Change, error)
}

// environment connects the wrapper to everything but the upstream provider.
type environment struct {
	getenv   func(string) string
	location func() (location.Location, error)
	command  func(location.Location) command
	log      hclog.Logger
	account  func(providerConfig tfvalue.Object, cliVersion string, estateNames []string) account
	// showLimit is how long to wait until a read shows a tag write.
	showLimit time.Duration
}

// processEnvironment is the environment of a provider process that a CLI started.
func processEnvironment(s *upstream.Schemas, version string) environment {
	return environment{
		showLimit: ownership.ShowLimit,

		getenv:   os.Getenv,
		location: runstate.Here,
		command:  func(here location.Location) command { return runstate.Open(".", here) },
		log:      newDecisionLog(os.Getenv, os.Stderr),
		account: func(config tfvalue.Object, cliVersion string, estateNames []string) account {
			session := sync.OnceValues(func() (*awsclient.Session, error) {
				all, err := s.Load()
				if err != nil {
					return nil, err
				}
				t, err := upstream.ImpliedType(all.Provider.GetBlock())
				if err != nil {
					return nil, fmt.Errorf("the provider block: %w", err)
				}
				block, err := config.Decode(t)
				if err != nil {
					return nil, fmt.Errorf("the provider block: %w", err)
				}
				return awsclient.OpenBlock(context.Background(), block, version, cliVersion)
			})
			return awsAccount{discovery.New(session, estateNames), session}
		},
	}
}

// awsAccount calls AWS with the settings of the provider block.
type awsAccount struct {
	*discovery.Account
	session func() (*awsclient.Session, error)
}

func (a awsAccount) WriteTags(
	ctx context.Context, typeName string, attribute func(string) string, set map[string]string, remove []string,
) error {
	s, err := a.session()
	if err != nil {
		return err
	}
	return inventory.WriteTags(ctx, s, typeName, attribute, set, remove)
}

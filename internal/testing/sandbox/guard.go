package sandbox

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
)

// AccountVariable is the environment variable with the ID of the only account that tests and sweepers may change.
const AccountVariable = "ESTATE_TESTACC_ACCOUNT"

// Open returns clients for the credentials in the environment, provided that they belong to the account in
// AccountVariable. An empty region is that of the environment.
func Open(ctx context.Context, region string) (*Clients, error) {
	account := os.Getenv(AccountVariable)
	if account == "" {
		return nil, errors.New(AccountVariable + " is not set. Set it to the ID of an AWS account that tests may fill and empty")
	}
	config := awsclient.Config{Version: "testacc"}
	config.Region, config.AllowedAccountIDs = region, []string{account}
	session, err := awsclient.Open(ctx, config)
	if err != nil {
		return nil, fmt.Errorf("cannot open account %s, which %s names, so nothing was changed: %w", account, AccountVariable, err)
	}
	return awsclient.Client(session, "", newClients), nil
}

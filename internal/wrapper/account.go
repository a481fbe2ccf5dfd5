package wrapper

import (
	"cmp"
	"context"
	"regexp"

	"google.golang.org/protobuf/proto"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream/tfplugin5"
	"github.com/tofu-estate/terraform-provider-estate/internal/discovery"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// This file stops a run whose credentials are of another account than the resources in the state. There, hashicorp/aws
// reports each resource as deleted, or reads and changes the one that has the same name.

// accountID returns the account of the provider's credentials, or "" if it is not known, as with
// skip_requesting_account_id.
func (w *wrapper) accountID() string {
	home, _ := w.account.Home("") // hashicorp/aws reports credentials that do not work
	return home.AccountID
}

var arnAccount = regexp.MustCompile(`^arn:[^:]*:[^:]*:[^:]*:(\d{12}):`)

// accountInARN returns the account in a resource's own ARN, or "".
func accountInARN(value tfvalue.Object) string {
	if match := arnAccount.FindStringSubmatch(cmp.Or(value.GetString("arn"), value.GetString("id"))); match != nil {
		return match[1]
	}
	return ""
}

// recordAccount stores the account that manages a resource, unless its ARN shows that.
func (w *wrapper) recordAccount(private *ownership.WrappedState, value tfvalue.Object) {
	if w.Estate != "" && w.accountID() != accountInARN(value) {
		private.Account = w.accountID()
	}
}

// checkAccount returns an error if an instance in the state is managed through another account. stored is in the
// upstream schema.
//
// An ARN of another account is no proof, because a shared resource has its owner's. Such a resource is still there for
// these credentials.
func (w *wrapper) checkAccount(
	ctx context.Context, typeName string, private *ownership.WrappedState, stored discovery.Resource,
) *diagnostics.Diagnostic {
	if w.Estate == "" || private.Imported {
		return nil
	}
	inARN := accountInARN(stored.State)
	want := cmp.Or(private.Account, accountInIdentity(stored.Identity), inARN)
	if want == "" {
		return nil
	}
	have := w.accountID()
	if have == "" || have == want || have == inARN {
		return nil
	}
	if private.Account == "" && want == inARN && w.isShared(ctx, typeName, stored) {
		private.Account = have
		return nil
	}
	about := diagnostics.Subject{
		Type: typeName, Address: cmp.Or(private.Address, w.state().AddressOf(typeName, stored.State).String()), ID: stored.State.ID(),
	}
	return diagnostics.WrongAccount(about, want, have)
}

// isShared reports whether this account reads a resource of another one under the stored ARN.
func (w *wrapper) isShared(ctx context.Context, typeName string, stored discovery.Resource) bool {
	stored.Identity = nil // it has the account that read the resource last
	live, err := w.resolver.RefreshWithTimeout(ctx, typeName, &stored)
	return err == nil && live != nil && accountInARN(live.State) == accountInARN(stored.State)
}

// accountInIdentity returns the account that hashicorp/aws 6 recorded in a resource identity, or "".
func accountInIdentity(encoded []byte) string {
	var identity tfplugin5.ResourceIdentityData
	if proto.Unmarshal(encoded, &identity) != nil {
		return "" // hashicorp/aws reports it
	}
	return upstream.ObjectOf(identity.GetIdentityData()).GetString("account_id")
}

// checkPlannedAccount returns an error if a saved plan creates a resource in another account than it was made for.
func (c *createRequest) checkPlannedAccount(planned ownership.Intent) *diagnostics.Diagnostic {
	if have := c.accountID(); planned.PlannedIn != "" && have != "" && have != planned.PlannedIn {
		return diagnostics.PlannedInOtherAccount(c.subject(""), planned.PlannedIn, have)
	}
	return nil
}

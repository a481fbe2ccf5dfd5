package discovery

import (
	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// computedOwner is the attribute in which a read, and no argument, names the account of a resource's parent.
const computedOwner = "owning_account"

// ownerAttributes name the account of a resource's parent.
var ownerAttributes = []string{computedOwner, "expected_bucket_owner"}

// MayReadParent reports whether the parent with an import ID may be read for a child. It may not if it is in another
// account, where no policy of ours allows reading its tags, or if only a read of the child will tell that.
func (r *Resolver) MayReadParent(id string, child tfvalue.Object) bool {
	home, _ := r.Source.Home("") // without an account every parent is read
	if home.AccountID == "" {
		return true
	}
	if a, _ := arn.Parse(id); a.AccountID != "" && a.AccountID != home.AccountID {
		return false
	}
	for _, name := range ownerAttributes {
		if owner := child.GetString(name); owner != "" && owner != home.AccountID {
			return false
		}
	}
	return child[computedOwner] == nil || child.GetString("id") != ""
}

package discovery

import (
	"context"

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

// ImportParent is Import for the parent of an untaggable resource. The rule of a network ACL may be in the default one of its VPC,
// which hashicorp/aws imports only as another type.
func (r *Resolver) ImportParent(ctx context.Context, typeName, id, region string) (*Resource, error) {
	f, err := r.Import(ctx, typeName, id, region)
	if typeName == "aws_network_acl" && err != nil && !HidesResource(err) {
		return r.Import(ctx, "aws_default_network_acl", id, region)
	}
	return f, err
}

package source

import (
	"context"
	"fmt"
	"strings"

	"golang.org/x/mod/semver"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
	"github.com/tofu-estate/terraform-provider-estate/internal/lib/memo"
	"github.com/tofu-estate/terraform-provider-estate/internal/recovery/graph"
)

// This file names a resource of hashicorp/aws for an import block.

// importsByIdentity reports whether import blocks have the identity argument. Both CLIs added it in the same version.
func importsByIdentity(cliVersion string) bool {
	return semver.Compare(semver.MajorMinor("v"+cliVersion), "v1.12") >= 0
}

// Target implements Source.
func (s *AWS) Target(i *graph.Instance, f *graph.Found) Target {
	typeName, region, id := i.Address.Type, s.RegionOf(i.Known), f.CommandID()
	switch typeName { // these are read in another way than they are imported
	case DefaultRouteTable:
		id = f.State.GetString("vpc_id")
	case "aws_iam_user_group_membership":
		id = strings.Join(append([]string{f.State.GetString("user")}, tfvalue.AsStrings(f.State["groups"])...), "/")
	}
	if id != "" {
		return Target{ImportID: s.RegionalID(typeName, id, region)}
	}
	identity := f.ImportIdentity()
	switch {
	case len(identity) == 0:
		return Target{}
	case !importsByIdentity(s.cliVersion):
		return s.targetByStateID(s.lifetime, typeName, region, f)
	case region != "":
		identity["region"] = region
	}
	return Target{Identity: identity}
}

// targetByStateID tries the id attribute as the import ID. Most types accept it, but no schema says so.
func (s *AWS) targetByStateID(ctx context.Context, typeName, region string, f *graph.Found) Target {
	id := f.State.ID()
	return memo.Value(&s.reads, fmt.Sprint("target ", typeName, region, f.ImportID), func() Target {
		if id == "" {
			return Target{}
		}
		again, err := s.Import(ctx, typeName, id, region)
		if err != nil || again == nil || !again.HasIdentityOf(f.Resource) {
			return Target{}
		}
		return Target{ImportID: s.RegionalID(typeName, id, region)}
	})
}

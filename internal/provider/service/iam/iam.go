// Package iam describes the resource types of the IAM API: roles, their inline policies and attachments, and managed policies.
//
// IAM is global, has no idempotency tokens, and cannot filter a listing by tag: roles and their parts are listed for the whole account, with
// GetAccountAuthorizationDetails, the one call that shows roles with their tags and policies.
package iam

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"net/url"
	"regexp"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

const noEntity = "NoSuchEntity"

// namePattern matches the characters that names of roles and policies may have.
var namePattern = regexp.MustCompile(`^[\w+=,.@-]*$`)

const nameRule = "must consist of letters, digits and _+=,.@-"

func absent(err error) error {
	return service.Absent(err, noEntity)
}

// notVisibleYet reports whether a call does not find its role or policy, which may be too new to be visible everywhere.
// That never applies to AWS managed policies.
func notVisibleYet(err error) bool {
	return awsclient.HasCode(err, noEntity) && !strings.Contains(awsclient.Message(err), ":iam::aws:policy/")
}

func nameTaken(err error) bool { return awsclient.HasCode(err, "EntityAlreadyExists") }

// busy reports whether another change of the same role is under way.
func busy(err error) bool { return awsclient.HasCode(err, "ConcurrentModification") }

// decodePolicy decodes a policy document, which IAM returns URL-encoded.
func decodePolicy(p *string) (attrs.Policy, error) {
	text, err := url.PathUnescape(aws.ToString(p))
	if err != nil {
		return attrs.Policy{}, fmt.Errorf("decoding the policy document that IAM answered: %w", err)
	}
	return attrs.StoredPolicy(text), nil
}

// listFromRoles lists the resources that convert derives from each role of the account. All types that represent a part of
// a role share one listing.
func listFromRoles[M any](
	ctx context.Context, s *awsclient.Session, convert func(iamtypes.RoleDetail) ([]engine.Live[M], error),
) iter.Seq2[engine.Live[M], error] {
	return func(yield func(engine.Live[M], error) bool) {
		all, err := roleDetails(ctx, s)
		for _, r := range all {
			parts, err := convert(r)
			if err != nil {
				yield(engine.Live[M]{}, err)
				return
			}
			for _, l := range parts {
				if !yield(l, nil) {
					return
				}
			}
		}
		if err != nil {
			yield(engine.Live[M]{}, err)
		}
	}
}

// roleDetails lists the roles of the account. With an error it returns a partial result.
func roleDetails(ctx context.Context, s *awsclient.Session) ([]iamtypes.RoleDetail, error) {
	for {
		all, err := awsclient.Memo(s, "iam roles", func() ([]iamtypes.RoleDetail, error) {
			var roles []iamtypes.RoleDetail
			err := awsclient.Each(awslist.Principals(ctx, s, iamtypes.EntityTypeRole), func(p awslist.Principal) {
				if p.Role != nil {
					roles = append(roles, *p.Role)
				}
			})
			return roles, err
		})
		if !errors.Is(err, awsclient.ErrPageLimit) || awsclient.IsLimited(ctx) { // otherwise the limit was another caller's
			return all, err
		}
	}
}

// RoleTags writes the tags of roles. IAM compares tag keys without case and keeps the case that was written last.
var RoleTags = service.Tagger{
	Remove: func(ctx context.Context, s *awsclient.Session, k engine.Key, keys []string) error {
		_, err := awsclient.IAM(s).UntagRole(ctx, &iam.UntagRoleInput{RoleName: &k[0], TagKeys: keys})
		return absent(err)
	},
	Set: func(ctx context.Context, s *awsclient.Session, k engine.Key, tags markers.Tags) error {
		_, err := awsclient.IAM(s).TagRole(ctx, &iam.TagRoleInput{RoleName: &k[0], Tags: awsclient.TagList[iamtypes.Tag](tags)})
		return absent(err)
	},
	IgnoresCase: true,
}

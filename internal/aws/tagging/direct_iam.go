package tagging

import (
	"context"
	"reflect"

	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// iamCalls returns the tag calls for a kind of IAM resource, as its ARN spells the kind.
func iamCalls(kind string, a arn.ARN) (directAPI, bool) {
	type c = *iam.Client
	name, full := LastPart(a), a.String()
	switch kind {
	case "role":
		return iamDirect("RoleName", name, c.ListRoleTags, c.TagRole, c.UntagRole), true
	case "user":
		return iamDirect("UserName", name, c.ListUserTags, c.TagUser, c.UntagUser), true
	case "policy":
		return iamDirect("PolicyArn", full, c.ListPolicyTags, c.TagPolicy, c.UntagPolicy), true
	case "instance-profile":
		return iamDirect("InstanceProfileName", name,
			c.ListInstanceProfileTags, c.TagInstanceProfile, c.UntagInstanceProfile), true
	case "oidc-provider":
		return iamDirect("OpenIDConnectProviderArn", full,
			c.ListOpenIDConnectProviderTags, c.TagOpenIDConnectProvider, c.UntagOpenIDConnectProvider), true
	case "saml-provider":
		return iamDirect("SAMLProviderArn", full,
			c.ListSAMLProviderTags, c.TagSAMLProvider, c.UntagSAMLProvider), true
	case "server-certificate":
		return iamDirect("ServerCertificateName", name,
			c.ListServerCertificateTags, c.TagServerCertificate, c.UntagServerCertificate), true
	case "mfa":
		return iamDirect("SerialNumber", full, c.ListMFADeviceTags, c.TagMFADevice, c.UntagMFADevice), true
	}
	return directAPI{}, false
}

type iamCall[In, Out any] = func(*iam.Client, context.Context, *In, ...func(*iam.Options)) (*Out, error)

// iamDirect adapts the three tag calls of one kind. Kinds differ only in the input field that identifies the resource.
func iamDirect[L, LO, T, TO, U, UO any](
	field, id string, list iamCall[L, LO], tag iamCall[T, TO], untag iamCall[U, UO],
) directAPI {
	return directAPI{
		read: func(ctx context.Context, s *awsclient.Session) (map[string]string, error) {
			out, err := list(awsclient.IAM(s), ctx, iamInput[L](map[string]any{field: &id})) // one page fits all 50 tags
			if err != nil {
				return nil, err
			}
			tags, _ := reflect.ValueOf(out).Elem().FieldByName("Tags").Interface().([]iamtypes.Tag)
			return awsclient.TagMap(tags), nil
		},
		write: func(ctx context.Context, s *awsclient.Session, set markers.Tags, remove []string) (err error) {
			if len(remove) > 0 {
				_, err = untag(awsclient.IAM(s), ctx, iamInput[U](map[string]any{field: &id, "TagKeys": remove}))
			}
			if len(set) > 0 && err == nil {
				tags := awsclient.TagList[iamtypes.Tag](set)
				_, err = tag(awsclient.IAM(s), ctx, iamInput[T](map[string]any{field: &id, "Tags": tags}))
			}
			return err
		},
	}
}

func iamInput[In any](fields map[string]any) *In {
	in := new(In)
	for name, value := range fields {
		reflect.ValueOf(in).Elem().FieldByName(name).Set(reflect.ValueOf(value))
	}
	return in
}

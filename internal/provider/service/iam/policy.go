package iam

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/arn"
	"github.com/aws/aws-sdk-go-v2/service/iam"
	iamtypes "github.com/aws/aws-sdk-go-v2/service/iam/types"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

type managedPolicy struct {
	Arn             types.String `tfsdk:"arn"`
	AttachmentCount types.Int64  `tfsdk:"attachment_count"`
	Delay           types.Int64  `tfsdk:"delay_after_policy_creation_in_ms"`
	Description     types.String `tfsdk:"description"`
	Document        attrs.Policy `tfsdk:"policy"`
	NamePrefix      types.String `tfsdk:"name_prefix"`
	Path            types.String `tfsdk:"path"`
	PolicyID        types.String `tfsdk:"policy_id"`
	PolicyName      types.String `tfsdk:"name"`
}

// Policy is a customer managed IAM policy.
var Policy = engine.Of(engine.ResourceType[managedPolicy]{
	Name:    "iam_policy",
	Service: "IAM",
	Doc: `A customer managed IAM policy, which can be attached to roles, users and groups.

A change of the document adds a version, and makes that the default. IAM keeps five versions, so the oldest one is deleted
when there is no room. A destroy fails while the policy is attached to anything. An import also accepts the policy's name.`,
	Tier:          engine.ByName,
	Identity:      []engine.Part{{Attr: "arn"}},
	GeneratedName: &engine.Part{Attr: "name", Prefix: "name_prefix"},
	Tags:          policyTags,
	Global:        true,
	ListsAll:      true,
	Attrs: map[string]schema.Attribute{
		"arn":              attrs.ComputedString("ARN of the policy."),
		"attachment_count": schema.Int64Attribute{Computed: true, MarkdownDescription: "Number of roles, users and groups that the policy is attached to."},
		"delay_after_policy_creation_in_ms": attrs.OptionalInt64(
			"Milliseconds to wait between adding a version and making it the default.", attrs.Between(0, 600_000)),
		"description": attrs.DefaultString("", "Description of the policy. Changing this forces a new resource. Default empty.", attrs.Length(0, 1000)),
		"name": attrs.OptionalComputedString("Name of the policy, up to 128 characters. Generated when unset.",
			attrs.Length(1, policyNameLength), attrs.Matches(namePattern, nameRule), attrs.Conflicts("name_prefix")),
		"name_prefix": attrs.OptionalComputedString("Start of the generated name, up to 102 characters. Default `terraform-`.",
			attrs.Length(1, policyNameLength-attrs.SuffixLength), attrs.Matches(namePattern, nameRule)),
		"path": attrs.DefaultString("/", "Path of the policy, which begins and ends with a slash. Default `/`.",
			attrs.Length(1, 512), attrs.Matches(regexp.MustCompile(`^/(.+/)?$`), "must begin and end with a slash")),
		"policy":    attrs.RequiredPolicy("Policy document, as JSON."),
		"policy_id": attrs.ComputedString("ID that no other policy ever has, even of the same name."),
	},
	ConfigOnly:      []string{"delay_after_policy_creation_in_ms"},
	Get:             getPolicy,
	List:            listPolicies,
	Fill:            fillPolicy,
	Create:          createPolicy,
	Updates:         []engine.Update[managedPolicy]{{Attrs: []string{"policy", "delay_after_policy_creation_in_ms"}, Apply: addPolicyVersion}},
	Delete:          deletePolicy,
	FindConflict:    findPolicyByName,
	Exclusive:       true,
	IsAlreadyExists: nameTaken,
	IsRetryable:     busy,
})

var policyTags = service.Tagger{
	Remove: func(ctx context.Context, s *awsclient.Session, k engine.Key, keys []string) error {
		_, err := awsclient.IAM(s).UntagPolicy(ctx, &iam.UntagPolicyInput{PolicyArn: &k[0], TagKeys: keys})
		return absent(err)
	},
	Set: func(ctx context.Context, s *awsclient.Session, k engine.Key, tags markers.Tags) error {
		_, err := awsclient.IAM(s).TagPolicy(ctx, &iam.TagPolicyInput{PolicyArn: &k[0], Tags: awsclient.TagList[iamtypes.Tag](tags)})
		return absent(err)
	},
	IgnoresCase: true,
}

// getPolicy reads a policy without its document. The key is an ARN or, in an import, a name.
func getPolicy(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Live[managedPolicy], error) {
	var p iamtypes.Policy
	var err error
	if arn.IsARN(k[0]) {
		p, err = readPolicy(ctx, s, k[0])
	} else if p, err = searchPolicy(ctx, s, k[0]); err == nil {
		p, err = readPolicy(ctx, s, aws.ToString(p.Arn))
	}
	if err != nil {
		return engine.Live[managedPolicy]{}, err
	}
	l := livePolicy(p)
	l.Tags = awsclient.TagMap(p.Tags)
	return l, nil
}

func readPolicy(ctx context.Context, s *awsclient.Session, name string) (iamtypes.Policy, error) {
	out, err := awsclient.IAM(s).GetPolicy(ctx, &iam.GetPolicyInput{PolicyArn: &name})
	if err != nil {
		return iamtypes.Policy{}, absent(err)
	}
	return *out.Policy, nil
}

// searchPolicy finds the policy with a name under any path. Names are unique in an account, without regard to case.
func searchPolicy(ctx context.Context, s *awsclient.Session, name string) (iamtypes.Policy, error) {
	for p, err := range awslist.Policies(ctx, s) {
		if err != nil || strings.EqualFold(aws.ToString(p.PolicyName), name) {
			return p, err
		}
	}
	return iamtypes.Policy{}, fmt.Errorf("%w: the account has no policy %s", engine.ErrNotFound, name)
}

// listPolicies shows no tags, descriptions or documents. fillPolicy adds them to the policies that are asked for.
func listPolicies(ctx context.Context, s *awsclient.Session, _ markers.Filter) iter.Seq2[engine.Live[managedPolicy], error] {
	return awsclient.Map(awslist.Policies(ctx, s), func(p iamtypes.Policy) (engine.Live[managedPolicy], error) { return livePolicy(p), nil })
}

func livePolicy(p iamtypes.Policy) engine.Live[managedPolicy] {
	l := engine.Live[managedPolicy]{Key: engine.Key{aws.ToString(p.Arn)}, Created: aws.ToTime(p.CreateDate), Partial: true}
	attrs.FromAWS(&l.Model, p)
	l.Model.Description, l.Model.NamePrefix = types.StringValue(aws.ToString(p.Description)), attrs.PrefixOf(aws.ToString(p.PolicyName))
	if name, err := arn.Parse(l.Key[0]); err == nil {
		l.Owner = name.AccountID // "aws" for an AWS managed policy
	}
	return l
}

// fillPolicy reads the policy again, because the model does not keep the ID of its default version.
func fillPolicy(ctx context.Context, s *awsclient.Session, l *engine.Live[managedPolicy]) error {
	p, err := readPolicy(ctx, s, l.Key[0])
	if err != nil {
		return err
	}
	if l.Model = livePolicy(p).Model; l.Tags == nil {
		l.Tags = awsclient.TagMap(p.Tags)
	}
	out, err := awsclient.IAM(s).GetPolicyVersion(ctx, &iam.GetPolicyVersionInput{PolicyArn: p.Arn, VersionId: p.DefaultVersionId})
	if err != nil {
		return err // not absent: IAM can show a policy before its version
	}
	l.Model.Document, err = decodePolicy(out.PolicyVersion.Document)
	return err
}

// takenNames has the policy names that a create has found in use. The policy may have another path than the planned one.
type takenNames struct{ sync.Map }

// findPolicyByName reads the ARN that the policy would get. It lists the account's policies only if that cannot settle it.
func findPolicyByName(ctx context.Context, s *awsclient.Session, plan *managedPolicy) (engine.Key, error) {
	name := plan.PolicyName.ValueString()
	var p iamtypes.Policy
	var err error
	if _, taken := awsclient.Kept[takenNames](s).Load(name); taken || s.Account == "" {
		p, err = searchPolicy(ctx, s, name)
	} else {
		path := cmp.Or(plan.Path.ValueString(), "/")
		p, err = readPolicy(ctx, s, arn.ARN{Partition: s.Partition, Service: "iam", AccountID: s.Account, Resource: "policy" + path + name}.String())
	}
	if err != nil {
		return nil, err
	}
	return engine.Key{aws.ToString(p.Arn)}, nil
}

func createPolicy(ctx context.Context, s *awsclient.Session, plan *managedPolicy, tags markers.Tags, _ engine.Token) (engine.Key, error) {
	in := &iam.CreatePolicyInput{PolicyDocument: attrs.PolicyText(plan.Document), Tags: awsclient.TagList[iamtypes.Tag](tags)}
	attrs.ToAWS(in, plan)
	out, err := awsclient.IAM(s).CreatePolicy(ctx, in)
	if nameTaken(err) {
		awsclient.Kept[takenNames](s).Store(plan.PolicyName.ValueString(), true)
	}
	if err != nil {
		return nil, err
	}
	return engine.Key{aws.ToString(out.Policy.Arn)}, nil
}

// maxVersions is how many versions a policy can have.
const maxVersions = 5

// spareVersions returns the versions other than the default one, the oldest first.
func spareVersions(ctx context.Context, s *awsclient.Session, policy *string) ([]iamtypes.PolicyVersion, error) {
	out, err := awsclient.IAM(s).ListPolicyVersions(ctx, &iam.ListPolicyVersionsInput{PolicyArn: policy}) // one page has all five
	if err != nil {
		return nil, absent(err)
	}
	spare := slices.DeleteFunc(out.Versions, func(v iamtypes.PolicyVersion) bool { return v.IsDefaultVersion })
	slices.SortStableFunc(spare, func(a, b iamtypes.PolicyVersion) int {
		return aws.ToTime(a.CreateDate).Compare(aws.ToTime(b.CreateDate))
	})
	return spare, nil
}

func deleteVersions(ctx context.Context, s *awsclient.Session, policy *string, versions []iamtypes.PolicyVersion) error {
	for _, v := range versions {
		_, err := awsclient.IAM(s).DeletePolicyVersion(ctx, &iam.DeletePolicyVersionInput{PolicyArn: policy, VersionId: v.VersionId})
		if err != nil && !awsclient.HasCode(err, noEntity) {
			return err
		}
	}
	return nil
}

func addPolicyVersion(ctx context.Context, s *awsclient.Session, k engine.Key, prior, plan *managedPolicy) error {
	if same, _ := plan.Document.StringSemanticEquals(ctx, prior.Document); same { // only the delay has changed
		return nil
	}
	spare, err := spareVersions(ctx, s, &k[0])
	if err == nil && len(spare)+1 >= maxVersions {
		err = deleteVersions(ctx, s, &k[0], spare[:1])
	}
	if err != nil {
		return err
	}
	delay := time.Duration(plan.Delay.ValueInt64()) * time.Millisecond
	out, err := awsclient.IAM(s).CreatePolicyVersion(ctx, &iam.CreatePolicyVersionInput{
		PolicyArn: &k[0], PolicyDocument: attrs.PolicyText(plan.Document), SetAsDefault: delay == 0,
	})
	if err != nil || delay == 0 {
		return absent(err)
	}
	select {
	case <-time.After(delay):
	case <-ctx.Done():
		return ctx.Err()
	}
	_, err = awsclient.IAM(s).SetDefaultPolicyVersion(ctx, &iam.SetDefaultPolicyVersionInput{PolicyArn: &k[0], VersionId: out.PolicyVersion.VersionId})
	return err
}

// deletePolicy deletes the earlier versions only if nothing else keeps IAM from deleting the policy, so that a policy that
// stays can still be rolled back.
func deletePolicy(ctx context.Context, s *awsclient.Session, k engine.Key, _ *managedPolicy) error {
	in := &iam.DeletePolicyInput{PolicyArn: &k[0]}
	_, conflict := awsclient.IAM(s).DeletePolicy(ctx, in)
	if !awsclient.HasCode(conflict, "DeleteConflict") {
		return absent(conflict)
	}
	p, err := readPolicy(ctx, s, k[0])
	if err != nil {
		return err
	}
	if aws.ToInt32(p.AttachmentCount)+aws.ToInt32(p.PermissionsBoundaryUsageCount) > 0 {
		return retryWhilePropagating(conflict)
	}
	spare, err := spareVersions(ctx, s, in.PolicyArn)
	if err = errors.Join(err, deleteVersions(ctx, s, in.PolicyArn, spare)); err != nil {
		return err
	}
	_, err = awsclient.IAM(s).DeletePolicy(ctx, in)
	return retryWhilePropagating(absent(err))
}

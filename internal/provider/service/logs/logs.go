// Package logs describes the resource types of the CloudWatch Logs API: log groups.
//
// CloudWatch Logs has no idempotency tokens, cannot filter a listing by tag, and returns the tags of one resource per call.
package logs

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"regexp"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs"
	logstypes "github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs/types"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awslist"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/service"
)

type logGroup struct {
	ARN                       types.String `tfsdk:"arn"`
	DeletionProtectionEnabled types.Bool   `tfsdk:"deletion_protection_enabled"`
	KmsKeyID                  types.String `tfsdk:"kms_key_id"`
	LogGroupClass             types.String `tfsdk:"log_group_class"`
	LogGroupName              types.String `tfsdk:"name"`
	NamePrefix                types.String `tfsdk:"name_prefix"`
	Retention                 types.Int64  `tfsdk:"retention_in_days"`
	SkipDestroy               types.Bool   `tfsdk:"skip_destroy"`
}

// groupNameLength is the longest name of a log group.
const groupNameLength = 512

// groupNamePattern matches the characters that names of log groups may have.
var groupNamePattern = regexp.MustCompile(`^[\w./#-]*$`)

const groupNameRule = "must consist of letters, digits and _./#-"

// LogGroup is a log group of CloudWatch Logs.
var LogGroup = engine.Of(engine.ResourceType[logGroup]{
	Name:    "cloudwatch_log_group",
	Service: "CloudWatch Logs",
	Doc: `A log group of CloudWatch Logs: log streams that share retention, encryption and access.

A refresh reads up to 50 groups in one call, and then their tags, a call
for each: CloudWatch Logs neither filters by tag nor lists tags. A create without ` + "`name`" + ` or with a count, and an import by address,
read the tags of every group of the region. An account-level retention policy shows as the group's own retention, and
every plan then as a change back.`,
	Tier:     engine.ByName,
	Identity: []engine.Part{{Attr: "name", Prefix: "name_prefix"}},
	Tags:     groupTags,
	ListsAll: true,
	Attrs: map[string]schema.Attribute{
		"arn": attrs.ComputedString("ARN of the log group, without the `:*` suffix."),
		"deletion_protection_enabled": attrs.OptionalComputedBool(
			"Whether the log group is protected from deletion. To turn it off, set `false`; if omitted, the current value is kept."),
		"kms_key_id": attrs.DefaultString("", "ARN of the KMS key that encrypts new events. Default none: AWS's own key.", attrs.IsARN()),
		"log_group_class": attrs.OptionalComputedString(
			"Class of the group: `STANDARD`, `INFREQUENT_ACCESS`, `DELIVERY` or `ESSENTIALS`. Default `STANDARD`.",
			attrs.OneOf(logstypes.LogGroupClass("").Values()...)),
		"name": attrs.OptionalComputedString("Name of the log group, up to 512 characters. Generated when unset.",
			attrs.Length(1, groupNameLength), attrs.Matches(groupNamePattern, groupNameRule), attrs.Conflicts("name_prefix")),
		"name_prefix": attrs.OptionalComputedString("Start of the generated name, up to 486 characters. Default `terraform-`.",
			attrs.Length(1, groupNameLength-attrs.SuffixLength), attrs.Matches(groupNamePattern, groupNameRule)),
		"retention_in_days": attrs.DefaultInt64(0,
			"Days that events are kept, one of AWS's steps from 1 to 3653. Default `0`: for ever, or two days in the class "+
				"`DELIVERY`, which has no other.",
			retention{attrs.OneOfInt64(0, 1, 3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400, 545, 731,
				1096, 1827, 2192, 2557, 2922, 3288, 3653)}),
		"skip_destroy": attrs.DefaultBool(false,
			"Whether a destroy keeps the group, as `tofu_on_destroy = \"keep\"` does. Default `false`."),
	},
	ConfigOnly: []string{"skip_destroy"},
	KeepFlag:   "skip_destroy",
	Get:        getLogGroup,
	List:       listLogGroups,
	Fill:       fillLogGroup,
	Create:     createLogGroup,
	Updates: []engine.Update[logGroup]{
		{Attrs: []string{"retention_in_days"}, Apply: setRetention},
		{Attrs: []string{"kms_key_id"}, Apply: setGroupKey},
		{Attrs: []string{"deletion_protection_enabled"}, Apply: setProtection},
		{Attrs: []string{"skip_destroy"}},
	},
	Delete:           deleteLogGroup,
	Exclusive:        true,
	IsAlreadyExists:  func(err error) bool { return awsclient.HasCode(err, "ResourceAlreadyExistsException") },
	IsRetryable:      busy,
	IsParentNotFound: tagsNotVisibleYet,
})

// retention accepts AWS's steps, and none in the class DELIVERY, whose events AWS keeps for two days.
type retention struct{ validator.Int64 }

func (r retention) ValidateInt64(ctx context.Context, req validator.Int64Request, resp *validator.Int64Response) {
	r.Int64.ValidateInt64(ctx, req, resp)
	var class types.String
	resp.Diagnostics.Append(req.Config.GetAttribute(ctx, path.Root("log_group_class"), &class)...)
	if req.ConfigValue.ValueInt64() != 0 && class.ValueString() == string(logstypes.LogGroupClassDelivery) {
		resp.Diagnostics.AddAttributeError(req.Path, "Invalid combination of arguments",
			"retention_in_days must be 0 or left out where log_group_class is DELIVERY: AWS keeps its events for two days.")
	}
}

func api(s *awsclient.Session) *cloudwatchlogs.Client { return awsclient.Logs(s) }

func absent(err error) error { return service.Absent(err, "ResourceNotFoundException") }

// busy reports whether another change of the same resource, such as its deletion, is in progress. An exhausted quota
// (LimitExceededException) is not temporary.
func busy(err error) bool { return awsclient.HasCode(err, "OperationAbortedException") }

// tagsNotVisibleYet reports whether a policy with tag conditions may not see a new group's tags yet. Setting the retention
// is the call that follows the create.
func tagsNotVisibleYet(err error) bool {
	return awsclient.DeniedAction(err) == "logs:PutRetentionPolicy"
}

func getLogGroup(ctx context.Context, s *awsclient.Session, k engine.Key) (engine.Live[logGroup], error) {
	g, err := findInBatch(ctx, s, k.String())
	if err != nil {
		return engine.Live[logGroup]{}, err
	}
	l := liveLogGroup(g)
	return l, fillLogGroup(ctx, s, &l)
}

// findLogGroup searches the groups whose names begin with name, because no call reads a single one.
func findLogGroup(ctx context.Context, s *awsclient.Session, name string) (logstypes.LogGroup, error) {
	for g, err := range awslist.LogGroups(ctx, s, &name) {
		if err != nil || aws.ToString(g.LogGroupName) == name {
			return g, absent(err)
		}
	}
	return logstypes.LogGroup{}, noSuchGroup(name)
}

func noSuchGroup(name string) error {
	return fmt.Errorf("%w: no log group is called %s", engine.ErrNotFound, name)
}

// listLogGroups leaves the tags out, which fillLogGroup adds.
func listLogGroups(ctx context.Context, s *awsclient.Session, _ markers.Filter) iter.Seq2[engine.Live[logGroup], error] {
	return awsclient.Map(awslist.LogGroups(ctx, s, nil), func(g logstypes.LogGroup) (engine.Live[logGroup], error) {
		l := liveLogGroup(g)
		l.Partial = true
		return l, nil
	})
}

// fillLogGroup adds the tags, which takes a call for each group.
func fillLogGroup(ctx context.Context, s *awsclient.Session, l *engine.Live[logGroup]) error {
	out, err := api(s).ListTagsForResource(ctx, &cloudwatchlogs.ListTagsForResourceInput{ResourceArn: attrs.Ptr(l.Model.ARN)})
	if err != nil {
		return absent(err)
	}
	l.Tags = out.Tags
	if l.Tags == nil {
		l.Tags = map[string]string{} // nil would mean that they were not read
	}
	return nil
}

func liveLogGroup(g logstypes.LogGroup) engine.Live[logGroup] {
	g.LogGroupClass = cmp.Or(g.LogGroupClass, logstypes.LogGroupClassStandard) // regions with one class alone leave it out
	l := engine.Live[logGroup]{
		Key: engine.Key{aws.ToString(g.LogGroupName)}, Created: time.UnixMilli(aws.ToInt64(g.CreationTime)).UTC(),
	}
	attrs.FromAWS(&l.Model, g)
	l.Model.ARN = types.StringValue(strings.TrimSuffix(aws.ToString(g.Arn), ":*"))
	l.Model.KmsKeyID = types.StringValue(aws.ToString(g.KmsKeyId))
	l.Model.NamePrefix = attrs.PrefixOf(aws.ToString(g.LogGroupName))
	l.Model.Retention = types.Int64Value(int64(aws.ToInt32(g.RetentionInDays)))
	if g.LogGroupClass == logstypes.LogGroupClassDelivery {
		// AWS shows 2, which no configuration may set, and rejects a call that sets or deletes it.
		l.Model.Retention = types.Int64Value(0)
	}
	return l
}

// groupTags writes the tags of log groups, which the ARN names without its end ":*".
var groupTags = service.Tagger{
	Remove: func(ctx context.Context, s *awsclient.Session, k engine.Key, keys []string) error {
		arn, err := groupARN(ctx, s, k)
		if err != nil {
			return err
		}
		_, err = api(s).UntagResource(ctx, &cloudwatchlogs.UntagResourceInput{ResourceArn: &arn, TagKeys: keys})
		return absent(err)
	},
	Set: func(ctx context.Context, s *awsclient.Session, k engine.Key, tags markers.Tags) error {
		arn, err := groupARN(ctx, s, k)
		if err != nil {
			return err
		}
		_, err = api(s).TagResource(ctx, &cloudwatchlogs.TagResourceInput{ResourceArn: &arn, Tags: tags})
		return absent(err)
	},
}

// groupARN returns the ARN for tag calls. With skip_requesting_account_id, it is read from the group.
func groupARN(ctx context.Context, s *awsclient.Session, k engine.Key) (string, error) {
	if s.Account != "" {
		return fmt.Sprintf("arn:%s:logs:%s:%s:log-group:%s", s.Partition, s.Region, s.Account, k), nil
	}
	g, err := findLogGroup(ctx, s, k.String())
	return strings.TrimSuffix(aws.ToString(g.Arn), ":*"), err
}

// createLogGroup leaves it to the engine to set the retention next.
func createLogGroup(ctx context.Context, s *awsclient.Session, plan *logGroup, tags markers.Tags, _ engine.Token) (engine.Key, error) {
	in := &cloudwatchlogs.CreateLogGroupInput{Tags: tags}
	attrs.ToAWS(in, plan)
	_, err := api(s).CreateLogGroup(ctx, in)
	return engine.Key{plan.LogGroupName.ValueString()}, err
}

func setRetention(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *logGroup) error {
	var err error
	if days := int32(plan.Retention.ValueInt64()); days > 0 { // #nosec G115 -- one of AWS's steps
		_, err = api(s).PutRetentionPolicy(ctx, &cloudwatchlogs.PutRetentionPolicyInput{LogGroupName: &k[0], RetentionInDays: &days})
	} else {
		_, err = api(s).DeleteRetentionPolicy(ctx, &cloudwatchlogs.DeleteRetentionPolicyInput{LogGroupName: &k[0]})
	}
	return absent(err)
}

// setGroupKey can use absent, because a missing key is reported as InvalidParameterException.
func setGroupKey(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *logGroup) error {
	var err error
	if key := attrs.Ptr(plan.KmsKeyID); key != nil {
		_, err = api(s).AssociateKmsKey(ctx, &cloudwatchlogs.AssociateKmsKeyInput{LogGroupName: &k[0], KmsKeyId: key})
	} else {
		_, err = api(s).DisassociateKmsKey(ctx, &cloudwatchlogs.DisassociateKmsKeyInput{LogGroupName: &k[0]})
	}
	return absent(err)
}

func setProtection(ctx context.Context, s *awsclient.Session, k engine.Key, _, plan *logGroup) error {
	_, err := api(s).PutLogGroupDeletionProtection(ctx, &cloudwatchlogs.PutLogGroupDeletionProtectionInput{
		LogGroupIdentifier: &k[0], DeletionProtectionEnabled: aws.Bool(plan.DeletionProtectionEnabled.ValueBool()),
	})
	return absent(err)
}

func deleteLogGroup(ctx context.Context, s *awsclient.Session, k engine.Key, _ *logGroup) error {
	_, err := api(s).DeleteLogGroup(ctx, &cloudwatchlogs.DeleteLogGroupInput{LogGroupName: &k[0]})
	return absent(err)
}

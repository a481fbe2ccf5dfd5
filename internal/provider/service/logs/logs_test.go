package logs

import (
	"errors"
	"strings"
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws"
	logstypes "github.com/aws/aws-sdk-go-v2/service/cloudwatchlogs/types"
	"github.com/aws/smithy-go"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

const groupPrefix = "arn:aws:logs:eu-west-1:111122223333:log-group:"

// page is an answer of DescribeLogGroups, with a token for a next page where that is asked for.
func page(more bool, names ...string) string {
	var groups []string
	for _, n := range names {
		groups = append(groups, `{"logGroupName":"`+n+`","arn":"`+groupPrefix+n+`:*"}`)
	}
	answer := `{"logGroups":[` + strings.Join(groups, ",") + `]`
	if more {
		answer += `,"nextToken":"more"`
	}
	return answer + "}"
}

// AWS shows two days for the class DELIVERY, which no configuration may ask for.
func TestRetentionOfDelivery(t *testing.T) {
	for class, want := range map[logstypes.LogGroupClass]int64{logstypes.LogGroupClassDelivery: 0, "": 2} {
		if l := liveLogGroup(logstypes.LogGroup{LogGroupClass: class, RetentionInDays: aws.Int32(2)}); l.Model.Retention.ValueInt64() != want {
			t.Errorf("%s: got %v", class, l.Model.Retention)
		}
	}
}

// AWS has no steps but its own, and none for the class DELIVERY. What is not known yet may be right.
func TestRetention(t *testing.T) {
	object := tftypes.Object{AttributeTypes: map[string]tftypes.Type{"log_group_class": tftypes.String}}
	of := schema.Schema{Attributes: map[string]schema.Attribute{"log_group_class": schema.StringAttribute{Optional: true}}}
	for _, tt := range []struct {
		days  types.Int64
		class any
		fails bool
	}{
		{types.Int64Value(7), "DELIVERY", true}, {types.Int64Value(0), "DELIVERY", false}, {types.Int64Null(), "DELIVERY", false},
		{types.Int64Value(7), "STANDARD", false}, {types.Int64Value(7), tftypes.UnknownValue, false}, {types.Int64Value(2), nil, true},
	} {
		config := tftypes.NewValue(object, map[string]tftypes.Value{"log_group_class": tftypes.NewValue(tftypes.String, tt.class)})
		var resp validator.Int64Response
		retention{attrs.OneOfInt64(0, 7)}.ValidateInt64(t.Context(), validator.Int64Request{
			Path: path.Root("retention_in_days"), ConfigValue: tt.days, Config: tfsdk.Config{Schema: of, Raw: config},
		}, &resp)
		if resp.Diagnostics.HasError() != tt.fails {
			t.Errorf("%s in the class %v: got %v", tt.days, tt.class, resp.Diagnostics)
		}
	}
}

// A group is searched among those whose names begin with its own. What is not on a page is gone only where all pages were read.
func TestGetLogGroup(t *testing.T) {
	const lost = "!ServiceUnavailableException later"
	for name, tt := range map[string]struct {
		pages []string
		tags  string
		gone  bool
		fails bool
	}{
		"on the second page":             {[]string{page(true, "app-2"), page(true, "app")}, `{"tags":{"tofu-estate":"prod"}}`, false, false},
		"without tags":                   {[]string{page(false, "app")}, "", false, false},
		"on none":                        {[]string{page(true, "app-1"), page(false, "application")}, "", true, true},
		"a page is lost":                 {[]string{page(true, "app-1"), lost}, "", false, true},
		"gone before its tags were read": {[]string{page(false, "app")}, "!ResourceNotFoundException gone", true, true},
		"tags that may not be read":      {[]string{page(false, "app")}, "!AccessDeniedException no", false, true},
	} {
		s, _ := canned.New(t, canned.Answers{"DescribeLogGroups": tt.pages, "ListTagsForResource": {tt.tags}})
		l, err := getLogGroup(t.Context(), s, engine.Key{"app"})
		if (err != nil) != tt.fails || errors.Is(err, engine.ErrNotFound) != tt.gone || err == nil && l.Tags == nil {
			t.Errorf("%s: got %+v, %v", name, l, err)
		}
	}
}

// A policy may go by tags that a group has had for a moment alone. That the group may not be made is a denial like any other.
func TestTooFresh(t *testing.T) {
	for action, want := range map[string]bool{"PutRetentionPolicy": true, "CreateLogGroup": false} {
		if err := (&smithy.GenericAPIError{Code: "AccessDeniedException", Message: "User: u is not authorized to perform: logs:" + action}); tagsNotVisibleYet(err) != want {
			t.Errorf("%v: should be borne: %t", err, want)
		}
	}
}

// The emulator has neither keys nor protection. That a key is missing is no absence of the group.
func TestUpdates(t *testing.T) {
	arn := "arn:aws:kms:eu-west-1:111122223333:key/1"
	s, server := canned.New(t, canned.Answers{
		"AssociateKmsKey": {"", "!InvalidParameterException no such key"}, "DisassociateKmsKey": {""}, "PutLogGroupDeletionProtection": {""},
	})
	ctx, k, with, without := t.Context(), engine.Key{"app"}, &logGroup{KmsKeyID: types.StringValue(arn)}, &logGroup{KmsKeyID: types.StringValue("")}
	err := errors.Join(setGroupKey(ctx, s, k, nil, with), setGroupKey(ctx, s, k, nil, without), setProtection(ctx, s, k, nil, &logGroup{DeletionProtectionEnabled: types.BoolValue(true)}))
	if err != nil {
		t.Error(err)
	}
	if err := setGroupKey(ctx, s, k, nil, with); err == nil || errors.Is(err, engine.ErrNotFound) {
		t.Errorf("a missing key: got %v, want the error alone", err)
	}
	associate := `AssociateKmsKey {"kmsKeyId":"` + arn + `","logGroupName":"app"}`
	server.Want(associate, `DisassociateKmsKey {"logGroupName":"app"}`,
		`PutLogGroupDeletionProtection {"deletionProtectionEnabled":true,"logGroupIdentifier":"app"}`, associate)
}

// A group is tagged by its ARN. A provider that was told not to ask for its account asks the group.
func TestTags(t *testing.T) {
	s, server := canned.New(t, canned.Answers{"UntagResource": {""}, "TagResource": {""}, "DescribeLogGroups": {page(false, "app"), "!AccessDeniedException no"}})
	k := engine.Key{"app"}
	if err := groupTags.Write(t.Context(), s, k, nil, []string{"old"}); err != nil {
		t.Error(err)
	}
	s.Account = ""
	if err := groupTags.Write(t.Context(), s, k, markers.Tags{"a": "1"}, nil); err != nil {
		t.Error(err)
	}
	if err := groupTags.Write(t.Context(), s, k, markers.Tags{"a": "1"}, nil); !awsclient.IsDenied(err) {
		t.Errorf("got %v, want the denial", err)
	}
	const ask = `DescribeLogGroups {"logGroupNamePrefix":"app"}`
	server.Want(`UntagResource {"resourceArn":"`+groupPrefix+`app","tagKeys":["old"]}`, ask,
		`TagResource {"resourceArn":"`+groupPrefix+`app","tags":{"a":"1"}}`, ask)
}

package awsclient

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	awsbase "github.com/hashicorp/aws-sdk-go-base/v2"
	"github.com/zclconf/go-cty/cty"
)

type arguments = map[string]cty.Value

func TestDecodeConfigAcceptsEvaluatedBlocks(t *testing.T) {
	url, null := cty.StringVal("http://127.0.0.1:1"), cty.NullVal(cty.String)
	got, err := DecodeConfig(cty.ObjectVal(arguments{
		"secret_key":              cty.StringVal("s").Mark("sensitive"),
		"profile":                 cty.UnknownVal(cty.String),
		"max_retries":             cty.StringVal("3"),
		"skip_metadata_api_check": cty.True,
		"allowed_account_ids":     cty.TupleVal([]cty.Value{cty.NumberIntVal(1), null}),
		"assume_role":             cty.ObjectVal(arguments{"role_arn": cty.StringVal("r"), "duration": cty.StringVal("")}),
		"endpoints":               cty.SetVal([]cty.Value{cty.ObjectVal(arguments{"sqs": url, "s3": null, "future": url})}),
		"tag_policy_compliance":   cty.StringVal("error"),
	}))
	want := Config{
		Config:            awsbase.Config{SecretKey: "s", MaxRetries: 3, AssumeRole: []awsbase.AssumeRole{{RoleARN: "r"}}},
		AllowedAccountIDs: []string{"1"}, SkipMetadataAPICheck: new(true), Endpoints: map[string]string{"sqs": url.AsString()},
	}
	if diff := cmp.Diff(want, got); err != nil || diff != "" {
		t.Errorf("error %v, difference:\n%s", err, diff)
	}
}

func TestDecodeConfigNamesTheInvalidArgument(t *testing.T) {
	roles := cty.TupleVal([]cty.Value{cty.EmptyObjectVal, cty.ObjectVal(arguments{"policy_arns": cty.True})})
	_, err := DecodeConfig(cty.ObjectVal(arguments{"assume_role": roles}))
	if e, ok := errors.AsType[*ConfigError](err); !ok || e.Block != "assume_role" || e.Index != 1 || e.Argument != "policy_arns" {
		t.Errorf("got %#v", err)
	}
}

func TestDecodeConfigIgnoresBlocksWithoutARole(t *testing.T) {
	role := func(name cty.Value) cty.Value {
		return cty.ObjectVal(arguments{"role_arn": name, "policy_arns": cty.SetValEmpty(cty.String)})
	}
	null, empty, unknown := role(cty.NullVal(cty.String)), role(cty.StringVal("")), role(cty.UnknownVal(cty.String))
	session := cty.ObjectVal(arguments{"session_name": cty.StringVal("ci")})
	for name, c := range map[string]struct {
		block     string
		nested    []cty.Value
		isIgnored bool
	}{
		"null role":           {roleBlock, []cty.Value{null}, true},
		"empty role":          {roleBlock, []cty.Value{empty}, true},
		"only a session name": {roleBlock, []cty.Value{session}, true},
		"unknown role":        {roleBlock, []cty.Value{unknown}, false},
		"gap in a chain":      {roleBlock, []cty.Value{null, role(cty.StringVal("r"))}, false},

		"null web identity":         {webIdentityBlock, []cty.Value{null}, true},
		"empty web identity":        {webIdentityBlock, []cty.Value{empty}, true},
		"unknown web identity":      {webIdentityBlock, []cty.Value{unknown}, false},
		"role from the environment": {webIdentityBlock, []cty.Value{session}, false},
	} {
		got, err := DecodeConfig(cty.ObjectVal(arguments{c.block: cty.TupleVal(c.nested)}))
		if isIgnored := len(got.AssumeRole) == 0 && got.AssumeRoleWithWebIdentity == nil; err != nil || isIgnored != c.isIgnored {
			t.Errorf("%s: ignored %t, error %v", name, isIgnored, err)
		}
	}
}

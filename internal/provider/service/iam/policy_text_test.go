package iam

import (
	"errors"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
	"github.com/tofu-estate/terraform-provider-estate/internal/provider/engine"
	"github.com/tofu-estate/terraform-provider-estate/internal/testing/canned"
)

func TestPolicyTextSentToIAM(t *testing.T) {
	for written, sent := range map[string]string{
		"\n  {\n    \"Version\": \"2012-10-17\",\n    \"Statement\": []\n  }\n": `{"Version":"2012-10-17","Statement":[]}`,
		`{"Id":"a","Statement":{"Sid":"Version"},"Version":"2008-10-17"}`:       `{"Version":"2008-10-17","Id":"a","Statement":{"Sid":"Version"}}`,
		` {"Statement": {"b": "x  <y>", "a": 12345678901234567890}}`:            `{"Statement":{"b":"x  <y>","a":12345678901234567890}}`,
		` {"Statement": [1], "Statement": [2]}`:                                 `{"Statement":[1],"Statement":[2]}`,
	} {
		s, server := canned.New(t, canned.Answers{"CreateRole": {""}, "UpdateAssumeRolePolicy": {""}, "PutRolePolicy": {"", ""}})
		name, text, key := types.StringValue("app"), attrs.Policy{}.FromAWS(written), engine.Key{"app"}
		trusted, inline := &role{RoleName: name, TrustPolicy: text}, &rolePolicy{RoleName: name, PolicyName: name, PolicyDocument: text}
		_, roleErr := createRole(t.Context(), s, trusted, nil, "")
		_, policyErr := createRolePolicy(t.Context(), s, inline, nil, "")
		if err := errors.Join(roleErr, policyErr, setRoleTrust(t.Context(), s, key, nil, trusted), setRolePolicy(t.Context(), s, key, nil, inline)); err != nil {
			t.Fatal(err)
		}
		for _, call := range server.Calls() {
			if !strings.Contains(call, "PolicyDocument="+sent+" ") {
				t.Errorf("got the call %s, want the document %s", call, sent)
			}
		}
	}
}

func TestPolicyTextReadFromIAM(t *testing.T) {
	for stored, read := range map[string]string{
		`{"Version":"2012-10-17","Statement":[]}`:    `{"Statement":[],"Version":"2012-10-17"}`,
		`{"Version": "2012-10-17", "Statement": []}`: `{"Version": "2012-10-17", "Statement": []}`,
	} {
		if got, err := decodePolicy(&stored); err != nil || got.ValueString() != read {
			t.Errorf("%s is read as %s, %v", stored, got, err)
		}
	}
}

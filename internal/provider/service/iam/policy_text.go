package iam

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/provider/attrs"
)

// policyText returns a policy in the form that is sent to IAM: compact, with Version first and Statement last. IAM
// rejects leading white space, and some documents in which Version follows Statement, as it does after jsonencode.
// Strings and numbers keep their spelling. Text that is not one JSON object with distinct keys is left for IAM to judge.
func policyText(p attrs.Policy) *string {
	var compact bytes.Buffer
	var members map[string]json.RawMessage
	if json.Compact(&compact, []byte(p.ValueString())) != nil || json.Unmarshal(compact.Bytes(), &members) != nil {
		return attrs.Ptr(p)
	}
	rank := map[string]int{"Version": -1, "Statement": 1}
	names := slices.Sorted(maps.Keys(members))
	slices.SortStableFunc(names, func(a, b string) int { return rank[a] - rank[b] })
	var parts []string
	for _, name := range names {
		parts = append(parts, `"`+name+`":`+string(members[name]))
	}
	text := "{" + strings.Join(parts, ",") + "}"
	if len(text) != compact.Len() { // a key is repeated or escaped
		text = compact.String()
	}
	return &text
}

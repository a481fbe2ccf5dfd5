package attrs

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
)

// PolicyText returns a policy in the form that is sent to AWS: compact, with Version first and Statement last. IAM
// rejects leading white space, and some documents in which Version follows Statement, as it does after jsonencode.
// Strings and numbers keep their spelling. Text that is not one JSON object with distinct keys is left for IAM to judge.
func PolicyText(p Policy) *string {
	return new(reordered(p.ValueString(), versionFirst))
}

// StoredPolicy converts a policy that AWS returned.
func StoredPolicy(text string) Policy { return Policy{}.FromAWS(inJSONEncodeOrder(text)) }

// inJSONEncodeOrder undoes the reordering of PolicyText, so that an import or a recovery stores what jsonencode gives.
// Text in any other form is returned as it is.
func inJSONEncodeOrder(text string) string {
	if text != reordered(text, versionFirst) {
		return text
	}
	return reordered(text, strings.Compare)
}

func versionFirst(a, b string) int {
	rank := map[string]int{"Version": -1, "Statement": 1}
	return cmp.Or(rank[a]-rank[b], strings.Compare(a, b))
}

// reordered returns a JSON object in compact form, with its own keys in an order.
func reordered(policy string, order func(a, b string) int) string {
	var compact bytes.Buffer
	var members map[string]json.RawMessage
	if json.Compact(&compact, []byte(policy)) != nil || json.Unmarshal(compact.Bytes(), &members) != nil {
		return policy
	}
	var parts []string
	for _, name := range slices.SortedFunc(maps.Keys(members), order) {
		parts = append(parts, `"`+name+`":`+string(members[name]))
	}
	text := "{" + strings.Join(parts, ",") + "}"
	if len(text) != compact.Len() { // a key is repeated or escaped
		text = compact.String()
	}
	return text
}

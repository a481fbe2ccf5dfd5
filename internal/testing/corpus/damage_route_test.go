package main

import (
	"testing"

	"github.com/vmihailenco/msgpack/v5"
)

func TestTruthAfterDamage(t *testing.T) {
	const kept, added = `module.m["a.b]"].aws_lambda_permission.kept[0]`, "aws_eip.ip" + addedSuffix
	lost := map[string]storedInstance{
		kept:             {"aws_lambda_permission", map[string]any{"id": "Invoke", "statement_id": "Invoke", "function_name": "api"}},
		"aws_eip.ip":     {"aws_eip", map[string]any{"id": "eipalloc-1"}},
		"random_id.name": {"random_id", nil},
	}
	planned := plan{kept: {}, added: {}, "random_id.name": {}, "data.aws_region.here": {}}
	done := []damage{{".", "aws_eip.ip", blockRemoved}, {".", added, blockAdded}, {"m", "aws_lambda_permission.kept", nameChanged}}
	truth, err := truthAfterDamage(lost, planned, done)
	must(t, err)
	equal(t, truth, groundTruth{kept: {ids: []string{"api/Invoke"}}, added: nil})
	for i, unexplained := range [][]damage{done[1:], done[:1]} {
		if _, err := truthAfterDamage(lost, planned, unexplained); err == nil {
			t.Errorf("case %d: an instance came or went without an added or removed block, and there is no error", i)
		}
	}

	failed := step{diagnostics: []diagnostic{{Severity: "error", Address: kept}, {Severity: "warning", Address: added}}}
	equal(t, rejectedBlocks(failed, done), []string{"aws_lambda_permission.kept"})
}

func TestOnlyTwoKnownValuesConflict(t *testing.T) {
	type object = map[string]any
	unknown := msgpack.RawMessage{0xd4, 0, 0}
	encode := func(o object) []byte {
		encoded, err := msgpack.Marshal(o)
		must(t, err)
		return encoded
	}
	live := object{"bucket": "theirs", "tags": object{"Stage": "test"}, "tags_all": object{"Stage": "test", "Team": "a"}}
	for _, test := range []struct {
		configured object
		want       []string
	}{
		{object{"bucket": "theirs", "tags": nil, "tags_all": object{"Team": "a", "Owner": "b"}}, nil},
		{object{"bucket": unknown, "tags": object{"Stage": unknown}, "tags_all": unknown}, nil},
		{object{"bucket": "ours"}, []string{`bucket is "theirs", and the code has "ours".`}},
		{object{"tags": object{"Stage": "live"}, "tags_all": unknown}, []string{`The tag Stage is "test", and the code has "live".`}},
		{object{"tags_all": object{"Team": "b"}}, []string{`The tag Team is "a", and the code has "b".`}},
	} {
		before, after, err := beforeAndAfter([][]byte{encode(live), encode(test.configured)})
		must(t, err)
		equal(t, conflicts("aws_s3_bucket", before, after), test.want)
	}
}

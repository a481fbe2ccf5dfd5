package awstypes

import "testing"

func TestTableItemID(t *testing.T) {
	const item = `{"user": {"S": "ann"}, "day": {"N": "7"}, "other": {"L": [{"S": "private"}]}}`
	for _, c := range []struct{ item, hashKey, rangeKey, want string }{
		{item, "user", "", "t|user|ann"},
		{item, "user", "day", "t|user|ann|7"},
		{item, "absent", "", ""},
		{item, "user", "(unknown)", ""},
		{"{", "user", "", ""},
	} {
		arguments := map[string]string{"table_name": "t", "item": c.item, "hash_key": c.hashKey, "range_key": c.rangeKey}
		values := func(name string) (string, bool) { return arguments[name], arguments[name] != "(unknown)" }
		if got := Fill(Of("aws_dynamodb_table_item").StateID, values); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

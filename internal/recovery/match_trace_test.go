package recovery

import (
	"slices"
	"strconv"
	"testing"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

func TestValuesAtALink(t *testing.T) {
	t.Parallel()
	id := func(n int) string { return tokenStem + strconv.Itoa(n) + "x" }
	mapping := func(subnet, address string) values { return values{"subnet": subnet, "address": address} }
	for name, c := range map[string]struct {
		configured, live any
		want             []string
		isLoose          bool
	}{
		"in a text":   {"https://" + id(0) + "/x", "https://a/x", []string{"a"}, false},
		"other text":  {"https://" + id(0) + "/x", "https://a/y", nil, false},
		"in a list":   {[]any{id(0), id(1), "known"}, []any{"known", "b", "a"}, []string{"a", "b"}, false},
		"longer list": {[]any{id(0)}, []any{"b", "a"}, []string{"a", "b"}, true},
		"in a block": {
			[]any{mapping("s1", id(0)), mapping("s2", id(1))}, []any{mapping("s2", "b"), mapping("s1", "a")}, []string{"a"}, false,
		},
		"in identical blocks": {
			[]any{mapping("s", id(0)), mapping("s", id(1))}, []any{mapping("s", "b"), mapping("s", "a")}, []string{"a", "b"}, false,
		},
	} {
		config := object(t, values{"argument": c.configured})
		m := &matcher{run: &run{}, trace: trace{
			origins: []origin{{"first", "id"}, {"second", "id"}}, configs: map[string]tfvalue.Object{"user": config},
			to: map[string][]link{}, from: map[string][]string{},
		}}
		m.trace.addLinks("user", "argument", tfvalue.LeavesOf(config["argument"]))
		all, isLoose, _ := m.valuesAt(m.trace.to["first"][0], "first", object(t, values{"argument": c.live}))
		var got []string
		for _, value := range all {
			got = append(got, value.text)
		}
		if slices.Sort(got); !slices.Equal(got, c.want) || isLoose != c.isLoose {
			t.Errorf("%s: got %q and %t, want %q and %t", name, got, isLoose, c.want, c.isLoose)
		}
	}
}

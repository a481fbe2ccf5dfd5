package match

import (
	"slices"
	"strconv"
	"testing"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

type attributes = map[string]any

func object(t *testing.T, v attributes) tfvalue.Object {
	t.Helper()
	raw, err := msgpack.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return tfvalue.AsObject(raw)
}

func TestValuesAtALink(t *testing.T) {
	t.Parallel()
	id := func(n int) string { return tokenStem + strconv.Itoa(n) + "x" }
	mapping := func(subnet, address string) attributes { return attributes{"subnet": subnet, "address": address} }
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
		config := object(t, attributes{"argument": c.configured})
		trace := &Trace{Origins: []Origin{{"first", "id"}, {"second", "id"}}, Referrers: []Referrer{{"user", config}}}
		all, isLoose, _ := newSolver(nil, Graph{Trace: trace}, nil, Policy{}).valuesAt(trace.to["first"][0], "first", object(t, attributes{"argument": c.live}))
		var got []string
		for _, value := range all {
			got = append(got, value.Text)
		}
		if slices.Sort(got); !slices.Equal(got, c.want) || isLoose != c.isLoose {
			t.Errorf("%s: got %q and %t, want %q and %t", name, got, isLoose, c.want, c.isLoose)
		}
	}
}

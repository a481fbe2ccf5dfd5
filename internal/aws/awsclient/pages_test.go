package awsclient

import (
	"context"
	"errors"
	"slices"
	"testing"
)

// fakePager is a Pager over pages; nil is one that fails.
type fakePager struct{ pages [][]string }

func (b *fakePager) HasMorePages() bool { return len(b.pages) > 0 }

func (b *fakePager) NextPage(context.Context, ...func(*struct{})) ([]string, error) {
	page := b.pages[0]
	if b.pages = b.pages[1:]; page == nil {
		return nil, errors.New("lost")
	}
	return page, nil
}

// A listing goes on after an empty page, and a lost page ends it with the error: what is missing must not look gone.
func TestPages(t *testing.T) {
	same := func(page []string) []string { return page }
	all, err := All(Pages(t.Context(), &fakePager{[][]string{{"a"}, {}, {"b"}}}, same))
	if err != nil || !slices.Equal(all, []string{"a", "b"}) {
		t.Errorf("got %q, %v", all, err)
	}
	upper := Map(Pages(t.Context(), &fakePager{[][]string{{"a"}, nil, {"b"}}}, same), func(s string) (string, error) { return s + s, nil })
	if all, err = All(upper); err == nil || !slices.Equal(all, []string{"aa"}) {
		t.Errorf("got %q, %v; want the first page and an error", all, err)
	}
}

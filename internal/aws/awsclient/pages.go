package awsclient

import (
	"context"
	"errors"
	"iter"

	"github.com/tofu-estate/terraform-provider-estate/internal/lib/bounded"
)

// Pager is an SDK paginator with the output type O and the options type P.
type Pager[O, P any] interface {
	HasMorePages() bool
	NextPage(ctx context.Context, options ...func(*P)) (O, error)
}

// ErrPageLimit ends a listing that has more pages than LimitPages allows.
var ErrPageLimit = errors.New("the listing has too many pages")

// pageLimit is the context key of LimitPages.
type pageLimit struct{}

// LimitPages returns a context in which each listing fails after n pages, for a caller that has a cheaper way to read
// a few resources of a large account.
func LimitPages(ctx context.Context, n int) context.Context {
	return context.WithValue(ctx, pageLimit{}, n)
}

// IsLimited reports whether listings have a page limit.
func IsLimited(ctx context.Context) bool { return ctx.Value(pageLimit{}) != nil }

// Pages yields the items of every page, up to the first error or the limit of bounded.Run. An empty page does not end it.
func Pages[O, P, T any](ctx context.Context, p Pager[O, P], items func(O) []T) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		var none T
		limit, limited := ctx.Value(pageLimit{}).(int)
		count := bounded.Counter(ctx)
		for n := 0; p.HasMorePages(); n++ {
			if limited && n >= limit {
				yield(none, ErrPageLimit)
				return
			}
			if err := count(); err != nil {
				yield(none, err)
				return
			}
			page, err := p.NextPage(ctx)
			if err != nil {
				yield(none, err)
				return
			}
			for _, item := range items(page) {
				if !yield(item, nil) {
					return
				}
			}
		}
	}
}

// Map converts the items of a listing, up to the first error.
func Map[T, U any](found iter.Seq2[T, error], to func(T) (U, error)) iter.Seq2[U, error] {
	return func(yield func(U, error) bool) {
		for item, err := range found {
			var out U
			if err == nil {
				out, err = to(item)
			}
			if !yield(out, err) || err != nil {
				return
			}
		}
	}
}

// Each calls do for every item of a listing, up to the first error.
func Each[T any](found iter.Seq2[T, error], do func(T)) error {
	for item, err := range found {
		if err != nil {
			return err
		}
		do(item)
	}
	return nil
}

// All collects a listing. With an error it returns a partial result.
func All[T any](found iter.Seq2[T, error]) ([]T, error) {
	var all []T
	err := Each(found, func(item T) { all = append(all, item) })
	return all, err
}

// First returns the first item of a listing, and reads no page after that item's.
func First[T any](listing iter.Seq2[T, error]) (item T, found bool, _ error) {
	for first, err := range listing {
		return first, err == nil, err
	}
	return item, false, nil
}

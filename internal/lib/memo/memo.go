// Package memo computes a result once for each name, however many goroutines ask for it. Its functions differ in what
// they do with an error.
package memo

import (
	"context"
	"crypto/sha256"
	"sync"
)

// Cache has results by their type and name. The zero value is empty, and it is safe for concurrent use.
type Cache struct{ entries sync.Map }

// key is the hash of a name, which can be as large as a resource's whole value.
type key[T any] [sha256.Size]byte

func keyOf[T any](name string) key[T] { return sha256.Sum256([]byte(name)) }

type entry[T any] struct {
	done  chan struct{}
	value T
	err   error
	// valid is unset if the callers that waited have to compute the result themselves.
	valid bool
}

// Value returns what compute returned at the first call.
func Value[T any](c *Cache, name string, compute func() T) T {
	value, _ := Get(c, name, func() (T, error) { return compute(), nil })
	return value
}

// Get is Value for work that can fail. It keeps the error, so that a denied call is not repeated for every resource.
func Get[T any](c *Cache, name string, compute func() (T, error)) (T, error) {
	return GetContext(context.Background(), c, name, compute)
}

// GetContext is Get for work that ends with ctx. An error after that is not kept, and other callers try for themselves.
func GetContext[T any](ctx context.Context, c *Cache, name string, compute func() (T, error)) (T, error) {
	return get(ctx, c, keyOf[T](name), compute, true)
}

// Try is Get, except that an error goes only to the callers that were waiting for it. The next one tries again.
func Try[T any](c *Cache, name string, compute func() (T, error)) (T, error) {
	return get(context.Background(), c, keyOf[T](name), compute, false)
}

func get[T any](ctx context.Context, c *Cache, k key[T], compute func() (T, error), keepErrors bool) (T, error) {
	for {
		stored, loaded := c.entries.Load(k)
		if !loaded {
			stored, loaded = c.entries.LoadOrStore(k, &entry[T]{done: make(chan struct{})})
		}
		e, _ := stored.(*entry[T]) // the key has the type
		if !loaded {
			return e.fill(ctx, compute, func() {
				if !e.valid || e.err != nil && !keepErrors {
					c.entries.CompareAndDelete(k, e)
				}
			})
		}
		select {
		case <-e.done:
			if e.valid {
				return e.value, e.err
			}
		case <-ctx.Done():
			var none T
			return none, ctx.Err()
		}
	}
}

// fill computes the entry. It calls settle before the waiting callers go on, also if compute panics.
func (e *entry[T]) fill(ctx context.Context, compute func() (T, error), settle func()) (T, error) {
	defer close(e.done)
	defer settle()
	e.value, e.err = compute()
	e.valid = e.err == nil || ctx.Err() == nil
	return e.value, e.err
}

// Remove forgets a name. It returns the value, if there is one, after waiting for it.
func Remove[T any](c *Cache, name string) (value T) {
	stored, _ := c.entries.LoadAndDelete(keyOf[T](name))
	if e, ok := stored.(*entry[T]); ok {
		<-e.done
		return e.value
	}
	return value
}

// Clear forgets everything.
func (c *Cache) Clear() { c.entries.Clear() }

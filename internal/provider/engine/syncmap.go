package engine

import "sync"

// syncMap is a typed sync.Map. Its zero value is empty.
type syncMap[K comparable, V any] struct{ m sync.Map }

func (r *syncMap[K, V]) get(key K) (V, bool) {
	v, ok := r.m.Load(key)
	is, _ := v.(V)
	return is, ok
}

func (r *syncMap[K, V]) has(key K) bool {
	_, ok := r.m.Load(key)
	return ok
}

// first sets a value, and reports whether the key was new.
func (r *syncMap[K, V]) first(key K, v V) bool {
	_, had := r.put(key, v)
	return !had
}

// put sets a value, and returns the previous one.
func (r *syncMap[K, V]) put(key K, v V) (V, bool) {
	old, had := r.m.Swap(key, v)
	was, _ := old.(V)
	return was, had
}

// orPut returns the value of a key, and stores the result of first if there is none.
func (r *syncMap[K, V]) orPut(key K, first func() V) V {
	v, ok := r.m.Load(key)
	if !ok {
		v, _ = r.m.LoadOrStore(key, first())
	}
	is, _ := v.(V)
	return is
}

func (r *syncMap[K, V]) drop(key K) { r.m.Delete(key) }

// find returns any value that satisfies fits.
func (r *syncMap[K, V]) find(fits func(K, V) bool) (found V, ok bool) {
	r.m.Range(func(k, v any) bool {
		key, _ := k.(K)
		if found, _ = v.(V); fits(key, found) {
			ok = true
		}
		return !ok
	})
	return found, ok
}

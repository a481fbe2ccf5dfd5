package recovery

import (
	"crypto/sha256"
	"sync"
)

// memo computes a result once for each name. It keeps only the hash of a name, which can be a whole resource value.
// It is safe for concurrent use.
type memo[T any] struct {
	mu      sync.Mutex
	results map[[sha256.Size]byte]func() (T, error)
}

func (m *memo[T]) get(name string, compute func() (T, error)) (T, error) {
	key := sha256.Sum256([]byte(name))
	m.mu.Lock()
	if m.results == nil {
		m.results = map[[sha256.Size]byte]func() (T, error){}
	}
	if m.results[key] == nil {
		m.results[key] = sync.OnceValues(compute)
	}
	result := m.results[key]
	m.mu.Unlock()
	return result()
}

// remove forgets a name and returns its value, if it has one.
func (m *memo[T]) remove(name string) (value T) {
	key := sha256.Sum256([]byte(name))
	m.mu.Lock()
	defer m.mu.Unlock()
	if result := m.results[key]; result != nil {
		value, _ = result() // get has returned the error
	}
	delete(m.results, key)
	return value
}

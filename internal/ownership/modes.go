package ownership

// OnExisting is a value of on_existing: what a create does if its resource already exists.
type OnExisting string

// The values of on_existing.
const (
	// ExistingAdopt adopts the resource if its tags identify it. It is the default.
	ExistingAdopt OnExisting = "adopt"
	// ExistingError fails.
	ExistingError OnExisting = "error"
	// ExistingCreate creates a second resource.
	ExistingCreate OnExisting = "create"
)

// The values of tofu_on_destroy.
const (
	// DestroyDelete deletes the resource. It is the default.
	DestroyDelete = "delete"
	// DestroyRelease keeps the resource and removes its ownership tags.
	DestroyRelease = "release"
	// DestroyKeep keeps the resource and its ownership tags.
	DestroyKeep = "keep"
	// DestroyRefuse fails.
	DestroyRefuse = "refuse"
)

// OnExistingValues returns the values of on_existing, the default first.
func OnExistingValues() []string {
	return []string{string(ExistingAdopt), string(ExistingError), string(ExistingCreate)}
}

// OnDestroyValues returns the values of tofu_on_destroy, the default first.
func OnDestroyValues() []string {
	return []string{DestroyDelete, DestroyRelease, DestroyKeep, DestroyRefuse}
}

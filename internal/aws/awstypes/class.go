package awstypes

// Class is how a resource is found after its state is lost.
type Class string

// The classes of resource types.
const (
	// ByTag means that the resource's own ownership tags identify it.
	ByTag Class = "by tag"
	// ByArguments means that the configuration identifies it, and no tag tells its owner.
	ByArguments Class = "by arguments"
	// ThroughParent means that the configuration identifies it within a parent, whose tags tell its owner.
	ThroughParent Class = "through its parent"
	// NotRecoverable means that it must be imported or created again.
	NotRecoverable Class = "not recoverable"
)

// Classify returns a type's class and, if it is not recoverable, the reason.
func Classify(typeName string, s Schema) (class Class, reason string) {
	t, taggable := Derive(typeName, s), s.Taggable(typeName)
	switch {
	case taggable && t.TagUpdate != Shared && t.TagUpdate != Replaces:
		return ByTag, ""
	case taggable && len(t.NamedBy) > 0:
		return ByArguments, ""
	case t.TagUpdate == Replaces:
		return NotRecoverable, "it gets no ownership tags, because a change of tags replaces it"
	case t.Secret:
		return NotRecoverable, "AWS returns its secret only once"
	case t.Unrecoverable != "":
		return NotRecoverable, t.Unrecoverable
	case t.HasLookup() && t.Parent != "":
		return ThroughParent, ""
	case t.HasLookup():
		return ByArguments, ""
	}
	return NotRecoverable, "it takes no tags, and no lookup gives its import ID"
}

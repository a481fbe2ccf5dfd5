package problem

import "fmt"

// Holder is a CloudFormation stack or another estate. Unlike other owners, it can hand its resources over: an import block for
// one of them releases them all, so that they are matched like resources without an owner.
type Holder struct {
	// ID is the same for the resources that one answer releases.
	ID string
	// Name is a noun phrase, such as `the estate "shop"`.
	Name string
	// LetGo has the sentences that say what to do there, so that the holder does not delete a resource that was imported here.
	LetGo string
	// IsOfParent is set if the holder has only the parent of a resource, as with a record in a shared zone. An import block for
	// such a resource releases nothing else.
	IsOfParent bool
}

// HeldBy returns the problem of an instance whose resource a holder has. The user decides whether to take the resource over.
func HeldBy(h Holder, reason string) *Problem {
	p := ManagedOtherwise(reason)
	p.Holder, p.HasOwnAdvice = &h, true
	p.Choices = []Choice{
		Say("Check the variables, the workspace and the AWS account."),
		Say("To take that resource over from " + h.Name + ", add an import block for it and " + Again).As(ToImport),
	}
	return p
}

// Offer is a sentence that says what an import block would release, or "".
func (h *Holder) Offer() string {
	if h == nil || h.IsOfParent {
		return ""
	}
	return fmt.Sprintf("An import block for one resource of %s releases its other resources too.", h.Name)
}

package match

import "github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem"

// Policy is how much evidence a run asks for, and what it does with a proposal.
type Policy struct {
	Command Command
	// IgnoresTags is set if ownership tags neither identify a resource nor exclude it.
	IgnoresTags bool
	// AcceptsProposals is set if proposals become matches.
	AcceptsProposals bool
	// Deployment, if set, has recover check that the variables are those of the lost state.
	Deployment *Deployment
}

// Command selects the rows of the table of rules. Its value is the name of the command.
type Command string

// The commands.
const (
	// Recover asks the user nothing. It takes only what ownership tags prove, and what follows from that.
	Recover Command = "recover"
	// Import also finds resources without ownership tags, and leaves the doubtful ones to the user.
	Import Command = "import"
)

// isOpen reports whether the rules after the lookups may still find the resource of an instance.
func (p Policy) isOpen(i *Instance, d *Decision) bool {
	switch {
	case !i.isAWS() || i.Stored != nil || d.Match != nil || d.Problem == nil || d.IsWithdrawn || i.IsNew || i.IsAnswered:
		return false
	case p.Command == Import:
		return d.Problem.IsOpen
	}
	return !i.Imported && (d.Problem.Cause == problem.NoIdentity || d.Problem.IsUnlisted)
}

// IsUnfound reports whether an instance is open, or is one of an import whose unique arguments have led to no resource. Its
// resource may then exist under another name.
func (p Policy) IsUnfound(i *Instance) bool { return p.isUnfound(i, &i.Earlier) }

func (p Policy) isUnfound(i *Instance, d *Decision) bool {
	if p.Command != Import || !i.isAWS() || i.Stored != nil || i.Imported || i.IsNew || i.IsAnswered || d.Match != nil || d.Problem == nil {
		return p.isOpen(i, d)
	}
	return d.Problem.IsOpen || d.Problem.Cause == problem.NotFound
}

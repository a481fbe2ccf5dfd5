package problem

import "github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"

// Choice is a step of advice, with what the report needs to adapt it to the run.
type Choice struct {
	advice.Step
	Kind Kind
	// WithoutPush, if set, replaces the text in a run that has no state to push.
	WithoutPush string
}

// Kind marks the choices that a report may replace with better ones.
type Kind string

// The kinds.
const (
	ToImport        Kind = "import"
	ToRetry         Kind = "retry"
	ToIgnoreChanges Kind = "ignore_changes"
	ToAddMovedBlock Kind = "moved"
)

// ThisInstance is a placeholder in a command, for the quoted address of the instance that has the problem.
const ThisInstance = "\uE002"

// Again ends a sentence that has the user repeat the running command.
const Again = "run " + advice.ThisCommand + " again."

// Say returns a choice without a command.
func Say(text string) Choice { return Choice{Step: advice.Do(text)} }

// Run returns a choice with the arguments of a CLI command, such as "state rm " + ThisInstance.
func Run(text, arguments string) Choice {
	return Choice{Step: advice.Do(text, advice.CLI+" "+arguments)}
}

// As returns the choice with a kind.
func (c Choice) As(kind Kind) Choice {
	c.Kind = kind
	return c
}

// Unpushed returns the choice with a text for a run that has no state to push.
func (c Choice) Unpushed(text string) Choice {
	c.WithoutPush = text
	return c
}

// OfKind returns a test for the choices of a kind.
func OfKind(kind Kind) func(Choice) bool { return func(c Choice) bool { return c.Kind == kind } }

// RunAfterPush returns the choice "CONDITION, push the state and ACTION", with a CLI command.
func RunAfterPush(condition, action, arguments string) Choice {
	return Run(condition+", push the state and "+action, arguments).Unpushed(condition + ", " + action)
}

// ImportChoice advises to import one of some resources, or any if none is known.
func ImportChoice(ids ...string) Choice {
	const command = "import " + ThisInstance + " "
	switch len(ids) {
	case 0:
		return RunAfterPush("If it exists", "import it", command+"ID").As(ToImport)
	case 1:
		return RunAfterPush("If this is the right resource", "import it", command+advice.ShellQuote(ids[0])).As(ToImport)
	}
	which := " the right one of " + List(ids)
	return Run("Push the state and import"+which, command+"ID").Unpushed("Import" + which).As(ToImport)
}

// RetryChoice is for an instance that depends on others that are missing.
func RetryChoice() Choice {
	const rest = " the other instances in this list, and " + Again
	return Say("Push the state, resolve" + rest).Unpushed("Resolve" + rest).As(ToRetry)
}

// IgnoreChoice is for a lost value. The report keeps it only if the next plan shows that it works, and then names the arguments.
func IgnoreChoice() Choice {
	return Say("To keep the live values, add the arguments that use it to ignore_changes.").As(ToIgnoreChanges)
}

// RenamedChoice is for a resource that is tagged with another address. block is "the block" or "its block".
func RenamedChoice(block string) Choice {
	return Say("If " + block + " was renamed, add a moved block and " + Again).As(ToAddMovedBlock)
}

// DeniedChoice is for a call that AWS has denied.
func DeniedChoice() Choice {
	return Say("If a policy in your account can allow the denied call, allow it and " + Again)
}

// CreateChoice is for an instance whose resource was not found.
func CreateChoice() Choice { return Say("If it was never created, let the next apply create it.") }

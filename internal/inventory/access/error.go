package access

import (
	"errors"
	"fmt"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient"
	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/diagnostics"
)

// Error is why a provider block's resources cannot be reached.
type Error struct {
	// Block is "" for the environment's credentials.
	Block string
	// Summary is a short noun phrase. Cause and Next are sentences.
	Summary, Cause, Next string
}

// Error is short enough to be repeated for each resource.
func (e *Error) Error() string {
	if e.Block == "" {
		return e.Summary
	}
	return fmt.Sprintf("provider %s: %s", e.Block, e.Summary)
}

// Diagnostic has the cause and the next step.
func (e *Error) Diagnostic() *diagnostics.Diagnostic {
	if e.Block == "" {
		return diagnostics.Error(e.Summary, e.Cause, e.Next)
	}
	return diagnostics.Error(e.Summary, fmt.Sprintf("The resources of provider %s cannot be reached. %s", e.Block, e.Cause), e.Next)
}

// asDiagnostic returns the diagnostic of an Error, and any other error as it is.
func asDiagnostic(err error) error {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Diagnostic()
	}
	return err
}

// explain converts an error of awsclient to an *Error. It returns nil for nil.
func explain(block string, err error) error {
	if e, ok := errors.AsType[*awsclient.ConfigError](err); ok {
		return &Error{Block: block, Summary: e.Summary, Cause: e.Cause, Next: e.Next}
	} else if err != nil {
		return &Error{Block: block, Summary: "No access to AWS", Cause: err.Error()}
	}
	return nil
}

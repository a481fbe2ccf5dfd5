// Package planner evaluates the configuration for a recovery, and returns what it shows as a graph.Plan.
//
// A Planner has the user's own CLI plan against a scratch state. The CLI is never asked to apply, and never contacts the backend.
// In those plans this process stands in for hashicorp/aws, for the native provider and for each other provider with a type that can
// be looked up by name (server*.go). It configures a source for each provider block. There are three kinds of plans:
//
//	Evaluate   records the configuration of each instance, and plans no change, so that dependents see live values
//	Trace      plans a token for each ID that is not known, which shows which instance refers to which
//	Check      has the providers validate and plan updates, as the user's next plan does
//
// Builtin evaluates with package configuration instead. It needs neither a CLI nor providers, and knows fewer values.
package planner

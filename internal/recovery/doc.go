// Package recovery is the area that reconstructs a lost state from a configuration and the AWS account. It only reads.
// Package drill, below it, compares the result with a state that is not lost. The area may import every other one but
// install, command and testing.
//
// One engine (run.go) evaluates the configuration, finds the resources of the instances that this shows, and repeats that
// until nothing changes. Its rules are in resources.go, find.go and random.go, and orphans.go finds what no block
// declares. It has two outputs:
//
//	Output                             Evaluator            Sessions
//	A state, output_state.go           evaluate_cli.go      aws*.go, native.go
//	Import blocks, output_imports.go   evaluate_builtin.go  listed.go
//
// For a state, the user's own CLI plans against a scratch state. It is never asked to apply, and never contacts the
// backend. In those plans this process stands in for hashicorp/aws and for the native provider (server*.go). It records
// the configuration of each instance, and plans no change for those in the state, so that their dependents see live values.
//
// For the import command, the run with a CLI also finds resources without ownership tags (match*.go), and describes either
// output (output_blocks.go).
//
// The import blocks of recover need neither a CLI nor providers. Package configuration evaluates, and one listing stands in for all reads.
package recovery

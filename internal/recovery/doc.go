// Package recovery is the area that reconstructs a lost state from a configuration and the AWS account. It only reads. The area may
// import every other one but install, command and testing.
//
// This package is the loop (run.go): plan, solve, fetch what the matcher needs, and repeat until nothing changes. It is the only
// writer of an instance's status (status.go). Its outputs are a state (output_state.go) or import blocks from tags alone
// (output_imports.go). Each package below imports only those that are listed after it:
//
//	drill       compares a recovery with a state that is not lost
//	backend     inspects what a backend has stored, and gives the steps that repair it
//	recording   saves the matcher's inputs, and solves them again
//	verdict     whether the apply of a plan is harmless; a pure function
//	report      the result, its root causes and its advice
//	values      random values, secrets, and the resources of other providers
//	planner     has the CLI, or our own evaluator, show the instances and their arguments
//	source      reads live resources, with one Source for each provider
//	graph       the instances, their statuses, and which argument uses which block
//	match       decides which resource each instance is; a pure function
//	problem     why an instance does not come back, and what the user can do
//
// Only drill imports this package.
package recovery

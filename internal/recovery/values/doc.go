// Package values recovers what existed only in the state: random values, the secrets that AWS returns once, and the resources of
// other providers that their arguments determine. It reads the graph, and calls neither AWS nor the CLI.
//
// A random value is solved in three steps. With a placeholder in the scratch state, a plan shows where the value is used. The live
// resources then suggest candidates. A candidate is accepted if, in a plan with it, all its uses agree with AWS. A secret is solved
// in the same way, from the resources in which the configuration stores it.
package values

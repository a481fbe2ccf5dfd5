// Package configuration loads a configuration as the CLI does, and expands its module tree into a flat list of resource
// instances with their addresses.
//
// Evaluation is lazy: each variable, local value, output and argument is evaluated on demand, at most once for each
// instance of its module. A value that is not known until apply is unknown, and so is everything derived from it.
//
// Given a state, a Plan lists what would be added, moved, forgotten and destroyed, by address alone. Propose does the
// reverse: it derives the moved blocks that lead from one configuration to another.
//
// The package needs no credentials, providers or network. It knows no provider schema except that of terraform_data, so it
// takes the value of an argument as written. Load reads as much of an invalid configuration as it can; Validate is strict.
package configuration

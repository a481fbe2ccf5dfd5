// Package ownership has the rules that the native provider, the wrapper and the commands share: their settings, what a
// create does about an existing resource, whether a resource may be updated or destroyed, and what private state
// records for that.
//
// This package does no I/O and uses no plugin framework types. Decisions are values; package diagnostics, below it, turns
// them into text. Package advice has the form of a next step, and builds the command lines in it. Package declarations reads
// what resource blocks declare about their ownership tags.
//
// The area may import aws, terraform, markers and lib, but no plugin SDK, because it serves both providers.
package ownership

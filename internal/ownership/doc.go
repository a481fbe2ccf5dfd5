// Package ownership has the rules that the native provider, the wrapper and the commands share: their settings, what a
// create does about an existing resource, whether a resource may be updated or destroyed, and what private state
// records for that.
//
// It does no I/O and uses no plugin framework types. Decisions are values; package diagnostics turns them into text.
package ownership

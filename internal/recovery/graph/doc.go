// Package graph has the resource instances of a recovery: what the last plan has shown about each, which arguments use which
// blocks, and what has been found out so far. All other packages of a recovery read it. Only the loop in package recovery calls the
// Set methods of an instance, which change its Status, and the linter enforces that.
package graph

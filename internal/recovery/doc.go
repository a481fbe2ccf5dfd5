// Package recovery reconstructs a lost state from a configuration and the AWS account. It only reads.
//
// The user's own CLI evaluates the configuration. It plans against a scratch state, and each plan shows further
// instances with their addresses and arguments. Their live resources are added to the state, until a plan shows nothing
// new. The CLI is never asked to apply, and never contacts the backend.
//
// In those plans this process stands in for hashicorp/aws and for the native provider (server*.go). It records the
// configuration of each instance, and plans no change for those in the state, so that their dependents see live values.
package recovery

// Package wrapper adds ownership tags to the resources of the real hashicorp/aws. It runs that provider as a child process,
// the upstream, and serves its resource types under its name. RPCs that carry no resource value are forwarded unread.
//
// Ownership tags are added to what the CLI sends and removed from what it receives, so tags and tags_all are those of
// the bare provider. What an instance expects of its resource is kept in private state.
//
// server.go dispatches to one file for each translated RPC, server_NAME.go. The plan_ and apply_ files have the cases of
// PlanResourceChange and ApplyResourceChange. They share:
//
//	Settings        attributes.go, settings.go; environment.go has the seams for tests
//	The run         managed.go (what the state has), handoff.go (from plan to apply)
//	Tags            tags.go, address.go, slots.go
//	Failing closed  lookup.go, recovery.go, orphans.go
//	Other owners    verify.go, guard.go, parents.go
//	Output          diagnostics.go, log.go
//
// The area may import inventory, discovery, ownership, aws, terraform, markers and lib.
package wrapper

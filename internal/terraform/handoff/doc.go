// Package handoff passes data between provider processes. The CLI starts a process for each provider configuration and
// phase, and passes nothing between them for a resource that is not in the state yet.
//
// A [Memory] shares notes among the processes of one command. Notes may contain secrets, so they are never written to
// disk: a holder process ([Hold]) keeps them, serves them on a private socket, and exits when the CLI does.
//
// A Memory also keeps a journal of the creates in progress, in the data directory, from which a later command learns
// that one was interrupted.
package handoff

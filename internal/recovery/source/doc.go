// Package source reads live resources for a recovery. It has one Source for each provider:
//
//	AWS      hashicorp/aws, as a child process          aws*.go
//	Native   the native provider, in this process       native*.go
//	Named    any other provider, as a child process     named*.go
//	Listed   either one, from a listing of tags alone   listed.go
//
// A source finds the resource that tags or unique arguments prove, lists and reads candidates, and rebuilds a state entry. It decides
// nothing that involves another instance. Answer, in answer.go, turns the needs of package match into calls of a source.
package source

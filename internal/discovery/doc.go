// Package discovery finds existing AWS resources that a state may have lost. Account.List finds them by their ownership
// tags, and Account.Search by a block's arguments. Resolver combines both with reads through hashicorp/aws, to decide
// which resource belongs to an instance. Deleted and Aliases correct what the tagging API lists.
//
// It only reads, and reports a failed lookup as an error, never as absence.
//
// Package addressing, below this one, finds the address of a provider request.
//
// The area may import ownership, aws, terraform, markers and lib.
package discovery

// Package problem describes why a resource instance does not come back whole, and what the user can do about that. It has the
// texts that several packages of a recovery share, and does no I/O.
package problem

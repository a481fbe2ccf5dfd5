// Package tfvalue reads and edits the values of resources in MessagePack, the encoding in which the CLIs and the providers exchange
// them. Most of its functions need no schema. The package does no I/O.
package tfvalue

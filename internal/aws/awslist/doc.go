// Package awslist has the listings that both the native resource types and the lookups of hashicorp/aws resources use,
// so that each API is paged in one place. Listings of tags are in package tagging.
//
// A listing yields items up to its first error, and then the error. Only one that ends without an error shows that a
// resource does not exist.
package awslist

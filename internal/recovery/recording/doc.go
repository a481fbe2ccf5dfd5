// Package recording saves what the matcher was given in one run, so that it can be solved again without a CLI or AWS. It is a tool
// for development: CONTRIBUTING.md has the commands.
//
// A recording is JSON. Each value that a plan or a provider's schema marks as sensitive is replaced with a pseudonym, and equal
// values get the same one. A decision that depends on the form of such a value can therefore differ when it is solved again. All
// other attributes of the resources that were read are in the file.
package recording

// Package inventory compares the resources of states with those that exist in AWS. It serves the commands, for states
// of hashicorp/aws, with or without the wrapper, and of the native types. List lists an account, Audit classifies the
// result, and WriteTags writes the tags of one resource.
//
// The area has these further packages:
//
//   - access opens the AWS session of each provider block, and divides resources among their accounts.
//   - audit classifies listed resources by their ownership tags, for the audit command and the estate_audit data source.
//   - htmlreport renders a list of resources as an HTML page.
//   - mark has what the mark and setup commands share around retag: their checks and their progress.
//   - providerconfig reads the ownership and access settings of provider blocks.
//   - retag changes ownership tags to match a state.
//
// Nothing here prints, and only retag and WriteTags change anything in AWS.
//
// The area may import discovery, ownership, aws, terraform, markers and lib.
package inventory

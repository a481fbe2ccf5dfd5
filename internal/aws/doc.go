// Package aws is the area that calls AWS and describes the resource types of hashicorp/aws. It does not decide who owns
// a resource. Its code is in these packages:
//
//   - awsclient turns a provider block into a session, and has the clients, paging, retries and error codes.
//   - awslist has the listings of AWS APIs that several areas share.
//   - awstypes is the table of how each resource type is identified, imported and tagged.
//   - imports derives an import ID from an ARN or from a block's arguments.
//   - permissions names the IAM actions that calls and resource types need.
//   - tagging lists, reads and writes the tags of resources of any type.
//   - tagrules decides which resources can take ownership tags, and recognizes tags that AWS has copied.
//   - tfvalue reads and edits the encoded values of resources.
//   - upstream runs hashicorp/aws as a child process, and works with its schemas.
//
// The area may import terraform, markers and lib.
package aws

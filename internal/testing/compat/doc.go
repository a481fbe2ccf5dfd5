// Package compat tests that the current binary keeps what released versions offered and wrote. It needs no git history:
// each directory in testdata/releases holds what one release's binary did.
//
//	commands.json      exit code and output of each command line in testdata/commands.txtar
//	variables.json     the environment variables that its source names
//	KIND-schema.json   the native provider's schemas and functions, and the arguments that the wrapper adds
//	KIND-estate.json   an apply of testdata/KIND.tf: the AWS write calls with their tags, and the state
//	import-files.json  the files that import -write leaves for its next run: the kept answers, and the import blocks
//
// Additions pass, and so does a change in the wording of a message. A removal or another value fails. Fix the code
// then, and never edit a recording. If the release's result was wrong, add it to exceptions with the reason.
//
// # Recording a release
//
// Add command lines for its new commands and flags to testdata/commands.txtar; recording fails if one is unused. Add
// files there instead of changing them, because earlier recordings use them too. Then, after make prerequisites:
//
//	source=$(mktemp -d)
//	git archive v1.2.3 | tar -x -C "$source"
//	go build -C "$source" -o terraform-provider-estate .
//	ESTATE_PROVIDER=$source/terraform-provider-estate ESTATE_AWS=$(ls "$PWD"/.cache/aws/terraform-provider-aws_*) \
//		go test ./internal/testing/compat -record v1.2.3 -source "$source"
//
// This writes the recordings and then checks the release against them. Have Terraform 1.12 or later on the PATH, so
// that resource identities are recorded.
package compat

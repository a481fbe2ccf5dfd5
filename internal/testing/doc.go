// Package testing is the area for test suites, test helpers and development tools. It has no code of its own. The product
// never imports anything below it, which the linter enforces.
//
//   - acceptance runs the real CLIs and the provider's binary against the AWS emulator.
//   - bench measures the bare, wrapped and native providers; bench/responder is its in-memory AWS account.
//   - canned serves fixed responses to AWS calls, and the tag APIs, in process.
//   - clis finds the OpenTofu and Terraform executables.
//   - compat checks the current binary against recordings of released versions.
//   - conformance is the suite of ownership rules that the native provider, the wrapper and recover must pass.
//   - corpus checks the wrapper against a directory of third-party configurations.
//   - docgen generates docs/, and tests that the documentation is current.
//   - emulator, in Python, starts moto with corrections where it differs from AWS.
//   - fakeaws is an AWS account and hashicorp/aws in memory.
//   - fakecli is a CLI runner that needs no executable, and can plan.
//   - fakehcp serves one workspace of HCP Terraform.
//   - faketopics serves SNS topics and their tags, for the tests of setup and drill.
//   - faultproxy records AWS calls and injects faults.
//   - importids compares import IDs with the documentation of hashicorp/aws; importids/verify is its program.
//   - mutations breaks each safety rule in turn, and requires that a test fails.
//   - sandbox provides an AWS account, emulated or real, that a test may fill and empty.
//   - terminal runs a command in a pseudo-terminal, reads its screen and types keys.
package testing

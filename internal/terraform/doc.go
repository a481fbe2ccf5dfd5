// Package terraform is the area for everything that Terraform and OpenTofu define: the language, addresses, states,
// plans and the CLI. It has no code of its own. Its packages are:
//
//   - addrs parses and formats the addresses in states, plans and moved blocks.
//   - configuration loads, evaluates and validates a configuration without the CLI.
//   - configuration/functions implements the built-in functions of the language.
//   - configuration/hcledit edits the blocks of a configuration file, in either syntax.
//   - configuration/jsonedit edits files in HCL's JSON syntax.
//   - handoff passes data between provider processes.
//   - hcp reads a workspace of HCP Terraform, and decides which values its runs give to the variables.
//   - location identifies the backend and workspace of the current command.
//   - mirror finds the installed hashicorp/aws, and packs it into a filesystem mirror.
//   - runstate reads the configuration, state and saved plan of the command that started a provider.
//   - terragrunt recognizes a Terragrunt unit and its working copy, and finds the terminal behind Terragrunt.
//   - tfcli runs the CLI, and inspects the one that started this process.
//   - tfplan reads saved plans.
//   - tfstate reads and writes states.
//
// They may import each other, markers and lib, and no other area.
package terraform

#!/usr/bin/env bash
# Prints the CLIs that make and the tests use, a line for each: name, version and path.
#
# Those are `tofu` and `terraform` on the PATH, from the versions on that can move objects between types. Where there is neither,
# and with CI=true, which asks for both, make builds OpenTofu into .cache/bin; once built it stands in for a `tofu` that is not on the PATH.
set -euo pipefail
built=$(cd "$(dirname "$0")/.." && pwd -P)/.cache/bin/tofu

# cli COMMAND MINIMUM prints the line of a command, and nothing where it is missing, does not run or is older.
cli() {
  local path found
  path=$(command -v "$1") || return 0
  # A configuration file that is missing makes the CLI print a warning before its version.
  found=$(TF_CLI_CONFIG_FILE=/dev/null CHECKPOINT_DISABLE=1 "$path" version 2>/dev/null |
    awk '/^(OpenTofu|Terraform) v/ { print $1, substr($2, 2) }') || return 0
  if [ "$(printf '%s\n' "$2" "${found#* }" | sort -V | head -n 1)" = "$2" ]; then
    echo "$found $path"
  fi
}

tofu=$(cli tofu 1.10)
terraform=$(cli terraform 1.8)
if [ -z "$tofu" ]; then
  tofu=$(cli "$built" 1.10)
fi
if [ -z "$tofu" ] && { [ -z "$terraform" ] || [ "${CI:-}" = true ]; }; then
  tofu="OpenTofu unbuilt $built"
fi
printf '%s\n' "$tofu" "$terraform" | sed '/^$/d'

#!/usr/bin/env bash
# Runs a command with one CLI on the PATH, and without any other tofu, terraform or terragrunt. The file's name must be tofu or
# terraform. An OpenTofu that make has built into .cache/bin is still used.
set -euo pipefail

if [ $# -lt 2 ] || [ ! -x "$1" ]; then
  echo "usage: $0 CLI COMMAND..." >&2
  exit 2
fi
bin=$(mktemp -d)
trap 'rm -rf "$bin"' EXIT

# A directory that has a CLI may have other programs that are needed, so it is replaced with links to those.
path=$bin
IFS=: read -r -a directories <<<"$PATH"
for directory in "${directories[@]}"; do
  if [ -e "$directory/tofu" ] || [ -e "$directory/terraform" ] || [ -e "$directory/terragrunt" ]; then
    links=$(mktemp -d "$bin/links.XXXXXX")
    ln -s "$(cd "$directory" && pwd)"/* "$links"
    rm -f "$links"/{tofu,terraform,terragrunt}
    directory=$links
  fi
  path+=:$directory
done
ln -s "$(cd "$(dirname "$1")" && pwd)/$(basename "$1")" "$bin"
shift

# With CI=true, make would build OpenTofu as a second CLI.
env -u CI PATH="$path" "$@"

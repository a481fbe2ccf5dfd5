#!/usr/bin/env bash
# Installs the test servers and their providers from conda-forge into DIR, unless DIR already has exactly these packages.
set -euo pipefail

if [ $# -lt 2 ]; then
  echo "usage: $0 DIR PACKAGE=VERSION..." >&2
  exit 2
fi
dir=$1
shift

[ "$(cat "$dir/packages" 2>/dev/null)" != "$*" ] || exit 0
if ! command -v micromamba >/dev/null; then
  echo "The tests against real servers need micromamba. Install it, or see \"Real servers\" in CONTRIBUTING.md. make test runs without them." >&2
  exit 1
fi

echo "==> installing the test servers and their providers, once: $*"
rm -rf "$dir"
micromamba create --quiet --yes --prefix "$dir" --override-channels -c conda-forge "$@"
echo "$*" >"$dir/packages"

#!/usr/bin/env bash
# Installs providers of the hashicorp namespace: from conda-forge where micromamba exists, else with the CLI's init.
#
# DIR/plugins becomes a filesystem mirror for both CLIs, and DIR/terraform-provider-NAME_vVERSION a link to each binary.
# Providers that are already there are not installed again.
set -euo pipefail

if [ $# -lt 2 ]; then
  echo "usage: $0 DIR NAME=VERSION..." >&2
  exit 2
fi
mkdir -p "$1"
dir=$(cd "$1" && pwd)
shift

link() { echo "$dir/terraform-provider-${1/=/_v}"; }

missing=
for provider in "$@"; do
  [ -x "$(link "$provider")" ] || missing=1
done
[ -n "$missing" ] || exit 0

from_conda() {
  micromamba create --quiet --yes --prefix "$dir/conda" --override-channels -c conda-forge "${@/#/terraform-provider-}" &&
    ln -s conda/plugins "$dir/plugins"
}

from_init() {
  local cli provider
  cli=$("$(dirname "$0")/clis.sh" | sed -n 1p | cut -d ' ' -f 3-)
  mkdir "$dir/init"
  {
    printf 'terraform {\n  required_providers {\n'
    for provider in "$@"; do
      echo "    ${provider%=*} = { source = \"hashicorp/${provider%=*}\", version = \"${provider#*=}\" }"
    done
    printf '  }\n}\n'
  } >"$dir/init/main.tf"
  TF_DATA_DIR=$dir/init/data "$cli" -chdir="$dir/init" init -input=false >/dev/null &&
    ln -s init/data/providers "$dir/plugins"
}

echo "==> installing providers, once: $*"
rm -rf "$dir/conda" "$dir/init" "$dir/plugins" "$dir"/terraform-provider-*
if ! { command -v micromamba >/dev/null && from_conda "$@"; } && ! from_init "$@"; then
  echo "Could not install $*. To use providers that you already have, see \"Toolchain\" in CONTRIBUTING.md." >&2
  exit 1
fi

# Each CLI looks for a provider under its own default hostname.
for provider in "$@"; do
  binaries=("$dir"/plugins/*/hashicorp/"${provider/=//}"/*/terraform-provider-*)
  package=$(dirname "${binaries[0]}")
  for host in registry.opentofu.org registry.terraform.io; do
    twin=$dir/plugins/$host/hashicorp/${provider/=//}/$(basename "$package")
    if [ ! -e "$twin" ]; then
      mkdir -p "$twin"
      ln -s "${binaries[0]}" "$twin"
    fi
  done
  ln -s "${binaries[0]}" "$(link "$provider")"
done

#!/usr/bin/env bash
# Runs the parts of `make test` one after the other, all of them whatever fails, and ends with a table of their seconds and of those that they
# kept a CPU busy. Arguments go to go test. With ESTATE_ALL=all, as make test-all sets it, each acceptance test goes through every CLI, and the
# long runs are there too; ESTATE_ALL=3/12 is the third twelfth of those, and the first twelfth also has all other tests.
# ESTATE_ALL=safety is make test with the long tests of ownership, denial and recovery.
set -uo pipefail
export GOGC=400 # a fifth less of CPU, which tests have less of than memory
unset TF_ACC ESTATE_TESTACC # Only make testacc may use a real account.

status=0
table=
clock=$(mktemp)
trap 'rm -f "$clock"' EXIT
TIMEFORMAT='%R %U %S'
part() { # NAME COMMAND…
  local name=$1 verdict=ok
  shift
  echo "==> $name"
  { time "$@" 2>&3; } 3>&2 2>"$clock" || { verdict=FAILED; status=1; }
  table+=$(awk -v name="$name" -v verdict="$verdict" '{ printf "%5d s %6d s CPU  %-6s  %s", $1, $2 + $3, verdict, name }' "$clock")$'\n'
}
# Much of their time is waiting, so that twice as many run as there are cores. Of each, one line at the beginning and one at the end are enough.
verbose() {
  go test -count=1 -parallel "$(($(getconf _NPROCESSORS_ONLN) * 2))" -timeout "$limit" -v "$@" | grep --line-buffered -vE '^=== (PAUSE|CONT|NAME)'
}
accept() { verbose "$@" ./internal/testing/acceptance; }

all=${ESTATE_ALL:-}
if [ "$all" = safety ]; then
  all= # only the acceptance tests differ from make test
fi
limit=80m
if [ -n "$all" ]; then
  limit=5h
fi
if [[ $all != */* || $all == 1/* ]]; then
  # go test vets what it compiles: a go vet of its own would compile it once more. The mutations run last.
  part "in process" go test -vet=all -timeout 30m -skip '^TestMutations$' "$@" \
    $(go list ./... | grep -vE '/internal/(testing/acceptance|testing/compat|testing/docgen|terraform/configuration)')
  part "the language and the pages, asked of the CLIs" go test -count=1 -timeout 30m "$@" ./internal/terraform/configuration/... ./internal/testing/docgen
  part "compatibility with released versions" go test -count=1 -timeout 30m "$@" ./internal/testing/compat
fi
# make test uses the first CLI. The first part of make test-all uses each.
case $all in
  "" | once) clis=1p ;;
  all | 1/*) clis=p ;;
  *) clis=d ;;
esac
while read -r -u 4 name _ path; do
  TF_ACC=1 TF_ACC_TERRAFORM_PATH=$path part "the native types, with $name" verbose -run '^TestAcc[A-Z]' "$@" ./internal/provider
done 4< <(tools/clis.sh | sed -n "$clis")
part "acceptance tests, through the CLIs" accept "$@"
if [ -n "$all" ]; then
  # The cases in testdata/cases are written for version 6.
  ESTATE_AWS=${ESTATE_AWS5:?} part "the wrapper with hashicorp/aws 5" \
    accept -run '^Test(Wrapped|ExistingEstate)' -skip '^TestWrapped(Cases|StrictAWS)$' "$@"
  part "rules broken one at a time" go test -count=1 -timeout 2h -v -run TestMutations ./internal/testing/mutations
fi

printf '\n%s%5d s              in all\n' "$table" "$SECONDS"
exit $status

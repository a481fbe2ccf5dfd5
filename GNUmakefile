# Everything that the build makes or downloads by itself lives in .cache; Go's own caches are left where they are.
CACHE    := $(CURDIR)/.cache
PROVIDER := $(CACHE)/bin/terraform-provider-estate
LINTER   := $(CACHE)/bin/golangci-lint
DOCS     := $(CACHE)/bin/tfplugindocs
# OpenTofu where it is built here; empty where the CLIs on the PATH will do.
TOFU     := $(filter $(CACHE)/bin/tofu,$(shell tools/clis.sh))

ACCOUNTS := internal/testing/corpus/testdata/accounts

# The AWS CLI is beside the emulator, for the tests that follow printed steps.
MOTO_VERSION   := 5.2.5
AWSCLI_VERSION := 1.46.3
MOTO           := $(CACHE)/moto
MOTO_READY     := $(MOTO)/ready-$(MOTO_VERSION)-$(AWSCLI_VERSION)

MYPY_VERSION := 1.18.2
MYPY         := $(CACHE)/mypy-$(MYPY_VERSION)/bin/mypy

# The providers that the tests run. ESTATE_AWS=FILE, ESTATE_AWS5=FILE and ESTATE_PLUGINS=DIR name those that you already have.
AWS_VERSION     := 6.46.0
AWS5_VERSION    := 5.100.0
SMALL_PROVIDERS := archive=2.8.0 external=2.4.0 local=2.9.0 null=3.3.0 random=3.9.0 tls=4.3.0
AWS             := $(abspath $(or $(ESTATE_AWS),$(CACHE)/aws/terraform-provider-aws_v$(AWS_VERSION)))
AWS5            := $(abspath $(or $(ESTATE_AWS5),$(CACHE)/aws5/terraform-provider-aws_v$(AWS5_VERSION)))
PLUGINS         := $(abspath $(or $(ESTATE_PLUGINS),$(CACHE)/providers/plugins))

# The real servers that the tiers ci and all run, and their providers. ESTATE_SERVERS=DIR names a conda environment that has them.
SERVER_PACKAGES := etcd=3.4.16 kubernetes-server=1.34.3 postgresql=18.6 \
	terraform-provider-kubernetes=3.1.0 terraform-provider-helm=3.1.2 terraform-provider-postgresql=1.26.0
SERVERS         := $(abspath $(or $(ESTATE_SERVERS),$(CACHE)/servers))

TIER       := $(or $(ESTATE_TIER),$(if $(SAFETY),ci,test))
TESTING    := ./internal/testing
PAGES      := ./internal/testing/docgen
TESTFLAGS  ?=

# One setting for all that is built here: with another, Go compiles AWS's SDK once more, for minutes.
export CGO_ENABLED := 0

# What the packages acceptance and docs need to know; the CLIs they find as make does. With ESTATE_ACCEPTANCE=1 a missing part fails the tests;
# without it, as in a bare `go test ./...`, they are skipped.
ENVIRONMENT = ESTATE_ACCEPTANCE=1 ESTATE_MOTO=$(MOTO) ESTATE_PROVIDER=$(PROVIDER) ESTATE_TFPLUGINDOCS=$(DOCS) \
	ESTATE_AWS=$(AWS) ESTATE_PLUGINS=$(PLUGINS) ESTATE_SERVERS=$(SERVERS)

.PHONY: build install snapshot lint typecheck unit test test-cli test-all race mutations demo corpus accounts bench types import-ids docs testacc sweep clean prerequisites providers servers suites c-compiler

build:
	@mkdir -p $(CACHE)/bin
	@echo "==> building the provider"
	go build -ldflags "-s -w" -o $(PROVIDER) .

# The only target that writes to the home directory. Status 1 is a warning about the CLI configuration, after the installation.
install:
	go install -ldflags "-s -w" .
	@"$$(go list -f '{{.Target}}' .)" install $(INSTALLFLAGS) || [ $$? = 1 ]

# Builds unsigned release archives in dist/. Needs GoReleaser 2, and about five CPU minutes for each of six platforms.
snapshot:
	goreleaser release --snapshot --clean --skip=sign,sbom --timeout 2h

lint: $(LINTER)
	GOLANGCI_LINT_CACHE=$(or $(GOLANGCI_LINT_CACHE),$(CACHE)/golangci-lint) $(LINTER) run --allow-parallel-runners ./...

# The packages with files for other systems than Linux, which no test compiles.
PER_SYSTEM := ./internal/install ./internal/terraform/handoff ./internal/terraform/tfcli

# All of moto counts as Any, because the emulator's fixes replace their methods on purpose.
typecheck: CHECK = $(MYPY) --strict --ignore-missing-imports --allow-subclassing-any --no-warn-return-any --cache-dir $(CACHE)/mypy-cache
typecheck: $(MYPY)
	$(CHECK) $$(git ls-files '*.py' ':!*/make.py')
	@# Each account's script has the same module name, so mypy takes them one at a time.
	for script in $$(git ls-files '*/make.py'); do MYPYPATH=$(ACCOUNTS) $(CHECK) $$script || exit; done
	for os in darwin windows; do GOOS=$$os go build $(PER_SYSTEM) || exit; done

# SUITE, PACKAGE and TEST narrow a run down; a failure prints the values that repeat it.
SUITES = $(CACHE)/bin/suites -suite "$$SUITE" -package "$$PACKAGE" -test "$$TEST"

# The tests that start no process. They need only Go, which repeats only those whose package has changed.
unit: suites
	@$(SUITES) -tier unit -- $(TESTFLAGS)

# Adds the native acceptance tests and the main journeys. .ci/run sets ESTATE_TIER=ci, for which SAFETY=1 is an alias.
test: suites prerequisites $(DOCS) $(if $(filter-out unit test,$(TIER)),servers)
	@$(ENVIRONMENT) $(SUITES) -tier $(TIER) -- $(TESTFLAGS)

# Every test, with the race detector and the mutations.
test-all: c-compiler suites prerequisites $(DOCS) servers
	@$(if $(ESTATE_AWS5),,tools/providers.sh $(CACHE)/aws5 aws=$(AWS5_VERSION))
	@ESTATE_AWS5=$(AWS5) $(ENVIRONMENT) $(SUITES) -tier all -- $(TESTFLAGS)

# The short tests that depend most on the CLI's version and build. CI repeats them with another CLI, through tools/only-cli.sh.
CLI_PACKAGES := ./internal/terraform/configuration/... ./internal/terraform/runstate $(TESTING)/corpus $(PAGES)
test-cli: prerequisites $(DOCS)
	@$(ENVIRONMENT) ESTATE_TIER=ci go test -count=1 $(TESTFLAGS) $(CLI_PACKAGES)
	@$(ENVIRONMENT) go test -count=1 -run '^Test(BehindALauncher|Demo)$$' $(TESTFLAGS) $(TESTING)/acceptance

# Two suites of test-all that need no emulator and no CLI. RUN=fence chooses mutations by what they break.
race: c-compiler suites
	@$(SUITES) -tier all -suite race -- $(TESTFLAGS)

mutations: suites
	@$(SUITES) -tier all -suite mutations -mutation "$$RUN" -- $(TESTFLAGS)

# In the package's own folder go test passes on what is printed, as it comes.
demo: prerequisites
	@cd $(TESTING)/acceptance && $(ENVIRONMENT) ESTATE_DEMO=1 go test -count=1 -timeout 30m -run '^TestDemo$$'

# Compares the wrapper with the bare provider on each configuration in the directory CORPUS.
corpus: $(if $(CORPUS),prerequisites)
	$(if $(CORPUS),,$(error usage: make corpus CORPUS=DIR [CORPUSFLAGS=...]))
	@PATH="$$PATH:$(CACHE)/bin" $(ENVIRONMENT) go run $(TESTING)/corpus $(CORPUSFLAGS) $(CORPUS)

# Measures import on the accounts that imitate AWS's consoles.
accounts:
	@$(MAKE) --no-print-directory corpus CORPUS=$(ACCOUNTS) CORPUSFLAGS="-routes accounts $(CORPUSFLAGS)"

# Measures the bare, wrapped and native providers side by side. BENCHFLAGS=-help lists the options.
bench: prerequisites servers
	@PATH="$$PATH:$(CACHE)/bin" $(ENVIRONMENT) go run $(TESTING)/bench -out $(CACHE)/bench.json $(BENCHFLAGS)

# Writes docs/ anew from the provider's schema, templates/ and examples/.
docs: $(TOFU) $(DOCS) build
	@$(ENVIRONMENT) go run $(PAGES)

# Writes the guide "Supported types and versions" from the installed hashicorp/aws. TYPES=aws_lb,aws_sqs_queue also takes
# those taggable types through the emulator and reports in .cache/types-survey.md; TYPES=all takes a quarter of an hour.
types: prerequisites
	@cd $(TESTING)/acceptance && $(ENVIRONMENT) ESTATE_WRITE_TYPES=1 ESTATE_TYPES=$(TYPES) go test -count=1 -timeout 60m -run '^TestTypes(Page)?$$'

# Compares the type table's import IDs with the documentation in CHECKOUT, a checkout of the installed version of hashicorp/aws,
# and writes the marks that `make types` shows. ALL=1 prints every verdict.
import-ids: $(if $(CHECKOUT),prerequisites)
	$(if $(CHECKOUT),,$(error usage: make import-ids CHECKOUT=DIR [ALL=1]))
	@$(ENVIRONMENT) go run $(TESTING)/importids/verify $(if $(ALL),-all) -marks $(TESTING)/importids/marks.yaml $(CHECKOUT)

# Runs the TestAcc tests in the AWS account that ESTATE_TESTACC_ACCOUNT names, and no other. RUN=NAME first sweeps what an
# interrupted run left. Three tests at a time stay within the default quota of five VPCs.
testacc: prerequisites
	@$(if $(RUN),ESTATE_SWEEP_PREFIX=$(RUN) $(SWEEP))
	@TF_ACC=1 ESTATE_TESTACC=1 go test -count=1 -parallel 3 -timeout 120m -v -run '^TestAcc[A-Z]' $(TESTFLAGS) ./internal/provider
	@$(ENVIRONMENT) ESTATE_TESTACC=1 go test -count=1 -timeout 60m -v -run '^TestAccWrapped$$' $(TESTFLAGS) $(TESTING)/acceptance

# Deletes the resources of test estates in that account. DRY=1 only lists them; REGIONS=a,b replaces the default region.
SWEEP = go test ./internal/provider -count=1 -timeout 60m -v -sweep=$(or $(REGIONS),default) -sweep-allow-failures \
	$(if $(DRY),-sweep-dry-run)
sweep:
	@$(SWEEP)

clean:
	rm -rf $(CACHE)

prerequisites: $(TOFU) $(MOTO_READY) providers build
	@tools/clis.sh | sed 's/^/==> using /'
	@echo "==> using $(AWS)"

c-compiler:
	@command -v "$$(go env CC)" >/dev/null || { echo "The race detector needs a C compiler. Install gcc or clang." >&2; exit 1; }

suites:
	@go build -o $(CACHE)/bin/suites $(TESTING)/suites

providers: $(TOFU)
	@$(if $(ESTATE_AWS),,tools/providers.sh $(CACHE)/aws aws=$(AWS_VERSION))
	@$(if $(ESTATE_PLUGINS),,tools/providers.sh $(CACHE)/providers $(SMALL_PROVIDERS))
	@test -f $(AWS) -a -x $(AWS) || { echo "$(AWS) is not an executable file. Correct or unset ESTATE_AWS." >&2; exit 1; }

servers:
	@$(if $(ESTATE_SERVERS),,tools/servers.sh $(SERVERS) $(SERVER_PACKAGES))

# Once built it goes on being used: whoever changes the version in tools/tofu/go.mod removes it.
$(CACHE)/bin/tofu:
	@mkdir -p $(@D)
	@echo "==> building OpenTofu from source, once; five to ten minutes on two cores"
	tools/tofu/build.sh $@

$(MOTO_READY):
	@echo "==> installing the AWS emulator (moto $(MOTO_VERSION)) and the AWS CLI in .cache/moto, once; about a minute"
	python3 -m venv $(MOTO)
	$(MOTO)/bin/pip install --quiet --disable-pip-version-check 'moto[server]==$(MOTO_VERSION)' awscli==$(AWSCLI_VERSION)
	@touch $@

$(MYPY):
	python3 -m venv $(dir $(@D))
	$(@D)/pip install --quiet --disable-pip-version-check mypy==$(MYPY_VERSION)

$(DOCS): tools/go.mod tools/go.sum
	@mkdir -p $(@D)
	@echo "==> building tfplugindocs from source, once; half a minute"
	cd tools && go build -trimpath -o $@ github.com/hashicorp/terraform-plugin-docs/cmd/tfplugindocs

$(LINTER): tools/go.mod tools/go.sum
	@mkdir -p $(@D)
	@echo "==> building golangci-lint from source, once; a few minutes"
	cd tools && go build -trimpath -o $@ github.com/golangci/golangci-lint/v2/cmd/golangci-lint

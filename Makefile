# Whitewater. `make help` lists the everyday targets, and `make help-all` those of the included files too.

GO ?= go
BIN := bin
OUT ?= runs
SEED ?= 0
PARALLEL ?= 2
# Scenarios of cluster-test at a time. With more, a slow machine spends its two cores on watching the clusters.
SCENARIOS_AT_ONCE ?= $(if $(filter file,$(origin PARALLEL)),6,$(PARALLEL))
SEEDS ?= 1500
PREFIX ?= /usr/local
ARCHS ?= amd64 arm64

# Programs under the race detector otherwise sleep for a second before they end.
export GORACE ?= atexit_sleep_ms=10
# The compiler and the linker are a fifth faster if they collect their garbage less often.
ROOMY := GOGC=800 GOMEMLIMIT=1GiB
# The tests themselves, and their nodes, run with the usual settings.
USUAL := -exec 'env -u GOGC -u GOMEMLIMIT'
TOOL := $(GO) tool -modfile=tools.mod
# The go command records no commit in a git worktree, or with -buildvcs=false.
STAMP = -X 'whitewater/internal/base/version.stamp=$(shell packaging/version)'
# Only some shells expand the ~ in PREFIX=~/.local.
INSTALLED = $(DESTDIR)$(patsubst ~/%,$(HOME)/%,$(PREFIX))
LIST := awk -F ':.*\#\# ' '/^[a-z-]+:.*\#\# / {printf "%-18s %s\n", $$1, $$2}'

.DEFAULT_GOAL := help

.PHONY: help
help: ## list the everyday targets
	@$(LIST) Makefile

.PHONY: help-all
help-all: ## list all targets: more tests, benchmarks, packages, and the bugs of other systems
	@$(LIST) $(MAKEFILE_LIST)

.PHONY: build
build: programs ## build raftnode, chaosproxy, harness, a raftnode with planted bugs, and the example services into bin/
	@$(ROOMY) $(GO) build -ldflags "$(STAMP)" -o $(BIN)/ ./examples/orders ./examples/shop

.PHONY: programs
programs:
	@$(ROOMY) GO='$(GO)' scripts/build-programs $(BIN) "$(STAMP)"

# Under sudo, go is often not in PATH. Then this installs what make build has left.
.PHONY: install
install: $(if $(shell command -v $(GO)),build) ## install the programs, completions, dashboards and rules below DESTDIR and PREFIX (default /usr/local)
	packaging/install "$(INSTALLED)" $(BIN)

.PHONY: cluster-test
cluster-test: programs ## run every scenario on real clusters, and judge them
	@$(BIN)/harness run --nodes-bin $(BIN) --out $(OUT) --seed $(SEED) --parallel $(SCENARIOS_AT_ONCE)

# The same seeds every time, so that a result depends only on the code. make fuzz tries new ones.
SEEDED := RAPID_SEED=$${RAPID_SEED:-1} LAB_SEED=$${LAB_SEED:-1}
RUNTESTS = $(SEEDED) WHITEWATER_BUILT=1 $(GO) run ./scripts/runtests

.PHONY: test
test: build ## run the quick suite: every package, with fewer seeds and without the slow tests; what a change cannot affect comes from the cache
	@$(RUNTESTS) -short

.PHONY: test-all
test-all: build ## run every test at full depth, with the manual's examples, the browser and the servers that are installed: docs/project/testing.md
	@$(RUNTESTS)

# The tests come last, so that the list of what they have skipped stands above the summary.
.PHONY: check
check: ## build, lint and run the quick suite, without root; installs the linters: CONTRIBUTING.md
	@scripts/prepare-check
	@scripts/steps build lint test

.PHONY: lint
lint: export GOGC = 400
lint: ## check the format, run vet (with planted bugs too) and the linters, compare the API with the releases, and look for known vulnerabilities; NEWEST=1: only with the newest release
	@test -z "$$($(TOOL) gofumpt -l .)" || { $(TOOL) gofumpt -l .; echo 'run make fmt'; exit 1; }
	$(GO) vet ./... && $(GO) vet -C deploy/grafana/generate ./... && $(GO) vet -C test/browser ./... && $(GO) vet -C test/monitoring ./...
	$(GO) vet -C bench $(OWN_BENCHMARKS)
	$(GO) run ./mutants/overlay vet ./pkg/raft/... ./pkg/kv ./cmd/raftnode
	$(TOOL) staticcheck ./...
	staticcheck=$$($(TOOL) -n staticcheck) && (cd test/monitoring && "$$staticcheck" ./...) && cd bench && "$$staticcheck" $(OWN_BENCHMARKS)
	scripts/lint-new
	$(GO) test -vet=off -modfile=tools.mod ./scripts/apicheck
	@$(MAKE) --no-print-directory apicheck
	$(GO) test -vet=off -count=1 ./test/compat/...
	@$(MAKE) --no-print-directory vulncheck

.PHONY: fmt
fmt: ## format the code
	$(TOOL) gofumpt -w .

# The packages whose tests take their seed from SEEDED.
PROPERTIES = ./pkg/raft/lab $(shell $(GO) list -f '{{.ImportPath}} {{.TestImports}} {{.XTestImports}}' ./... | awk '/pgregory.net.rapid/ {print $$1}')

.PHONY: fuzz
fuzz: ## fuzz every parser for FUZZTIME each (default 10s), and run the property tests and the zoo with new seeds: docs/project/testing.md
	@scripts/fuzz $(or $(FUZZTIME),10s) $(PARALLEL) '$(FUZZ)'
	$(if $(FUZZ),,$(GO) test -vet=off -count=1 $(PROPERTIES))
	$(if $(FUZZ),,$(GO) test -vet=off -count=1 -v -timeout 1h -run '^TestZoo$$' ./test/zoo -zoo.draw $(or $(DRAW),50))

# NODES may be in the environment for make watch, which takes addresses such as n1=HOST:PORT in it.
UP_NODES = $(if $(findstring =,$(NODES)),,$(addprefix --nodes ,$(NODES)))

.PHONY: up
up: build ## start three nodes, a proxy and a light load on the standard ports, to look at; also with NODES=5, SET=heartbeat-interval=80ms or LAB=DIR
	$(strip $(BIN)/harness up --nodes-bin $(BIN) $(UP_NODES) $(addprefix --set ,$(SET)) $(if $(LAB),--lab $(LAB)))

.PHONY: watch
watch: ## run Grafana and Prometheus (at LISTEN, default 127.0.0.1:9090) for scenarios, make up, raftnode --local or NODES, until Ctrl-C
	@BIN=$(BIN) scripts/watch $(LISTEN)

.PHONY: down
down: ## stop what make up has started
	@test ! -x $(BIN)/harness || $(BIN)/harness down

.PHONY: clean
clean: down ## remove what was built, all run folders and what make up left
	rm -rf $(BIN) $(OUT) .up dist

include test/tests.mk bench/bench.mk packaging/release.mk found/Makefile

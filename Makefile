# Whitewater. `make help` lists what can be made.

GO ?= go
BIN := bin
OUT ?= runs
SEED ?= 0
PARALLEL ?= 2
# Scenarios of cluster-test at a time. With more, a slow machine spends its two cores on watching the clusters.
SCENARIOS_AT_ONCE ?= $(if $(filter file,$(origin PARALLEL)),3,$(PARALLEL))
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
STAMP = -X 'whitewater/internal/version.stamp=$(shell packaging/version)'
# Only some shells expand the ~ in PREFIX=~/.local.
INSTALLED = $(DESTDIR)$(patsubst ~/%,$(HOME)/%,$(PREFIX))

.DEFAULT_GOAL := help

.PHONY: help
help: ## list the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "%-14s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: build
build: ## build raftnode, chaosproxy, harness, and a raftnode with planted bugs into bin/
	@echo 'building raftnode, chaosproxy and the example service; the first build also downloads and compiles their libraries'
	@$(ROOMY) $(GO) build -ldflags "$(STAMP)" -o $(BIN)/ ./cmd/raftnode ./cmd/chaosproxy ./examples/orders
	@echo 'building harness, with the clients of the databases that it tests'
	@$(ROOMY) $(GO) build -ldflags "$(STAMP)" -o $(BIN)/ ./cmd/harness
	@echo 'building raftnode-mutants, a raftnode with planted bugs'
	@$(ROOMY) $(GO) run ./mutants/overlay build -ldflags "$(STAMP)" -o $(BIN)/raftnode-mutants ./cmd/raftnode

.PHONY: cross-build
cross-build: ## check that raftnode and chaosproxy compile for macOS
	GOOS=darwin GOARCH=arm64 $(ROOMY) $(GO) build -gcflags='all=-N -l -dwarf=false' ./cmd/raftnode ./cmd/chaosproxy

# Under sudo, go is often not in PATH. Then this installs what make build has left.
.PHONY: install
install: $(if $(shell command -v $(GO)),build) ## install the programs, completions, dashboards and rules below DESTDIR and PREFIX (default /usr/local)
	packaging/install "$(INSTALLED)" $(BIN)

.PHONY: dist
dist: build ## build a .tar.gz and a .deb for each of ARCHS (default amd64 arm64) into dist/
	GO=$(GO) packaging/dist dist $(BIN) "$(STAMP)" $(ARCHS)

.PHONY: cluster-test
cluster-test: build ## hunt for a planted bug, then run every scenario on real clusters, and judge them
	@scripts/hunt-planted $(BIN)/harness $(OUT) $(SEED)
	$(BIN)/harness run --nodes-bin $(BIN) --out $(OUT) --seed $(SEED) --parallel $(SCENARIOS_AT_ONCE)

.PHONY: upgrade-test
upgrade-test: ## upgrade a cluster of each release under writes, and compare the harness's results with the last release: docs/project/upgrading.md
	$(ROOMY) $(GO) test -vet=off -count=1 -v -timeout 20m -run '^(TestRolling|TestResults)$$' ./internal/upgrade -releases

.PHONY: slurm-test
slurm-test: build ## hunt on a real Slurm, with a task that is killed: deploy/hunt/README.md
	$(GO) test -vet=off -count=1 -v -run '^TestSlurm$$' ./deploy/hunt -engines

.PHONY: recipes-test
recipes-test: build ## check the recipes for ssh, GitHub Actions and Kubernetes with the real programs: deploy/hunt/README.md
	$(GO) test -count=1 -v -timeout 20m -run '^TestRecipe' ./deploy/hunt -engines

.PHONY: lab-test
lab-test: build ## test a lab-style Raft as real processes, and copies of it with classic mistakes and sound changes: docs/guides/mit-lab.md
	$(BIN)/harness test --lab pkg/harness/labnode/testdata/lab/raft --out $(OUT) --seed $(SEED) --parallel $(PARALLEL)
	scripts/lab-mistakes $(BIN)/harness --out $(OUT) --seed $(SEED)

CRASHES := --arg --backend-batch-interval=1ms found/crashes-at-sync.yaml

.PHONY: found-etcd
found-etcd: build ## find a known bug of etcd 3.5.2, and none in a current release: docs/project/found.md
	cd found/etcd-3.5.2 && $(GO) build -o ../../$(BIN)/etcd-3.5.2 go.etcd.io/etcd/server/v3
	cd found/etcd && $(GO) build -o ../../$(BIN)/etcd-current go.etcd.io/etcd/server/v3
	$(BIN)/harness test etcd --program $(BIN)/etcd-3.5.2 $(CRASHES) --must-fail linearizability,durability --out $(OUT) --seed $(SEED)
	$(BIN)/harness test etcd --program $(BIN)/etcd-current $(CRASHES) --out $(OUT) --seed $(SEED)

.PHONY: found-mongodb
found-mongodb: build ## find writes that MongoDB loses with w: 1, and none with w: majority
	$(BIN)/harness test mongodb found/leader-cut-off.yaml --client write_concern=1 --must-fail durability --out $(OUT) --seed $(SEED)
	$(BIN)/harness test mongodb found/leader-cut-off.yaml --out $(OUT) --seed $(SEED)

.PHONY: found-nats
found-nats: build ## find messages that NATS loses with its default settings, and none with sync_interval: always
	cd found/nats && $(GO) build -o ../../$(BIN)/nats-current github.com/nats-io/nats-server/v2
	$(BIN)/harness test nats power-loss --program $(BIN)/nats-current --must-fail durability --out $(OUT) --seed $(SEED)
	$(BIN)/harness test found/nats/sync-always.yaml power-loss --program $(BIN)/nats-current --out $(OUT) --seed $(SEED)

.PHONY: found-postgres
found-postgres: build ## find writes that PostgreSQL loses with synchronous_commit=off, and none with on
	$(BIN)/harness test postgres power-loss --arg=--synchronous_commit=off --must-fail durability --out $(OUT) --seed $(SEED)
	$(BIN)/harness test postgres power-loss --out $(OUT) --seed $(SEED)

TRANSACTIONS = found/transactions.yaml --out $(OUT) --seed $(SEED)
POSTGRES = $(BIN)/harness test found/postgres/single.yaml --arg=--fsync=off $(TRANSACTIONS)

.PHONY: found-serializable
found-serializable: build ## find G2-item in PostgreSQL 12.3, whose programs are in the folder OLD, and none in the PostgreSQL of PATH
	@test -x "$(OLD)/postgres" || { echo 'set OLD to the bin folder of PostgreSQL 12.3: docs/project/found.md'; exit 1; }
	PATH="$(abspath $(OLD)):$$PATH" $(POSTGRES) --must-fail isolation
	$(POSTGRES)

.PHONY: found-write-skew
found-write-skew: build ## show that PostgreSQL's repeatable read is snapshot isolation, and not serializable
	$(POSTGRES) --client isolation=repeatable-read --promises serializable --must-fail isolation
	$(POSTGRES) --client isolation=repeatable-read --promises snapshot-isolation

.PHONY: found-mariadb
found-mariadb: build ## show that MariaDB's repeatable read is not snapshot isolation, and find nothing at serializable
	$(BIN)/harness test mariadb $(TRANSACTIONS) --client isolation=repeatable-read --promises snapshot-isolation --must-fail isolation
	$(BIN)/harness test mariadb $(TRANSACTIONS)

.PHONY: found-redis
found-redis: build ## find writes that Redis loses with appendfsync everysec, and none with always
	$(BIN)/harness test redis power-loss --arg --appendfsync --arg everysec --must-fail durability --out $(OUT) --seed $(SEED)
	$(BIN)/harness test redis power-loss --out $(OUT) --seed $(SEED)

.PHONY: found-sentinel
found-sentinel: build ## find writes that Redis with Sentinel loses in a partition, and none if clients wait for a replica
	$(BIN)/harness test redis-sentinel found/leader-cut-off.yaml --client wait=0 --must-fail durability --out $(OUT) --seed $(SEED)
	$(BIN)/harness test redis-sentinel found/leader-cut-off.yaml --out $(OUT) --seed $(SEED)

.PHONY: found-zookeeper
found-zookeeper: build ## find members of ZooKeeper that refuse to start after a power loss, and none that may start without a snapshot
	$(BIN)/harness test found/zookeeper/zookeeper.yaml power-loss --must-fail node-exit --out $(OUT) --seed $(SEED)
	JDK_JAVA_OPTIONS=-Dzookeeper.snapshot.trust.empty=true $(BIN)/harness test found/zookeeper/zookeeper.yaml power-loss --out $(OUT) --seed $(SEED)

# The same seeds every time, so that a result depends only on the code. make fuzz tries new ones.
SEEDED := RAPID_SEED=$${RAPID_SEED:-1} LAB_SEED=$${LAB_SEED:-1}

.PHONY: test
test: build ## run the quick suite: every package, with fewer seeds and without the slow tests
	@$(SEEDED) $(ROOMY) WHITEWATER_BUILT=1 $(GO) run ./scripts/runtests -short

.PHONY: test-all
test-all: build ## run every test at full depth, with the manual's examples, the browser and the servers that are installed; AFTER_QUICK=1 omits the packages that make test runs whole
	@$(SEEDED) $(ROOMY) WHITEWATER_BUILT=1 $(GO) run ./scripts/runtests

# In these tests one goroutine does everything, at least for each seed. The race detector would only make them ten times as slow.
SEQUENTIAL := ^(TestCheck_BruteForce|TestCheck_SimulatedDatabase|TestCrash_AtEveryStep|TestDamage_EveryByte|TestDecide_AgreesWithPorcupine|TestDelivery_SoundQueue|TestEval_NestedConditions|TestFault_AtEveryStep|TestFault_FailedSyncs|TestFlip_EveryByte|TestInspect_AgreesWithOpen|TestMarshal_EveryShippedScenarioSurvives|TestNearby_AgreesWithPorcupine|TestRandomRuns|TestRemoval_AnySubsetComesBack|TestRun_Sound|TestSearch_AgreesWithAllCycles|TestSeed_RemovingAStepLeavesTheOthersAlone|TestSimplify_ChangesNoVerdict|TestSimplify_RevisionsOnlyFromReads|TestSimulation)$$

# These packages start no goroutines. Some start other programs, which the race detector does not see.
UNRACED := deploy mutants% packaging schemas internal/compat internal/conformance internal/differential internal/doctest internal/upgrade internal/command/jepsen% \
	$(addprefix internal/,compose reference request request/statement secret hunt/draw plan plan/fault/damage plan/selector symbols) \
	$(addprefix internal/check/,anomaly bank counter kept lock logs metric queue raft session txn) \
	pkg/raft/protocol $(addprefix pkg/harness/,export labnode system view yamlfile)
# SHORT also leaves out these, whose tests take long and mostly drive other packages, and those that neither start goroutines nor lock.
SLOW_TO_RACE := cmd/harness internal/host internal/hunt/shrink internal/command/validate pkg/raft/lab pkg/raft/sim scripts%
LOCKING = $(addprefix whitewater/,$(patsubst %/,%,$(dir $(shell grep -rlE --include='*.go' '"sync|^\s*go [a-z]|\.Go\W' cmd internal pkg))))
CONCURRENT = $(filter $(if $(SHORT),$(LOCKING),%),$(filter-out whitewater $(addprefix whitewater/,$(UNRACED) $(if $(SHORT),$(SLOW_TO_RACE))),$(shell $(GO) list ./...)))

.PHONY: test-race
test-race: build ## run the tests of PACKAGES (default: all with goroutines) under the race detector, with SHORT=1 only the quick ones; needs a C compiler
	$(SEEDED) $(ROOMY) WHITEWATER_BUILT=1 $(GO) test -race -gcflags=all=-dwarf=false -vet=off $(USUAL) $(if $(SHORT),-short) -p $$(($$(nproc) + 1)) \
		-skip '$(SEQUENTIAL)' $(or $(PACKAGES),$(CONCURRENT))

.PHONY: conformance
conformance: ## run tests of Go and CPython bare and under the instruments of a node, and compare; SUITE=go-os runs one: docs/project/testing.md
	$(GO) test -vet=off -count=1 -v -timeout 1h -parallel $$((3 * $$(nproc))) -run '^TestSuites$$/$(SUITE)' ./internal/conformance -suites

.PHONY: test-bench
test-bench: ## test the module bench, which compiles other Raft libraries
	cd bench && $(ROOMY) $(GO) test $(USUAL) ./...

.PHONY: lint
lint: export GOGC = 400
lint: ## check the format, run vet (with planted bugs too) and the linters, compare the API with the releases, and look for known vulnerabilities
	@test -z "$$($(TOOL) gofumpt -l .)" || { $(TOOL) gofumpt -l .; echo 'run make fmt'; exit 1; }
	$(GO) vet ./... && $(GO) vet -C deploy/grafana/generate ./... && $(GO) vet -C pkg/harness/page/browser ./...
	$(GO) run ./mutants/overlay vet ./pkg/raft/... ./pkg/kv ./cmd/raftnode
	$(TOOL) staticcheck ./...
	scripts/lint-new
	$(GO) test -vet=off -modfile=tools.mod ./scripts/apicheck && $(TOOL) apicheck
	$(GO) test -vet=off -count=1 ./internal/compat/...
	scripts/vulncheck

.PHONY: sim
sim: ## simulate clusters under SEEDS seeds (default 1500), each twice, and judge every step
	$(ROOMY) $(GO) test -vet=off -count=1 -timeout 5h -v -run '^TestSimulation$$' ./pkg/kv -sim.seeds $(SEEDS) -sim.twice

.PHONY: mutants
mutants: ## plant each bug in turn and check that a test catches it: docs/project/testing.md
	$(ROOMY) $(GO) run ./mutants/overlay test -vet=off -count=1 -timeout 1h -v -run '^(TestMutants|TestSimulation$$)' ./pkg/kv
	$(ROOMY) $(GO) run ./mutants/overlay test -vet=off -count=1 -run Mutant ./pkg/raft/... ./cmd/raftnode

.PHONY: fmt
fmt: ## format the code
	$(TOOL) gofumpt -w .

# The packages whose tests take their seed from SEEDED.
PROPERTIES = ./pkg/raft/lab $(shell $(GO) list -f '{{.ImportPath}} {{.TestImports}} {{.XTestImports}}' ./... | awk '/pgregory.net.rapid/ {print $$1}')

.PHONY: fuzz
fuzz: ## fuzz every parser for FUZZTIME each (default 10s), and run the property tests with new seeds: docs/project/testing.md
	@scripts/fuzz $(or $(FUZZTIME),10s) $(PARALLEL) '$(FUZZ)'
	$(if $(FUZZ),,$(GO) test -vet=off -count=1 $(PROPERTIES))

.PHONY: bench
bench: build ## compare raftnode with etcd, and pkg/raft with other libraries, in ROUNDS interleaved rounds (default 5); LONG=0 leaves out what takes longest: docs/project/performance.md
	cd found/etcd && $(GO) build -o ../../$(BIN)/etcd-current go.etcd.io/etcd/server/v3
	cd bench && $(GO) run . --raftnode ../$(BIN)/raftnode --etcd ../$(BIN)/etcd-current --rounds $(or $(ROUNDS),5) --long-rounds $(or $(LONG),5) \
		--duration $(or $(DURATION),2s) --chart ../$(BIN)/bench.svg

.PHONY: benchmarks
benchmarks: ## run the benchmarks of the packages
	$(GO) test -run '^$$' -bench . -benchtime 1s ./...

.PHONY: bench-proxy
bench-proxy: ## compare chaosproxy with plain Go copies and Toxiproxy in ROUNDS interleaved rounds (default 15)
	$(GO) build -o $(BIN)/ ./cmd/chaosproxy
	$(GO) run ./scripts/benchproxy --chaosproxy $(BIN)/chaosproxy --rounds $(or $(ROUNDS),15)

.PHONY: bench-harness
bench-harness: build ## measure speed and memory of the harness in runs of OPS operations (default 100000,1000000): docs/project/performance.md
	cd bench && $(GO) run . --harness ../$(BIN)/harness --raftnode ../$(BIN)/raftnode $(if $(OPS),--ops $(OPS)) --duration $(or $(DURATION),3s)

.PHONY: bench-judge
bench-judge: ## measure time and peak memory of the checkers on large histories, sound and with one violation: docs/project/performance.md
	$(GO) test -p 1 -run '^$$' -bench . -benchtime 1x -timeout 30m ./internal/check/linear ./internal/command/jepsen ./internal/check/txn

.PHONY: found-programs
found-programs: ## build the releases of etcd, NATS and hashicorp/raft that bench-hunt tests, into PROGRAMS (default bin)
	set -e; to=$(abspath $(or $(PROGRAMS),$(BIN))); \
	for release in found/etcd-*; do $(GO) build -C $$release -o $$to/$${release#*/} go.etcd.io/etcd/server/v3; done; \
	for release in found/nats-*; do $(GO) build -C $$release -o $$to/$${release#*/} github.com/nats-io/nats-server/v2; done; \
	$(GO) build -C found/etcd -o $$to/etcd-current go.etcd.io/etcd/server/v3; \
	$(GO) build -C found/nats -o $$to/nats-current github.com/nats-io/nats-server/v2; \
	$(GO) build -C found/hashicorp-raft -o $$to/hashicorp-raft .

.PHONY: bench-hunt
bench-hunt: build $(if $(PROGRAMS),,found-programs) ## measure how soon the hunt finds bugs; takes hours, and continues where it stopped. ARGS=--help lists its flags: docs/project/found.md
	$(GO) build -o $(BIN)/ ./scripts/benchhunt
	$(BIN)/benchhunt --harness $(BIN)/harness --out $(OUT)/bench-hunt --programs $(or $(PROGRAMS),$(BIN)) $(if $(OLD),--old-postgres $(OLD)) $(ARGS)

.PHONY: soak
soak: ## change everything of the proxy at random under checksummed traffic for DURATION (default 1h)
	$(GO) test -count=1 -v -timeout 0 -run '^TestSoak$$' ./pkg/chaos -soak.duration $(or $(DURATION),1h) -soak.seed $(SEED)

.PHONY: up
up: build ## start three nodes, a proxy and a light load on the standard ports, to look at
	$(BIN)/harness up --nodes-bin $(BIN)

.PHONY: watch
watch: ## run Prometheus with alerts for the cluster of make up, at LISTEN (default 127.0.0.1:9090), until Ctrl-C
	@scripts/watch $(LISTEN)

.PHONY: down
down: ## stop what make up has started
	@test ! -x $(BIN)/harness || $(BIN)/harness down

.PHONY: screenshots
screenshots: build ## make the pictures of README and docs from real runs; needs chromium and prometheus
	scripts/screenshots $(BIN)

.PHONY: clean
clean: down ## remove what was built, all run folders and what make up left
	rm -rf $(BIN) $(OUT) .up dist

# Tests beyond make test-all. The Makefile at the root includes this file: run make there.

.PHONY: release-check
release-check: ## run all that .ci/run leaves out, or runs only in part: docs/project/testing.md
	@scripts/steps lint test-race 'test-all NO_ZOO=1' upgrade-test slurm-test mutants sim test-bench cross-build
	@echo "If this clone has no changes, save its commit in .ci/checked: $$(git rev-parse --short=8 HEAD)"

.PHONY: vulncheck
vulncheck: ## look for known vulnerabilities, or say NOT CHECKED; STRICT=1: fail then; VULNDB=URL: use a copy of the database
	@scripts/allow-unchecked 'known vulnerabilities' scripts/vulncheck

.PHONY: upgrade-test
upgrade-test: ## upgrade a cluster of each release (NEWEST=1: of the newest) under writes, and compare the harness's results with the last release: docs/project/upgrading.md
	$(ROOMY) $(GO) test -vet=off -count=1 -v -timeout 20m -run '^(TestRolling|TestResults)$$' ./test/upgrade -releases $(if $(NEWEST),-newest)

.PHONY: cluster-test-output
cluster-test-output: ## run make cluster-test, and check the shape of its output
	@bash -o pipefail -c '$(MAKE) --no-print-directory cluster-test | scripts/cluster-test-output'

.PHONY: hunt-test
hunt-test: programs ## let a short hunt find and shrink a bug that is planted in raftnode
	@scripts/hunt-planted $(BIN)/harness $(OUT) $(SEED)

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

# In these tests one goroutine does everything, at least for each seed. The race detector would only make them ten times as slow.
SEQUENTIAL := ^(TestCheck_BruteForce|TestCheck_SimulatedDatabase|TestCrash_AtEveryStep|TestDamage_EveryByte|TestDecide_AgreesWithPorcupine|TestDelivery_SoundQueue|TestEval_NestedConditions|TestFault_AtEveryStep|TestFault_FailedSyncs|TestFlip_EveryByte|TestInspect_AgreesWithOpen|TestMarshal_EveryShippedScenarioSurvives|TestNearby_AgreesWithPorcupine|TestRandomRuns|TestRemoval_AnySubsetComesBack|TestRun_Sound|TestSearch_AgreesWithAllCycles|TestSeed_RemovingAStepLeavesTheOthersAlone|TestSimplify_ChangesNoVerdict|TestSimplify_RevisionsOnlyFromReads|TestSimulation)$$

# These packages start no goroutines. Some start other programs, which the race detector does not see.
UNRACED := mutants% packaging schemas test/% pkg/raft/protocol internal/command/jepsen% \
	$(addprefix internal/,launch/labnode campaign/draw report/export report/view plan plan/fault/damage plan/selector system system/compose) \
	$(addprefix internal/check/,anomaly bank counter kept lock logs metric queue raft session txn) \
	$(addprefix internal/,network/request network/request/statement instrument/symbols base/reference base/secret base/yamlfile)
# SHORT also leaves out these, whose tests take long and mostly drive other packages, and those that neither start goroutines nor lock.
SLOW_TO_RACE := cmd/% internal/cluster/host internal/command/% internal/driver/% internal/hunt/% internal/checklist/% internal/campaign/% internal/report/% \
	pkg/harness/harnesstest pkg/raft/lab pkg/raft/sim scripts%
LOCKING = $(addprefix whitewater/,$(patsubst %/,%,$(dir $(shell grep -rlE --include='*.go' '"sync|^\s*go [a-z]|\.Go\W' cmd internal pkg))))
CONCURRENT = $(filter $(if $(SHORT),$(LOCKING),%),$(filter-out whitewater $(addprefix whitewater/,$(UNRACED) $(if $(SHORT),$(SLOW_TO_RACE))),$(shell $(GO) list ./...)))
CHANGED = $(addprefix whitewater/,$(patsubst %/,%,$(dir $(shell git diff --name-only '$(SINCE)' -- '*.go'))))
RACED = $(or $(PACKAGES),$(filter $(if $(SINCE),$(CHANGED),%),$(CONCURRENT)))

.PHONY: test-race
test-race: build ## run the tests of PACKAGES (default: all with goroutines) under the race detector; SHORT=1: only the quick ones; SINCE=COMMIT: only changed packages; needs a C compiler
	$(if $(SINCE),@git rev-parse --verify '$(SINCE)^{commit}' >/dev/null)
	@$(if $(RACED),$(RUNTESTS) -race -gcflags=all=-dwarf=false $(if $(SHORT),-short) -skip '$(SEQUENTIAL)' -- $(RACED),echo 'no such package has changed')

.PHONY: conformance
conformance: ## run tests of Go and CPython bare and under the instruments of a node, and compare; SUITE=go-os runs one: docs/project/testing.md
	$(GO) test -vet=off -count=1 -v -timeout 1h -parallel $$((3 * $$(nproc))) -run '^TestSuites$$/$(SUITE)' ./test/conformance -suites

.PHONY: test-bench
test-bench: ## test the module bench, which compiles other Raft libraries
	cd bench && $(ROOMY) $(GO) test $(USUAL) ./...

.PHONY: sim
sim: ## simulate clusters under SEEDS seeds (default 1500), each twice, and judge every step
	$(ROOMY) $(GO) test -vet=off -count=1 -timeout 5h -v -run '^TestSimulation$$' ./pkg/kv -sim.seeds $(SEEDS) -sim.twice

.PHONY: mutants
mutants: ## plant each bug in turn and check that a test catches it: docs/project/testing.md
	$(ROOMY) $(GO) run ./mutants/overlay test -vet=off -count=1 -timeout 1h -v -run '^(TestMutants|TestTraces$$|TestSimulation$$)' ./pkg/kv
	$(ROOMY) $(GO) run ./mutants/overlay test -vet=off -count=1 -run Mutant ./pkg/raft/... ./cmd/raftnode

# Tests beyond make test-all. The Makefile at the root includes this file: run make there.

.PHONY: release-check
release-check: ## run every step and test of test/schedule.txt that has not yet passed on this commit
	@$(GO) run ./scripts/runtests release
	@echo "If this clone has no changes, save its commit in .ci/checked: $$(git rev-parse --short=8 HEAD)"

.PHONY: vulncheck
vulncheck: ## look for known vulnerabilities, or say NOT CHECKED; STRICT=1: fail then; VULNDB=URL: use a copy of the database
	@scripts/allow-unchecked 'known vulnerabilities' scripts/vulncheck

.PHONY: apicheck
apicheck: ## compare the Go names with those of each release; NEWEST=1: only of the last
	$(TOOL) apicheck $(if $(NEWEST),-newest)

.PHONY: upgrade-test
upgrade-test: ## upgrade a cluster of each release under writes, and compare the harness's results with the last release; NEWEST=1: only the last; OLDER=1: only the others
	$(ROOMY) $(GO) test -vet=off -count=1 -v -timeout 20m -run '^(TestRolling|TestResults)$$' ./test/upgrade -releases $(if $(NEWEST),-newest) $(if $(OLDER),-older)

.PHONY: cluster-test-output
cluster-test-output: ## run make cluster-test, and check the shape of its output and the charts of its reports
	@bash -o pipefail -c '$(MAKE) --no-print-directory cluster-test | scripts/cluster-test-output'

.PHONY: hunt-test
hunt-test: programs ## let a short hunt find and shrink a bug that is planted in raftnode
	@scripts/hunt-planted $(BIN)/harness $(OUT) $(SEED)

.PHONY: slurm-test
slurm-test: build ## run a hunt and a checklist on a real Slurm, interrupt and continue them: deploy/hunt/README.md
	$(GO) test -vet=off -count=1 -v -run '^TestSlurm$$' ./deploy/hunt -engines

.PHONY: recipes-test
recipes-test: build ## check the recipes for ssh, GitHub Actions and Kubernetes with the real programs: deploy/hunt/README.md
	$(GO) test -count=1 -v -timeout 20m -run '^TestRecipe' ./deploy/hunt -engines

.PHONY: lab-test
lab-test: build ## test a lab-style Raft as real processes, and copies of it with classic mistakes and sound changes: docs/guides/mit-lab.md
	$(BIN)/harness test --lab pkg/harness/labnode/testdata/lab/raft --out $(OUT) --seed $(SEED) --parallel $(PARALLEL)
	scripts/lab-mistakes $(BIN)/harness --out $(OUT) --seed $(SEED)

.PHONY: test-race
test-race: build ## run the tests of PACKAGES (default: all with goroutines) under the race detector; SHORT=1: only the quick ones; SINCE=COMMIT: only changed packages; needs a C compiler
	@$(RUNTESTS) -race -gcflags=all=-dwarf=false $(if $(SHORT),-short) $(if $(PACKAGES),-- $(PACKAGES))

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

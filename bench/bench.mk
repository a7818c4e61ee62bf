# Benchmarks. The Makefile at the root includes this file: run make there.

# These compile no other Raft library, so make lint checks them at each commit.
OWN_BENCHMARKS := ./bench... ./tabulate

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
	$(GO) build -C bench -o $(abspath $(BIN))/ ./benchproxy
	$(BIN)/benchproxy --chaosproxy $(BIN)/chaosproxy --rounds $(or $(ROUNDS),15)

.PHONY: bench-harness
bench-harness: build ## measure speed and memory of the harness in runs of OPS operations (default 100000,1000000): docs/project/performance.md
	cd bench && $(GO) run . --harness ../$(BIN)/harness --raftnode ../$(BIN)/raftnode $(if $(OPS),--ops $(OPS)) --duration $(or $(DURATION),3s)

.PHONY: bench-judge
bench-judge: ## measure time and peak memory of the checkers on large histories, sound and with one violation: docs/project/performance.md
	$(GO) test -p 1 -run '^$$' -bench . -benchtime 1x -timeout 30m ./internal/check/linear ./internal/command/jepsen ./internal/check/txn

.PHONY: bench-hunt
bench-hunt: build $(if $(PROGRAMS)$(APP),,found-programs) ## measure how soon the hunt finds bugs; takes hours, and continues where it stopped. APP=1 measures rounds with your application. ARGS=--help lists the flags: docs/project/performance.md#the-hunt
ifdef APP
	$(GO) build -C bench -o $(abspath $(BIN))/ ./benchrounds
	$(BIN)/benchrounds --harness $(BIN)/harness --out $(OUT)/bench-rounds $(value ARGS)
else
	$(GO) build -C bench -o $(abspath $(BIN))/ ./benchhunt
	$(BIN)/benchhunt --harness $(BIN)/harness --out $(OUT)/bench-hunt --programs $(or $(PROGRAMS),$(BIN)) $(if $(OLD),--old-postgres $(OLD)) $(ARGS)
endif

.PHONY: soak
soak: ## change everything of the proxy at random under checksummed traffic for DURATION (default 1h)
	$(GO) test -count=1 -v -timeout 0 -run '^TestSoak$$' ./pkg/chaos -soak.duration $(or $(DURATION),1h) -soak.seed $(SEED)

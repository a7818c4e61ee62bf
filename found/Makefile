# Bugs of other systems. The Makefile at the root includes this file: run make there.

CRASHES := --arg --backend-batch-interval=1ms found/crashes-at-sync.yaml

.PHONY: found-etcd
found-etcd: build ## find a known bug of etcd 3.5.2, and none in a current release: found/etcd/README.md
	cd found/etcd-3.5.2 && $(GO) build -o ../../$(BIN)/etcd-3.5.2 go.etcd.io/etcd/server/v3
	cd found/etcd && $(GO) build -o ../../$(BIN)/etcd-current go.etcd.io/etcd/server/v3
	$(BIN)/harness test etcd --program $(BIN)/etcd-3.5.2 $(CRASHES) --must-fail linearizability,durability --out $(OUT) --seed $(SEED)
	$(BIN)/harness test etcd --program $(BIN)/etcd-current $(CRASHES) --out $(OUT) --seed $(SEED)

LIBRARIES := dbos dbos-ts docket go-workflows minion openworkflow platformatic rascal unleash
run-scenario = PATH="$(abspath $(BIN)):$$PATH" $(BIN)/harness test $(APPS)/$(1)/system.yaml found/$(1)/scenarios/$(2).yaml --out $(OUT) --seed $(SEED)

# $(call shows,APPLICATION,SCENARIO,TEXT) demands that a scenario fails, and that the harness then prints the text.
# With FIXED=1 it demands a pass, from the corrected copy that $(call prepare,APPLICATION) has made.
ifeq ($(FIXED),1)
APPS := $(BIN)/.fixed
APPS_BIN := $(APPS)
prepare = rm -rf $(APPS)/$(1) && GO=$(GO) found/fix $(1) $(APPS)
shows = $(run-scenario)
UNCORRECTED := $(filter-out $(LIBRARIES:%=found-%),$(filter found-%,$(MAKECMDGOALS)))
$(if $(UNCORRECTED),$(error there is no correction for $(UNCORRECTED): leave out FIXED=1))
else
APPS := found
APPS_BIN := $(BIN)
prepare = $(if $(filter-out 0,$(FIXED)),$(error FIXED is $(FIXED): set it to 1, or leave it out))
shows = $(run-scenario) | awk '{ print } /^fail / { failed = 1 } /$(3)/ { shown = 1 } END { exit !(failed && shown) }'
endif

found/%/node_modules: found/%/package.json
	npm install --prefix found/$* --no-package-lock --no-audit --no-fund --ignore-scripts
	touch $@

lint: $(patsubst %/package.json,%/node_modules,$(filter-out found/unleash/%,$(wildcard found/*/package.json))) # for the types that our sources use

.PHONY: found-dbos
found-dbos: build ## find two ways in which DBOS for Go fails or strands a workflow after one lost connection
	$(call prepare,dbos)
	$(GO) build -C $(APPS)/dbos -o $(abspath $(APPS_BIN))/found-dbos .
	$(call shows,dbos,closed-connection,has not succeeded: .* ERROR)
	$(call shows,dbos,lost-commit,has not succeeded: .* PENDING)

.PHONY: found-dbos-ts
found-dbos-ts: build found/dbos-ts/node_modules ## find workflows that DBOS for TypeScript strands after one lost reply
	$(call prepare,dbos-ts)
	$(call shows,dbos-ts,lost-commit,has not succeeded: .* PENDING)

.PHONY: found-openworkflow
found-openworkflow: build found/openworkflow/node_modules ## find a workflow that OpenWorkflow fails for good after one closed connection
	$(call prepare,openworkflow)
	$(call shows,openworkflow,closed-connection,has not completed: .* failed)

.PHONY: found-platformatic
found-platformatic: build found/platformatic/node_modules ## find that Platformatic's job queue stops after a restart of Redis, and two ways in which it strands a job
	$(call prepare,platformatic)
	$(call shows,platformatic,restart,api to serve .* it has refused)
	$(call shows,platformatic,crash-at-dequeue,has not completed: .* queued)
	$(call shows,platformatic,late-crash,has not completed: .* processing)

.PHONY: found-rascal
found-rascal: build found/rascal/node_modules ## find that Rascal never connects again if its connection breaks at the end of a reconnect
	$(call prepare,rascal)
	$(call shows,rascal,broken-reconnect,a new message was not confirmed|api to serve)

.PHONY: found-minion
found-minion: build ## find a job that Minion leaves active after a crash of PostgreSQL 15 or later; perl must have Minion and Mojo::Pg
	$(call prepare,minion)
	$(call shows,minion,crash,has not ended: .* active with worker 1)

.PHONY: found-go-workflows
found-go-workflows: build ## find that go-workflows 1.2.0 completes no workflow after a restart of Redis
	$(call prepare,go-workflows)
	$(GO) build -C $(APPS)/go-workflows -o $(abspath $(APPS_BIN))/found-go-workflows .
	$(call shows,go-workflows,restart,a new workflow has not completed)

.PHONY: found-docket
found-docket: build ## find that a worker of Docket 0.18.2 exits instead of reconnecting; the python3 of PATH must have it
	$(call prepare,docket)
	$(call shows,docket,lost-reply,worker exited by itself: .*ConnectionError)

.PHONY: found-hydra
found-hydra: build ## find that Ory Hydra 2.3.0 confirms a revocation that has failed; PATH must have hydra
	$(call shows,hydra,lost-delete,a revoked token is still active)

.PHONY: found-unleash
found-unleash: build found/unleash/node_modules ## find that Unleash exits after one lost connection, and loses confirmed writes; it needs Node.js 22
	$(call prepare,unleash)
	$(call shows,unleash,lost-insert,api exited by itself)
	$(call shows,unleash,aborted-event,context.*but gives 404)
	$(call shows,unleash,lost-delete,was removed.*is still there)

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
	@test -x "$(OLD)/postgres" || { echo 'set OLD to the bin folder of PostgreSQL 12.3: found/postgres/README.md'; exit 1; }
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

.PHONY: found-programs
found-programs: ## build the releases of etcd, NATS and hashicorp/raft that bench-hunt tests, into PROGRAMS (default bin)
	set -e; to=$(abspath $(or $(PROGRAMS),$(BIN))); \
	for release in found/etcd-*; do $(GO) build -C $$release -o $$to/$${release#*/} go.etcd.io/etcd/server/v3; done; \
	for release in found/nats-*; do $(GO) build -C $$release -o $$to/$${release#*/} github.com/nats-io/nats-server/v2; done; \
	$(GO) build -C found/etcd -o $$to/etcd-current go.etcd.io/etcd/server/v3; \
	$(GO) build -C found/nats -o $$to/nats-current github.com/nats-io/nats-server/v2; \
	$(GO) build -C found/hashicorp-raft -o $$to/hashicorp-raft .

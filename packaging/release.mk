# What a release needs. The Makefile at the root includes this file: run make there.

.PHONY: cross-build
cross-build: ## check that raftnode and chaosproxy compile for macOS
	GOOS=darwin GOARCH=arm64 $(ROOMY) $(GO) build -gcflags='all=-N -l -dwarf=false' ./cmd/raftnode ./cmd/chaosproxy

.PHONY: dist
dist: build ## build a .tar.gz and a .deb for each of ARCHS (default amd64 arm64) into dist/
	GO=$(GO) packaging/dist dist $(BIN) "$(STAMP)" $(ARCHS)

.PHONY: screenshots
screenshots: build ## make the pictures of README and docs from real runs; needs chromium and prometheus
	scripts/screenshots $(BIN)

name: check
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: check-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the linters compare with earlier releases
          persist-credentials: false
      - uses: actions/setup-go@v5
        with:
          go-version-file: go.mod
          cache-dependency-path: "**/*.sum"
      - uses: mamba-org/setup-micromamba@v2 # make check installs the linters with it
        with:
          init-shell: none
      - name: Allow user namespaces, which AppArmor restricts
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: make check STRICT=1 # fails if vulnerabilities cannot be checked

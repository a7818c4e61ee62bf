# A hunt on four runners of GitHub Actions. Copy it to .github/workflows/hunt.yml in your own repository, and set that
# repository's variable WHITEWATER_REPOSITORY to the owner/name of a copy of Whitewater.
name: hunt
on:
  workflow_dispatch:
  schedule:
    - cron: "17 2 * * *"
permissions:
  contents: read
env:
  SYSTEM: ./system.yaml # it finds what you build as ${here}/build/NAME
  FOR: 1h
  DEADLINE: 90m # with shrinking and results; below timeout-minutes
  SEED: ${{ github.run_id }} # the same for all shards, also when one is run again
jobs:
  build: # once, because only shards with the same programs can be merged
    runs-on: ubuntu-24.04
    steps:
      - if: vars.WHITEWATER_REPOSITORY == ''
        run: |
          echo "::error::Set the variable WHITEWATER_REPOSITORY to the owner/name of a copy of Whitewater."
          exit 1
      - uses: actions/checkout@v4
      - name: Build your system into the folder build
        run: mkdir -p build # add your command
      - uses: actions/checkout@v4
        with:
          repository: ${{ vars.WHITEWATER_REPOSITORY }}
          ref: ${{ vars.WHITEWATER_REF }} # not set: its default branch
          token: ${{ secrets.WHITEWATER_TOKEN || github.token }}
          path: .whitewater
          persist-credentials: false
      - uses: actions/setup-go@v5
        with: {go-version-file: .whitewater/go.mod, cache-dependency-path: .whitewater/go.sum}
      - run: GOWORK=off make -C .whitewater build
      - run: tar -czf programs.tar.gz .whitewater/bin build # an artifact loses the modes of files
      - uses: actions/upload-artifact@v4
        with: {name: programs, path: programs.tar.gz, overwrite: true}
  shard:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 110
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    env:
      SHARD: ${{ matrix.shard }}
      SHARDS: ${{ strategy.job-total }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with: {name: programs}
      - run: tar -xzf programs.tar.gz
      - name: Install what your system needs
        run: sudo apt-get update && sudo apt-get install -y ca-certificates # add your packages
      - name: Allow user namespaces, which AppArmor restricts
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: .whitewater/bin/harness doctor
      - id: hunt # the exit codes 1 and 2 are verdicts, and the merge judges
        run: .whitewater/bin/harness hunt "$SYSTEM" --for "$FOR" --deadline "$DEADLINE" --seed "$SEED" --shard "$SHARD/$SHARDS" --dir "shards/$SHARD" || [ $? -le 2 ]
      - id: pack # an artifact cannot have every file name; the files of nodes and test commands stay here, because they can hold secrets
        if: always()
        run: |
          tar --sparse -czf "shard-$SHARD.tar.gz" --exclude "shards/$SHARD/work" --exclude clients/work --exclude data --exclude '*.image' "shards/$SHARD"
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: shard-${{ matrix.shard }}
          path: shard-*.tar.gz
          overwrite: true
  merge:
    needs: [build, shard]
    if: always() && needs.build.result == 'success'
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@v4
        with: {name: programs}
      - run: tar -xzf programs.tar.gz
      - uses: actions/download-artifact@v4
        with: {pattern: shard-*, merge-multiple: true}
      - id: merge
        run: |
          for archive in shard-*.tar.gz; do tar -xzf "$archive"; done
          .whitewater/bin/harness merge shards --out hunt
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: hunt
          overwrite: true
          path: |
            hunt/junit.xml
            hunt/summary.json
            hunt/**/*.html
            hunt/**/*.yaml

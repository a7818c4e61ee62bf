# Configuration of a Prometheus that scrapes the cluster of `make up`, and those of running scenarios.
#
# `make up` writes the addresses of the processes into .up/targets.json in the
# root of the repository. The path below is relative to this file, so Prometheus
# can be started in any directory.
global:
  # An election takes less than a second, so a longer interval would miss it.
  scrape_interval: 1s
  evaluation_interval: 1s

rule_files: [rules.yml]

# scripts/watch appends jobs for nodes that were started by hand, so this list comes last.
scrape_configs:
  # Each run of the harness is one target. It labels the metrics of its clusters itself.
  - job_name: scenarios
    honor_labels: true
    file_sd_configs: [{files: [../../.watch/*.json], refresh_interval: 5s}]

  # The targets in the file have the labels job (raft, chaosproxy or harness),
  # which replaces the name below, cluster and, for a raftnode, node.
  - job_name: whitewater
    file_sd_configs:
      - files: [../../.up/targets.json]
        # Prometheus notices a changed file immediately. This interval is for
        # file systems that do not report changes.
        refresh_interval: 5s

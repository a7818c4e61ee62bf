name: lossy-network
description: >
  Every link is the lab's unreliable network: requests arrive up to 26 ms late, and a tenth of the requests and a tenth of the
  replies are lost. The cluster still serves clients, and catches up when the network is good again.
failover: 1500ms
cluster: {nodes: 3}
load: {clients: 8, keys: 8, rate: 150, request_timeout: 2s}
timeline:
  - await: {ops: 50}
  - preset: lab-unreliable
    name: lab
    effect: {hits: 100}
  - await: {ops: 300, commits: 80}
    within: 15s
  - await: {ops: 300}
    after: 1s
    within: 15s
  - heal: lab
  - await: {caught_up: all, commits: 10}
expect:
  ok: {get: 60, put: 30, append: 20}
  elections: {max: 8}

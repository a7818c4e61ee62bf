name: across-continents
description: >
  The round trip between any two nodes takes 600 ms, and only the election timeout is raised. Clients are served, and a follower that is
  told to campaign wins its election over the slow links.
cluster: {nodes: 3, flags: {election-timeout: 3s}}
load: {clients: 12, keys: 4, rate: 40, request_timeout: 3s, deadline: 15s}
timeline:
  - toxic: {of: all, type: latency, attributes: {latency: 300}}
    name: far
    effect: {hits: 2}
  - await: {commits: 30} # more than the clients and their sessions can have begun before the links were slow
  - transfer: {to: follower} # after a kill, split votes would make the run several times as long
  - await: {ops: 20}
  - heal: all
expect:
  ok: {get: 5, put: 2}
  elections: {min: 1, max: 1}

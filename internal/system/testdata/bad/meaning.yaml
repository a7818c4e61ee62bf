name: meaning
nodes: 12
ports: [client, Peer, client]
peer: [client, other, client]
protocol: http
command: [x, "${port.clients}", "${name"]
files: {../x: "${nothing}"}
lists:
  name: {of: some, each: "${members}"}
ready: {http: "http://${listen.client}", output: "("}
client: {driver: redis, url: "redis://${listen.http}", replicas: 3}
status:
  - {url: "${listen.client}/status", leader: "role =="}
# want 2:1: nodes: 12: must be from 1 to 9
# want 3:17: ports 2: "Peer": use a unique lower-case name
# want 3:23: ports 3: "client": use a unique lower-case name
# want 4:1: peer: "client" appears twice
# want 4:1: peer: unknown port "other": choose from client, Peer, client
# want 5:1: protocol: needs exactly one port as peer, not 3
# want 5:1: protocol: unknown protocol "http"
# want 6:14: command 2: unknown placeholder ${port.clients}: choose from
# want 6:33: command 3: a placeholder is not closed: write ${name}
# want 7:9: files ../x: "../x": must be a path within the node's folder
# want 7:9: files ../x: unknown placeholder ${nothing}
# want 9:3: lists name: "name": use another name
# want 9:10: lists name of: unknown set of nodes "some": choose from all, first, members, others, added, removed
# want 9:20: lists name each: unknown placeholder ${members}
# want 10:1: ready: has http and output: choose one of them
# want 10:42: ready output: error parsing regexp
# want 11:25: client url: unknown placeholder ${listen.http}
# want 11:56: client replicas: only the driver nats uses it
# want 13:6: status 1 url: "${listen.client}/status": must be a URL
# want 13:38: status 1 leader: unexpected token EOF

name: store
nodes: 1
ports: [client]
command: [store, "-listen=${listen.client}", "-dir=${data}"]
client: {driver: go, url: "http://${listen.client}"}

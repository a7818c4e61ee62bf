name: shape
nodes: three
port: [client]
ports: client
command: [x]
command: [y]
client: {driver: redis, url: "redis://${listen.client}"}
# want 2:8: found three where a whole number is needed
# want 3:1: unknown key "port": choose from name, description
# want 4:8: found client where a list is needed
# want 6:1: the key "command" appears twice

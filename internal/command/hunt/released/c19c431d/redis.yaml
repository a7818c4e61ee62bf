name: redis
description: One Redis server that syncs its file before each response
install: apt-get install redis-server
nodes: 1
ports: [client]
failover: 1500ms
command: [redis-server, "${dir}/redis.conf"]
files:
  redis.conf: |
    bind ${host}
    port ${port.client}
    dir "${data}"
    save ""
    appendonly yes
    appendfsync always
ready: {output: "Ready to accept connections"}
client: {driver: redis, url: "redis://${listen.client}"}

name: my-shop
nodes: 2
machines: true
peer: [p80]
roles:
  db:
    env: {}
    image: localhost/box:1
    pull_policy: never
    tmpfs: [/run]
    healthcheck: {test: [CMD-SHELL, "true"]}
    count: 1
    command: [httpd, -f]
    ports: [p80]
    port_numbers: {p80: 80}
    depends_on: {}
    container_name: my_shop-db-1
    networks: [{name: default}]
  worker:
    env: {}
    image: localhost/box:1
    pull_policy: never
    count: 1
    command: [sleep, "1000"]
    port_numbers: {}
    depends_on: {}
    container_name: my_shop-worker-1
    networks: [{name: back, addresses: [172.20.0.2/24]}]
    may_end: true
compose: true

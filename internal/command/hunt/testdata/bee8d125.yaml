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
    healthcheck: {test: [CMD-SHELL, "true"], start_interval: 1s}
    stop_grace_period: 1s
    init_process: true
    ulimits: ['nofile=500:500']
    tmpfs_options: {/run: size=1m}
    count: 1
    command: [httpd, -f]
    ports: [p80]
    port_numbers: {p80: 80}
    depends_on: {}
    container_name: my_shop-db-1
    networks: [{name: default, domain: my_shop_default}]
  worker:
    env: {}
    image: localhost/box:1
    pull_policy: never
    count: 1
    command: [sleep, "1000"]
    port_numbers: {}
    depends_on: {}
    container_name: my_shop-worker-1
    networks: [{name: back, addresses: [172.20.0.2/24], dynamic: true, domain: my_shop_back}]
    may_end: true
    end_within: 10s
    presumed_end: true
compose: true

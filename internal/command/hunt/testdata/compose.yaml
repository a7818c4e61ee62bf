name: my_shop
services:
  db:
    image: localhost/box:1
    pull_policy: never
    command: httpd -f
    init: true
    ports: ["8080:80"]
    stop_grace_period: 1s
    ulimits: {nofile: 500}
    tmpfs: ["/run:size=1m"]
    healthcheck: {test: "true", start_interval: 1s}
  worker:
    image: localhost/box:1
    pull_policy: never
    command: sleep 1000
    networks: [back]
networks:
  back: {ipam: {config: [{subnet: 172.20.0.0/24}]}}

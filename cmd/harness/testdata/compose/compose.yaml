x-base: &base {image: "store:1", pull_policy: never}
services:
  db:
    <<: *base
    command: --bind 172.20.0.9 --protected-mode no --appendonly yes --appendfsync ${SYNC}
    networks: {back: {ipv4_address: 172.20.0.9, aliases: [store]}}
    volumes: ["data:/data"]
    healthcheck: # the one write comes before the node is ready, and must not count as synced for that
      test: redis-cli -e -h store get k && { [ -e /written ] || { redis-cli -e -h store set k v && >/written; }; }
  job:
    <<: *base
    entrypoint: [sh, -c, "echo changed >/settings/word"]
    volumes: ["./settings:/settings"]
  inside:
    <<: *base
    entrypoint: [sleep, "1000"]
    environment: {WHERE: inside}
    networks: [back, default]
    volumes: ["./settings:/shared"]
    depends_on: {job: {condition: service_completed_successfully}}
  outside:
    <<: *base
    entrypoint: [sleep, "1000"]
    environment: {WHERE: outside}
networks:
  back: {ipam: {config: [{subnet: 172.20.0.0/16}]}}
volumes:
  data:

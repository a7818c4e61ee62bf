x-probe: &probe {image: "localhost/probe:1", pull_policy: never, x-whitewater: &no-job {end_within: 0s}}
services:
  api:
    <<: *probe
    scale: 2
    hostname: same
    command: [serve 80 api; saw replicas-host-name hostname]
  db:
    <<: *probe
    hostname: db.internal
    extra_hosts: ["billing:172.29.0.77"]
    networks: {back: {ipv4_address: 172.29.0.9, aliases: [store]}}
    command:
      - |
        serve 80 db
        saw host-name echo $$(hostname) $$HOSTNAME $$(cat /etc/hostname)
        saw hosts-file sort /etc/hosts
        saw fixed-address hostname -i
        saw default-route eval "ip route | grep ^default"
        saw mtu cat /sys/class/net/eth0/mtu
  sidecar:
    <<: *probe
    network_mode: service:db
    command:
      - |
        at start get 127.0.0.1
        saw shared-stack echo $$(hostname) $$(hostname -i) $$(get 127.0.0.1) $$(count store) $$(grep billing /etc/hosts)
        serve 81 sidecar
  twin:
    <<: *probe
    hostname: same
    container_name: the-twin
    command: [saw own-server-at-port-53 can serve 53 twin]
  far:
    <<: *probe
    networks: [far]
  alone:
    <<: *probe
    network_mode: none
    command: [saw devices-without-network ls /sys/class/net]
  caller:
    <<: *probe
    networks: [default, back]
    links: ["twin:linked"]
    depends_on: [api, db, sidecar, far, alone]
    command:
      - |
        at start get db:81
        at start get names-api-1
        at start get names-api-2
        saw name-server grep ^nameserver /etc/resolv.conf
        saw default-host-name either "the name of the service" "the id of the container" test $$(hostname) = caller
        saw own-host-name-resolves count $$(hostname)
        saw devices-in-two-networks ls /sys/class/net
        saw replicas count api
        saw replicas-that-come-first eval 'for i in $$(seq 30); do addresses api | head -n 1; done | sort -u | wc -l'
        saw container-names echo $$(count names-api-2) $$(count the-twin)
        saw alias addresses store
        saw link count linked
        saw host-names echo $$(count db.internal) $$(count same)
        saw name-with-network echo $$(count api.names_default) $$(count store.names_back) $$(count db.names_default)
        saw name-in-other-network count far
        saw name-of-sidecar count sidecar
        saw unknown-name count nobody
        saw no-ipv6-is-no-error can nslookup -type=aaaa db. 127.0.0.11
        saw reverse echo $$(reverse db) $$(reverse names-api-2) $$(reverse twin)
        query='\0\24\0\1\1\0\0\1\0\0\0\0\0\0\2db\0\0\1\0\1'
        saw answer-over-tcp eval 'printf "$$query" | nc 127.0.0.11 53 | tail -c 10 | od -An -tu1'
        first=$$(addresses names-api-1)
        at all-alive has api 1
        saw living-replica can test $$(addresses api) = $$(addresses names-api-2)
        saw name-of-dead-replica count names-api-1
        saw name-of-paused-service count db
        saw address-of-dead-service either "is refused" "gets no answer" eval "timeout 2 nc $$first 80 2>&1 | grep refused"
        at one-dead has api 2
        saw same-address-after-restart can test $$(addresses names-api-1) = $$first
        at back has db 0
        at db-dead get db
        saw sidecar-after-restart either "stays connected" "loses its network" get db:81
networks:
  far:
  back: {ipam: {config: [{subnet: 172.29.0.0/24}]}}

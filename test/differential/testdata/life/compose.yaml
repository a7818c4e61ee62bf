x-probe: &probe {image: "localhost/probe:1", pull_policy: never, x-whitewater: &no-job {end_within: 0s}}
services:
  db: # like an entrypoint that runs a server for its setup, it is healthy for a moment before Docker first looks
    <<: *probe
    user: "0:50"
    working_dir: /tmp
    environment: {REPLACED: file}
    volumes: ["order:/order"]
    healthcheck: {test: "echo $$(id -g) $$(pwd) $$REPLACED >>/order/checks; test -e /up", interval: 4s, retries: 30}
    command: ["touch /up; sleep 0.3; rm /up; sleep 1; echo db >>/order/log; touch /up"]
  broker: # like RabbitMQ, it opens one port early, and a check before the end of its setup would do harm
    <<: *probe
    expose: [4369, 5672]
    healthcheck: {test: "touch /checked", interval: 6s}
    command:
      - |
        serve 4369 names
        sleep 2
        saw health-check-during-setup can test -e /checked
        serve 5672 queues
        at first-check test -e /checked
  migrate:
    <<: *probe
    volumes: ["order:/order"]
    depends_on: {db: {condition: service_healthy}}
    command: [sleep 0.3; echo migrate >>/order/log; exit]
  app:
    <<: *probe
    volumes: ["order:/order"]
    depends_on: {migrate: {condition: service_completed_successfully}}
    command:
      - |
        saw order-of-starts cat /order/log
        saw health-check-runs-as head -n 1 /order/checks
        saw name-of-completed-job count migrate
  retried:
    <<: *probe
    restart: on-failure
    command:
      - |
        echo $$$$ >>/starts
        [ $$(wc -l </starts) = 3 ] || { touch /dev/shm/file; exit 1; }
        saw restarts-after-failure echo $$(cat /starts) $$(ls /dev/shm)
  killed:
    <<: *probe
    tmpfs: ["/scratch:size=1m"]
    volumes: ["data:/data", /anonymous]
    command:
      - |
        files="/file /tmp/file /run/file /dev/shm/file /dev/file /scratch/file /data/file /anonymous/file"
        if [ ! -e /data/file ]; then
          touch $$files; echo $$$$ >/run/pid; hostname >/data/name; echo 127.0.0.1 added >>/etc/hosts
          setsid sleep 4321 &
          at first-life false
        fi
        saw files-after-kill ls $$files
        saw daemon-after-kill can eval "ps -o args | grep '^sleep 4321'"
        saw stale-pid-file can kill -0 $$(cat /run/pid)
        saw same-host-name-after-kill can grep $$(hostname) /data/name
        saw edited-hosts-file-after-kill can grep added /etc/hosts
  stopped:
    <<: *probe
    stop_signal: SIGUSR1
    command:
      - |
        trap 'sleep 0.5; echo main >>/signalled; exit 0' USR1
        if [ ! -e /signalled ]; then
          (trap 'echo child >>/signalled' USR1 TERM; at first-life false) &
          wait
        fi
        saw who-gets-the-stop-signal cat /signalled
  stubborn:
    <<: *probe
    stop_grace_period: 2s
    command:
      - |
        if [ ! -e /steps ]; then
          trap 'echo asked >/steps; sleep 8; echo finished >>/steps; exit 0' TERM
          at first-life false &
          wait
        fi
        saw stop-beyond-grace-period cat /steps
volumes: {order: {}, data: {}}

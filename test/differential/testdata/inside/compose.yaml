x-probe: &probe {image: "localhost/probe:1", pull_policy: never, x-whitewater: &no-job {end_within: 0s}}
services:
  plain:
    <<: *probe
    environment: {REPLACED: file}
    command:
      - |
        saw process-ids echo $$$$ $$PPID
        saw process-1 cat /proc/1/comm
        saw output-of-process-1 echo arrives >/proc/1/fd/1
        kill -USR1 $$$$; kill -KILL $$$$
        saw signals-without-handler echo ignored
        saw signal-masks echo $$(status SigBlk) $$(status SigIgn)
        saw root echo $$(id -u) $$(id -G) $$HOME $$(pwd) $$(umask)
        saw variables echo $$KEPT $$REPLACED $$PATH $${TERM:-no TERM}
        saw input readlink /proc/$$$$/fd/0
        saw root-changes-owners can eval 'touch /tmp/file && chown 999:998 /tmp/file'
        saw root-mounts either allowed forbidden mount -t tmpfs tmpfs /run
        saw root-makes-devices either allowed forbidden mknod /tmp/null c 1 3
        saw kernel-settings echo $$(mounted /sys) $$(mounted /proc/sys)
        saw shared-memory echo $$(mounted /dev/shm) $$(stat -c %a /dev/shm)
        saw usual-shared-memory either "64 MiB" larger grep "/dev/shm .*size=65536k" /proc/mounts
        saw devices eval 'ls /dev | grep -vx core'
        saw marker-file either exists "is missing" test -e /.dockerenv
  init:
    <<: *probe
    init: true
    command:
      - |
        saw process-1-with-init can test $$$$ = 1
        saw parent-with-init echo $$PPID
        orphan=$$(sleep 0.1 >/dev/null & echo $$!)
        at start test ! -e /proc/$$orphan
        saw orphans-with-init echo reaped
  user:
    <<: *probe
    user: app
    group_add: [audio, "77"]
    working_dir: /made/here
    command:
      - |
        saw named-user echo $$(id -u) $$(id -g) $$(id -G | xargs -n 1 | sort -n) $$HOME $$(status CapEff)
        saw working-folder stat -c '%n %u %a' $$(pwd)
        saw user-writes echo $$(can touch /etc/file) $$(can touch /tmp/file) $$(can touch /seeded/file)
        saw user-opens-output echo yes >/dev/stdout
        saw user-listens-on-low-port can httpd -p 80
  limits:
    <<: *probe
    user: "1234"
    tty: true
    stdin_open: true
    shm_size: 8m
    ulimits: {nofile: {soft: 300, hard: 400}, core: 0}
    pids_limit: 123
    sysctls: {net.core.somaxconn: 321, net.ipv4.tcp_keepalive_time: 7, net.ipv4.ip_local_port_range: 20000 21000, kernel.msgmni: 321}
    command:
      - |
        saw numbered-user echo $$(id -u) $$(id -G) $$HOME
        saw ulimits echo $$(ulimit -Sn) $$(ulimit -Hn) $$(ulimit -Hc)
        saw terminal echo $$(can test -t 0) $$TERM
        saw size-of-shared-memory either applied ignored grep "/dev/shm .*size=8192k" /proc/mounts
        saw cgroup-limits either applied ignored grep -qx 123 /sys/fs/cgroup/pids.max /sys/fs/cgroup/pids/pids.max
        saw sysctls eval 'cd /proc/sys/net; cat core/somaxconn ipv4/tcp_keepalive_time ipv4/ip_local_port_range'
        saw other-sysctls either applied ignored grep -x 321 /proc/sys/kernel/msgmni
  mounts:
    <<: *probe
    read_only: true
    tmpfs: [/scratch, "/small:size=1m,mode=700,uid=999,gid=50,exec"]
    volumes: ["seeded:/seeded", "empty:/empty", "./app:/app", "./app/word:/etc/word:ro", "/dev/null:/etc/group"]
    secrets: [word]
    configs: [word]
    command:
      - |
        saw writable echo $$(for path in /file /etc/word /scratch/file /empty/file /app/file /dev/shm/file; do can touch $$path; done)
        saw filled-volume echo $$(cat /seeded/word) $$(stat -c '%u %g %a' /seeded)
        saw empty-volume stat -c '%u %g %a' /empty
        saw mounted-files cat /app/word /etc/word /run/secrets/word /word
        saw mounted-null stat -c %F /etc/group
        saw tmpfs echo $$(mounted /scratch) $$(stat -c %a /scratch)
        saw tmpfs-options echo $$(stat -c '%u %g %a' /small) $$(can dd if=/dev/zero of=/small/file bs=1M count=2) $$(stat -c %s /small/file)
        saw programs-in-memory either allowed forbidden eval "cp /bin/busybox /scratch/true && /scratch/true"
  built:
    x-whitewater: *no-job
    build: {context: app, target: wanted, args: {GIVEN: argument}}
    command: ["saw built-image echo $$(cat word given) $$(ls /seeded) $$(id -u) $$(pwd) $$KEPT $$REPLACED"]
volumes: {seeded: {}, empty: {}}
secrets: {word: {file: app/word}}
configs: {word: {file: app/word}}

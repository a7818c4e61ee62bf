x-service: &service
  image: tools:1
  pull_policy: never
  volumes: [files:/files]
  init: true
  ulimits: {nofile: {soft: 100, hard: 200}, core: 0}
  entrypoint: [sh, -ec]
x-server: &server
  <<: *service
  depends_on: {job: {condition: service_completed_successfully}}
  x-whitewater: {ready: {output: serving}}
services:
  job:
    <<: *service
    command: ['[ $$(ulimit -n) = 100 ]; echo schema >/files/table']
  logger:
    <<: *server
    command: ['echo started >>/files/log; echo serving; exec sleep 600']
  idle: # it fails if it is restarted
    <<: *server
    command: ['mkdir /started; echo serving; exec sleep 600']
  store:
    <<: *server
    command:
      - |
        if mkdir /started 2>/dev/null; then echo record >>/files/table; $SYNC /files/table; fi
        { read schema; read record || { echo the record is lost; exit 1; }; } </files/table
        echo serving; exec sleep 600
volumes:
  files:

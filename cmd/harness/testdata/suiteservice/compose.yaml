services:
  web:
    image: box
    command: [sh, -c, "if [ -e /site/greeting ]; then ${AT_RESTART}; else echo hello >/site/greeting; fi; exec busybox httpd -f -h /site"]
    volumes: [site:/site]
    expose: [80]
  tests:
    image: box
    profiles: [test]
    entrypoint: [sh]
    command: [run]
    working_dir: /e2e
    environment: {URL: "http://web/greeting"}
    volumes: [./e2e:/e2e, /scratch]
    depends_on: [web]
volumes: {site: {}}
x-whitewater: {recovery: 1s}

name: platformatic
description: Platformatic's job queue on Redis. make found-platformatic installs its packages.
recovery: 45s # a job counts as stalled after 30 s
tests: tests
roles:
  db:
    command: [redis-server, --bind, "${host}", --protected-mode, "no", --dir, "${data}", --appendonly, "yes", --appendfsync, always]
    ports: {client: 6379}
  api:
    command: [node, "${here}/app.js"]
    ports: {http: 3000}
    data: false
    restart: always
    depends_on: {db: healthy}

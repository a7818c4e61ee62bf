name: go-workflows
description: Workflows on go-workflows and Redis. make found-go-workflows builds its program.
recovery: 10s
tests: tests
roles:
  db:
    command: [redis-server, --bind, "${host}", --protected-mode, "no", --dir, "${data}", --appendonly, "yes", --appendfsync, always]
    ports: {client: 6379}
  api:
    command: [found-go-workflows]
    ports: {http: 3000}
    data: false
    depends_on: {db: healthy}

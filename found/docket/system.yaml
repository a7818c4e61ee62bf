name: docket
description: A worker on Docket, which promises to reconnect to Redis. The python3 of PATH must have pydocket.
recovery: 15s
tests: tests
roles:
  db:
    command: [redis-server, --bind, "${host}", --protected-mode, "no", --dir, "${data}", --appendonly, "yes", --appendfsync, always]
    ports: {client: 6379}
  worker:
    command: [python3, "${here}/worker.py"]
    data: false
    depends_on: {db: healthy}

name: python-store
description: A key-value store in Python
install: apt-get install python3
nodes: 1
ports: [client]
failover: 1500ms
command: [python3, "${here}/server.py", "${port.client}", "${data}/store.db"]
client:
  driver: exec
  command: [python3, "${here}/client.py"]
  url: ${listen.client}

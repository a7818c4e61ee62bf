name: errors
needs: tests
load: {clients: 1}
timeline:
  - requests:
      each:
        - {from: clients, to: postgres, name: login, then: error}
        - {from: clients, to: postgres, name: SELECT, then: error}
        - {from: clients, to: mariadb, name: login, then: error}
        - {from: clients, to: mariadb, name: SELECT*, then: error}
        - {from: clients, to: redis, name: GET, then: error}
        - {from: clients, to: etcd, name: etcdserverpb.KV/Put, then: error}
  - request: {from: clients, to: postgres, finds: nothing, then: lose-reply}
  - request: {from: clients, to: mariadb, finds: nothing, then: lose-reply}
  - await: {ops: 10}

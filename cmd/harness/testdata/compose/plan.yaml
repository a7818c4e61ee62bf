name: plan
needs: services
timeline:
  - await: {ops: 20}
  - power: db
  - kill: outside
expect: {ok: {get: 1}}

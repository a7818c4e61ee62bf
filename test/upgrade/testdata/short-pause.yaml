name: short-pause
timeline:
  - await: {ops: 40}
  - {pause: 1 all, name: still}
  - {heal: still, after: 100ms}
  - await: {ops: 60}
expect: {ok: {get: 1}}

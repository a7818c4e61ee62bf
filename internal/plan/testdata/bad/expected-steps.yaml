name: expected-steps
description: steps that other tools have
timeline:
  - isolate: n2 # want 4:5: unknown key "isolate": write `partition: {groups: [n2, rest]}`
  - sleep: 500ms # want 5:5: unknown key "sleep": add `after: 500ms` to the next step
expect: {ok: {get: 1}}

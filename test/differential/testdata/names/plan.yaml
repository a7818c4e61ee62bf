name: plan
load: {off: true}
timeline:
  - {await: {printed: {of: alone, line: at end}}, within: 1m}
  - {await: {printed: {of: caller, line: at all-alive}}, within: 1m}
  - pause: db
  - kill: api-1
  - {await: {printed: {of: caller, line: at one-dead}}, within: 1m}
  - resume: db
  - restart: api-1
  - {await: {printed: {of: caller, line: at back}}, within: 1m}
  - kill: db
  - {await: {printed: {of: caller, line: at db-dead}}, within: 1m}
  - restart: db
  - {await: {printed: {of: db, line: at end}}, within: 1m}
  - {await: {printed: {of: caller, line: at end}}, within: 1m}

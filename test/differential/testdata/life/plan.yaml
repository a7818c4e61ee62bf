name: plan
load: {off: true}
timeline:
  - {await: {printed: {of: broker, line: at end}}, within: 1m}
  - {await: {printed: {of: app, line: at end}}, within: 1m}
  - {await: {printed: {of: retried, line: at end}}, within: 1m}
  - {await: {printed: {of: killed, line: at first-life}}, within: 1m}
  - kill: killed
  - restart: killed
  - {await: {printed: {of: killed, line: at end}}, within: 1m}
  - {await: {printed: {of: stopped, line: at first-life}}, within: 1m}
  - stop: stopped
  - restart: stopped
  - {await: {printed: {of: stopped, line: at end}}, within: 1m}
  - {await: {printed: {of: stubborn, line: at first-life}}, within: 1m}
  - stop: stubborn
  - restart: stubborn
  - {await: {printed: {of: stubborn, line: at end}}, within: 1m}

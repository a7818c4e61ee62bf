name: plan
load: {off: true}
timeline:
  - {await: {printed: {of: plain, line: at end}}, within: 1m}
  - {await: {printed: {of: init, line: at end}}, within: 1m}
  - {await: {printed: {of: user, line: at end}}, within: 1m}
  - {await: {printed: {of: limits, line: at end}}, within: 1m}
  - {await: {printed: {of: mounts, line: at end}}, within: 1m}
  - {await: {printed: {of: built, line: at end}}, within: 1m}

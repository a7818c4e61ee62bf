name: plan
load: {off: true}
timeline:
  - power: logger
  - restart: logger
  - pause: store
  - resume: store

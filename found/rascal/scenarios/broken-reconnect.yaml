name: broken-reconnect
description: RabbitMQ ends a connection, and the next one is reset at the last request of its setup.
needs: tests
timeline:
  - await: {ops: 10}
  # Without this delay, the second request comes so soon after the first fault that the harness spares it.
  - toxic: {from: api, to: mq, type: latency, attributes: {latency: 30}}
  - requests:
      each:
        - {from: api, to: mq, name: "basic.publish*", then: error}
        - {from: api, to: mq, name: channel.close, then: lose}
    within: 20s

name: late
description: Replies come after the clients have given up.
needs: tests
timeline:
  - toxic: {from: clients, stream: downstream, type: latency, attributes: {latency: 600}}
    name: slow
  - {heal: slow, after: 2s}

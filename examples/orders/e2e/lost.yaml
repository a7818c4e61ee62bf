name: lost
description: The reply to one order is lost.
needs: tests
timeline:
  - request: {from: clients, to: api, name: "POST /orders/{}", then: lose-reply}

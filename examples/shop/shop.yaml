name: shop
description: An API that charges each order at a payment service
install: make build
command: [shop]
recovery: 10s # after the last fault, every service must work again within this time
roles:
  pay:
    args: [pay]
    env: {LISTEN: "${listen.http}", DATA: "${data}"}
    ports: {http: 8080}
  api:
    args: [api]
    env: {LISTEN: "${listen.http}", PAY: "${pay.addr.http}"}
    ports: {http: 8080}
    data: false # it keeps nothing on disk
tests: tests

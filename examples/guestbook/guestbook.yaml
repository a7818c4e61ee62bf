# A page with tests in Playwright. It needs apt-get install nodejs npm chromium. In this folder:
#
#   npm install
#   harness checklist guestbook.yaml --faults lose-reply
#
# With --arg=--forget-key, a lost reply of the store doubles an entry.
name: guestbook
description: A page whose server keeps the entries in a store
install: apt-get install nodejs
recovery: 10s
command: [node, "${here}/server.js"]
roles:
  store:
    args: [store, "${data}"]
    ports: {http: 8080}
  web:
    args: [web, "http://store:8080"]
    ports: {http: 8080}
    publish: ["3000:8080"]
    data: false
tests: {suite: npx playwright test}

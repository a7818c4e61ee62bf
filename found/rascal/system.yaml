name: rascal
description: A publisher on Rascal and RabbitMQ. make found-rascal installs its packages.
recovery: 30s
tests: tests
roles:
  mq:
    command: [/usr/lib/rabbitmq/bin/rabbitmq-server]
    ports: {amqp: 5672}
    files: {plugins: "[].", rabbitmq.conf: loopback_users = none}
    env:
      HOME: ${dir}
      RABBITMQ_NODENAME: rabbit@localhost
      RABBITMQ_CONF_ENV_FILE: ${dir}/none
      RABBITMQ_CONFIG_FILE: ${dir}/rabbitmq.conf
      RABBITMQ_ADVANCED_CONFIG_FILE: ${dir}/advanced.config
      RABBITMQ_ENABLED_PLUGINS_FILE: ${dir}/plugins
      RABBITMQ_MNESIA_BASE: ${data}
      RABBITMQ_LOG_BASE: ${dir}
      RABBITMQ_LOGS: "-"
      RABBITMQ_ALLOW_INPUT: "true"
      RABBITMQ_SERVER_ERL_ARGS: +S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none -noinput
    ready: {output: Server startup complete, within: 3m}
  api:
    command: [node, "${here}/app.js"]
    ports: {http: 3000}
    data: false
    depends_on: {mq: healthy}

// Package amqp reads AMQP 0-9-1, the protocol of RabbitMQ. No Go library exports a reader of its frames.
package amqp

// Package postgres reads version 3 of the protocol of PostgreSQL, with prepared statements and pipelines.
package postgres

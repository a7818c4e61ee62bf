// Package mysql reads the protocol of MySQL and MariaDB, with prepared statements. Their drivers export no parser.
package mysql

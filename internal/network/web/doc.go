// Package web speaks HTTP (RFC 9110) for drivers, status pages and actions.
package web

// Package web has the rules of HTTP (RFC 9110) that clients, status pages and actions share.
package web

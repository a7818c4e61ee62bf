// Command till is a small payment service, its provider and its test suites. Most of its bugs show only if a fault hits the right request.
// The first argument chooses the part. Each route of the service has one way to handle an error, and each suite uses a few routes.
package main

// Orders is a small order service on PostgreSQL, as an example of a system under test. orders.yaml and compose.yaml start it.
//
//	orders migrate    makes the tables, and exits
//	orders api        takes orders at $LISTEN: POST /orders/CART, with the header Idempotency-Key
//	orders worker     books the orders that have been taken
//
// All three find the database at $DATABASE_URL. The flag --book-twice, before the command, plants a bug: the API ignores the key, so an
// order that a client sends again is booked again.
package main

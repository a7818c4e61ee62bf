// Shop is two small services with a planted bug, and their tests. It needs no other program. docs/getting-started.md tests it.
//
//	shop api      takes orders at $LISTEN, and charges each at the address $PAY
//	shop pay      takes charges at $LISTEN, and keeps them in the folder $DATA
//	shop order    the load: places one order
//	shop check    the final check: each accepted order is charged, and none twice
//
// The bug: the API retries a charge with a new idempotency key. The flag --fixed, before the command, makes it keep the key.
package main

// Command app is the shop of the zoo: its database, the service under test, the load, the check and a test suite.
// The first argument chooses the part.
//
// The shop has one rule: each order is charged exactly once. The flags of the service say how it reacts when it loses its database.
// All parts speak HTTP, so that the harness can read their requests. Each request has its own connection and its own look-up of the name,
// except in the service "pooled". The worker "scripts" is no part of the shop, and speaks to Redis.
package main

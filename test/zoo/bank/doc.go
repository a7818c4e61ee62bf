// Command bank is the zoo's application on a real PostgreSQL: its worker, the load and the check. The first argument chooses the part.
//
// It has one rule: each payment is booked exactly once. The worker "retries" a transaction that fails, or "goes-on" as if it had not.
package main

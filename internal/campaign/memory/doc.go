// Package memory is what one checklist passes on to the next: what came of each fault and when, what it cost, and what the tests did.
// Its file has digests in place of the names of requests, because these can hold a secret.
package memory

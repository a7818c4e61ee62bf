// Package repertoiretest has a system of services and its requests, for tests of what a campaign may do.
package repertoiretest

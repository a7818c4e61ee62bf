// Package trialtest gives tests a runner that starts no process.
package trialtest

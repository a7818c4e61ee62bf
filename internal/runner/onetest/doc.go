// Package onetest makes a suite run only one of its tests. It sets variables, and never changes the user's command.
// Whether a runner has obeyed is for the caller to see, from the report.
package onetest

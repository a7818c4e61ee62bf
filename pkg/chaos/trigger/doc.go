// Package trigger decides when a message on a link fires a trigger.
//
// In: a Rule, and the messages of a link as the link receives and forwards them. Out: a Firing, passed to a function that
// package chaos provides and that changes the proxy.
//
// Matches are counted exactly, over all links of a trigger together. A trigger of phase Before fires before the message reaches any
// fault. A trigger of phase After fires when the message has been written to its receiver.
package trigger

// Package watch finds the requests in the segments of TCP. It only reads them.
//
// It sees each segment as its sender has sent it, before any fault. A reply counts when the other side has acknowledged it.
// So a reply that a fault has lost is told from one that was never sent.
package watch

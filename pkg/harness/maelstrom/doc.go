// Package maelstrom runs programs that were written for Maelstrom.
//
// A new user does not need it. It keeps the names of earlier releases, as aliases of [whitewater/internal/network/maelstrom].
package maelstrom

// Package logs prints what nodes have written, for `harness logs`. It reads only files, so it also works after the nodes have ended.
package logs

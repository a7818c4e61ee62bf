// Package tries repeats a scenario whose verdict is unknown. The harness's commands and package harnesstest share it.
package tries

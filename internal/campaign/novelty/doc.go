// Package novelty counts the kinds of the lines that nodes print, so that a hunt can tell whether a run has reached something new.
package novelty

// Package scripts tests that the scripts behind make check never report a pass for what they could not check.
package scripts

// Package checktest makes histories for the tests of checks.
package checktest

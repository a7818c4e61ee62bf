// Package parsertest shows made-up and real connections to the parsers, for the tests in their folders.
package parsertest

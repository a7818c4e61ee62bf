// Package named turns the answers of nodes into the values that the expressions of a system file use.
package named

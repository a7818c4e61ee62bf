// Each line of input starts a goroutine that prints it.
package main

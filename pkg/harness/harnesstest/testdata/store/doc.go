// Store is a server that keeps each key in a file. With -sync=false, it acknowledges writes that a power loss removes.
package main

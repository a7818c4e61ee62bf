package main

// int seven(void) { return 7; }
import "C"

var seven = C.seven()

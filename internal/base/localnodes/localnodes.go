package localnodes

import "strconv"

// Max is the largest number of nodes. The port of a link has one digit for each of its nodes.
const Max = 9

const basePort = 7100

// Name returns the id of a node, such as n2.
func Name(node int) string { return "n" + strconv.Itoa(node) }

// Address returns where a node listens for the others: port 7102 for n2.
func Address(node int) string { return loopback(basePort + node) }

// LinkAddress returns where the proxy listens for the calls of one node to another: port 7112 from n1 to n2.
func LinkAddress(from, to int) string { return loopback(basePort + 10*from + to) }

func loopback(port int) string { return "127.0.0.1:" + strconv.Itoa(port) }

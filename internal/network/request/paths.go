package request

import "strings"

// How many different words one place of a name may have. If there are more, they are values.
const (
	maxSiblings   = 32  // in a path or a key
	maxOperations = 256 // a large program has many operations, scripts, functions or queues
)

// maxPlaces bounds the memory. At all further places, each word is a value.
const maxPlaces = 10_000

// Keyed is the protocol whose names are commands in capitals, perhaps a script, and a key whose parts have colons between them.
const Keyed = "redis"

// Routed is the protocol whose names are a method, and a queue or an exchange with a routing key. These have dots between their parts.
const Routed = "amqp"

// place is the beginning of a name at a server.
type place struct {
	node   string
	port   uint16
	prefix string
}

// paths learns the values that look like words, as in /users/alice, from their number. It replaces only whole parts between slashes,
// colons, dots and spaces, so that a rule with the general name matches the requests.
type paths map[place]map[string]bool

// general returns the name of a request without the words that have turned out to be values.
func (p paths) general(k Kind) string {
	server := place{node: k.To, port: k.Port}
	if k.Protocol == Keyed {
		return p.generalCommand(server, k.Name)
	}
	if k.Protocol == Routed {
		return p.generalRoute(server, k.Name)
	}
	method, rest, isHTTP := strings.Cut(k.Name, " /")
	if !isHTTP {
		return k.Name
	}
	words := strings.Split(rest, " ")
	at := server
	at.prefix = "/"
	for i, word := range words {
		most := maxOperations
		if i == 0 {
			most = maxSiblings
		}
		words[i] = p.parts(at, word, "/", most)
		at.prefix += words[i] + " "
	}
	return method + " /" + strings.Join(words, " ")
}

// generalCommand learns keys without a prefix for each command apart. Otherwise the keys of a cache would hide the names of the queues.
func (p paths) generalCommand(server place, name string) string {
	words := strings.Split(name, " ")
	at := server
	for i, word := range words {
		isCommand := word == strings.ToUpper(word) && word != "" && 'A' <= word[0] && word[0] <= 'Z'
		switch {
		case isCommand:
		case strings.Contains(word, ":"):
			words[i] = p.parts(server, word, ":", maxSiblings)
		case i == len(words)-1:
			words[i] = p.word(at, word, maxSiblings)
		default:
			words[i] = p.word(place{at.node, at.port, at.prefix + " "}, word, maxOperations)
		}
		at.prefix += words[i] + " "
	}
	return strings.Join(words, " ")
}

// generalRoute learns for each method apart. Otherwise the routing keys would hide the names of the queues.
func (p paths) generalRoute(server place, name string) string {
	words := strings.SplitN(name, " ", 3)
	if len(words) == 1 || strings.HasPrefix(words[1], "(") {
		return name
	}
	at := server
	at.prefix = words[0] + " "
	most := maxOperations
	if words[0] == "basic.publish" || words[0] == "basic.return" {
		most = maxSiblings
	}
	exchange, key, hasExchange := strings.Cut(words[1], "/")
	if hasExchange {
		exchange = p.parts(place{at.node, at.port, at.prefix + "/"}, exchange, ".", maxOperations)
		at.prefix += exchange + "/"
		words[1] = exchange + "/" + p.parts(at, key, ".", most)
	} else {
		words[1] = p.parts(at, words[1], ".", most)
	}
	return strings.Join(words, " ")
}

func (p paths) parts(at place, text, separator string, most int) string {
	parts := strings.Split(text, separator)
	for i, part := range parts {
		parts[i] = p.word(at, part, most)
		at.prefix += parts[i] + separator
	}
	return strings.Join(parts, separator)
}

func (p paths) word(at place, word string, most int) string {
	if p[at] == nil && len(p) < maxPlaces {
		p[at] = map[string]bool{}
	}
	if p[at] == nil || len(p[at]) > most {
		return Value
	}
	p[at][word] = true
	return word
}

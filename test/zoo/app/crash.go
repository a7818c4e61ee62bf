package main

import (
	"errors"
	"fmt"
	"log"
	"net"
	"syscall"
)

// crash ends the process as a program in that language does. The texts are those of Python 3.11, Node.js 20 and Java 17.
// Go's crashes are real ones. They happen in a new goroutine, because an HTTP handler would recover.
func crash(language, reaction string, err error) {
	switch language {
	case "python":
		log.Fatal(pythonCrash(reaction, err))
	case "node":
		log.Fatal(nodeCrash(reaction, err) + "\n\nNode.js v20.20.2")
	case "java":
		log.Fatal(`Exception in thread "main" ` + javaCrash(reaction, err))
	}
	go goCrash(reaction, err, nil)
	select {}
}

// caught is what a program in that language logs about an error that it handles.
func caught(language string, err error) string {
	switch language {
	case "python":
		return "ERROR:root:request failed\n" + pythonCrash("panics", err)
	case "node":
		return nodeError(err)
	case "java":
		return javaCrash("panics", err)
	}
	return "request failed: " + err.Error()
}

type order struct{ id string }

func goCrash(reaction string, err error, pending *order) {
	switch reaction {
	case "panics":
		panic(err)
	case "asserts":
		panic("assertion failed: no order is pending")
	}
	fmt.Println(pending.id)
}

// wording is how each language words one error of the network.
type wording struct{ python, node, nodeCode, java string }

func wordingOf(err error) wording {
	var lookUp *net.DNSError
	var network net.Error
	switch {
	case errors.As(err, &lookUp):
		return wording{
			"socket.gaierror: [Errno -3] Temporary failure in name resolution", "getaddrinfo EAI_AGAIN db", "EAI_AGAIN",
			"java.net.UnknownHostException: db: Temporary failure in name resolution",
		}
	case errors.As(err, &network) && network.Timeout():
		return wording{"TimeoutError: timed out", "read ETIMEDOUT", "ETIMEDOUT", "java.net.SocketTimeoutException: Read timed out"}
	case errors.Is(err, syscall.ECONNREFUSED):
		return wording{
			"ConnectionRefusedError: [Errno 111] Connection refused", "connect ECONNREFUSED 10.0.0.2:5000", "ECONNREFUSED",
			"java.net.ConnectException: Connection refused",
		}
	}
	return wording{"ConnectionResetError: [Errno 104] Connection reset by peer", "read ECONNRESET", "ECONNRESET", "java.net.SocketException: Connection reset"}
}

func pythonCrash(reaction string, err error) string {
	const top = `Traceback (most recent call last):
  File "/app/shop.py", line 48, in <module>
    main()
  File "/app/shop.py", line 41, in main
`
	switch reaction {
	case "asserts":
		return top + `    assert pending, "no order is pending"
AssertionError: no order is pending`
	case "derefs-nil":
		return top + `    print(pending.id)
          ^^^^^^^^^^
AttributeError: 'NoneType' object has no attribute 'id'`
	}
	return top + `    reply = ask(request)
            ^^^^^^^^^^^^
  File "/app/shop.py", line 12, in ask
    with socket.create_connection(("db", 5000), 2) as db:
         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
` + wordingOf(err).python
}

func nodeCrash(reaction string, err error) string {
	const stack = `
    at Object.<anonymous> (/app/shop.js:41:9)
    at Module._compile (node:internal/modules/cjs/loader:1521:14)
    at node:internal/main/run_main_module:28:49`
	switch reaction {
	case "asserts":
		return `node:internal/assert/utils:281
    throw err;
    ^

AssertionError [ERR_ASSERTION]: no order is pending` + stack + ` {
  generatedMessage: false,
  code: 'ERR_ASSERTION',
  actual: undefined,
  expected: true,
  operator: '=='
}`
	case "derefs-nil":
		return `/app/shop.js:41
pending.id;
        ^

TypeError: Cannot read properties of undefined (reading 'id')` + stack
	}
	return `node:events:502
      throw er; // Unhandled 'error' event
      ^

` + nodeError(err)
}

func nodeError(err error) string {
	words := wordingOf(err)
	return fmt.Sprintf(`Error: %s
    at TCPConnectWrap.afterConnect [as oncomplete] (node:net:1611:16) {
  code: '%s'
}`, words.node, words.nodeCode)
}

func javaCrash(reaction string, err error) string {
	const stack = "\n\tat Shop.main(Shop.java:41)"
	switch reaction {
	case "asserts":
		return "java.lang.AssertionError: no order is pending" + stack
	case "derefs-nil":
		return `java.lang.NullPointerException: Cannot invoke "String.length()" because "<local1>" is null` + stack
	}
	return wordingOf(err).java + `
	at java.base/sun.nio.ch.NioSocketImpl.connect(NioSocketImpl.java:593)
	at java.base/java.net.Socket.connect(Socket.java:633)` + stack
}

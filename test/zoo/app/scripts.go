package main

import (
	"bufio"
	"crypto/sha1"
	"fmt"
	"io"
	"net"
	"time"
)

// runScripts is a worker that polls Redis with a script. Only on its first connection does it trust Redis to know the digest.
// On all others it sends the text.
func runScripts(address string) {
	const script = "return 1"
	digest := fmt.Sprintf("%x", sha1.Sum([]byte(script)))
	byText := scriptRequest("EVAL", script)
	err := pollRedis(address, byText, scriptRequest("EVALSHA", digest))
	for {
		fmt.Println("lost the database:", err)
		time.Sleep(pace)
		err = pollRedis(address, byText, byText)
	}
}

func scriptRequest(command, script string) string {
	return fmt.Sprintf("*3\r\n$%d\r\n%s\r\n$%d\r\n%s\r\n$1\r\n0\r\n", len(command), command, len(script), script)
}

// pollRedis sends one request, and then repeats another until the connection ends. Each reply must have one line.
func pollRedis(address, first, repeated string) error {
	conn, err := net.Dial("tcp", address)
	if err != nil {
		return err
	}
	defer conn.Close()
	replies := bufio.NewReader(conn)
	for request := first; ; request = repeated {
		_, err = io.WriteString(conn, request)
		if err != nil {
			return err
		}
		_, err = replies.ReadString('\n')
		if err != nil {
			return err
		}
		time.Sleep(pace)
	}
}

// Keeps this file out of `./...` in a Go module that has dsp in node_modules.
//go:build ignore

// A Redis client for dsp: a request on each line of stdin, its result on a line of stdout.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"time"
)

func main() {
	var conn net.Conn
	var replies *bufio.Reader
	var timeout time.Duration
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	in.UseNumber() // As a float64, 1000000 would be printed as 1e+06.
	for in.More() {
		var req struct {
			ID, Port, TimeoutMs int
			Call, Host          string
			Args                []any
		}
		err := in.Decode(&req)
		result, count := map[string]any{"id": req.ID, "type": "ok"}, 0
		send := func(command string) { // Stands in for your driver.
			conn.SetDeadline(time.Now().Add(timeout))
			fmt.Fprintln(conn, append([]any{command}, req.Args...)...)
		}
		switch req.Call {
		case "init":
		case "connect":
			timeout = time.Duration(req.TimeoutMs) * time.Millisecond
			conn, err = net.DialTimeout("tcp", net.JoinHostPort(req.Host, fmt.Sprint(req.Port)), timeout)
			replies = bufio.NewReader(conn)
		case "close":
			if conn != nil {
				conn.Close()
			}
		case "add-to-set":
			send("SADD")
			_, err = fmt.Fscanf(replies, ":%d\n", &count)
		case "read-set":
			send("SMEMBERS")
			_, err = fmt.Fscanf(replies, "*%d\n", &count)
			elements := make([]int, count)
			for i := 0; i < count && err == nil; i++ { // %c fails if a number is cut short.
				_, err = fmt.Fscanf(replies, "$%d\n%d%c\n", new(int), &elements[i], new(rune))
			}
			result["value"] = elements
		default:
			panic("unknown call " + req.Call)
		}
		if err != nil { // The server may have carried out the command.
			result["type"], result["error"] = "info", err.Error()
		}
		out.Encode(result)
	}
}

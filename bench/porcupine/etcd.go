// Jepsen's logs of one etcd register. As in Porcupine's own tests, the state is an integer. As in dsp by default, a failed
// operation did not happen, and a read without a result is left out.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/anishathalye/porcupine"
)

type registerFunction uint8

const (
	read registerFunction = iota
	write
	compareAndSet
)

// Go stores integers below 256 in an interface without allocating, so the empty register is one of them.
const empty = 255

type registerCall struct {
	function registerFunction
	// What was read, written or expected.
	value   int
	to      int
	unknown bool
}

var registerModel = porcupine.Model{
	Init: func() any { return empty },
	Step: func(state, input, _ any) (bool, any) {
		call := input.(*registerCall)
		switch {
		case call.function == read:
			return state.(int) == call.value, state
		case call.function == write:
			return true, call.value
		case state.(int) == call.value:
			return true, call.to
		default:
			return call.unknown, state
		}
	},
	Hash: func(state any) uint64 { return uint64(state.(int)) * 0x9e3779b97f4a7c15 },
	DescribeOperation: func(input, _ any) string {
		call := input.(*registerCall)
		outcome := "ok"
		if call.unknown {
			outcome = "unknown"
		}
		switch call.function {
		case read:
			return "read() -> " + describeValue(call.value)
		case write:
			return fmt.Sprintf("write(%d) -> %s", call.value, outcome)
		default:
			return fmt.Sprintf("cas(%d, %d) -> %s", call.value, call.to, outcome)
		}
	},
	DescribeState: func(state any) string { return describeValue(state.(int)) },
}

func describeValue(value int) string {
	if value == empty {
		return "null"
	}
	return strconv.Itoa(value)
}

// How many of the logs in a folder are not linearizable. With an output folder, each of those gets an HTML file there.
func illegalIn(folder, outputFolder string) int {
	logs, _ := filepath.Glob(filepath.Join(folder, "*.log"))
	illegal := 0
	for _, log := range logs {
		history := readJepsenLog(log)
		if outputFolder == "" {
			if !porcupine.CheckOperations(registerModel, history) {
				illegal++
			}
			continue
		}
		verdict, info := porcupine.CheckOperationsVerbose(registerModel, history, 0)
		if verdict == porcupine.Illegal {
			illegal++
			page := strings.TrimSuffix(filepath.Base(log), ".log") + ".html"
			must(os.MkdirAll(outputFolder, 0o755))
			must(porcupine.VisualizePath(registerModel, info, filepath.Join(outputFolder, page)))
		}
	}
	return illegal
}

// Reads lines as `INFO  jepsen.util - 3 :invoke :cas [2 4]`, with tabs or spaces between the fields, and skips others.
func readJepsenLog(path string) []porcupine.Operation {
	text, err := os.ReadFile(path)
	must(err)
	var history []porcupine.Operation
	open := make(map[int]porcupine.Operation)
	for event, line := range strings.Split(string(text), "\n") {
		rest, isOperation := strings.CutPrefix(line, "INFO  jepsen.util - ")
		fields := strings.Fields(rest)
		if !isOperation || len(fields) < 4 {
			continue
		}
		client, err := strconv.Atoi(fields[0])
		if err != nil {
			continue
		}
		switch fields[1] {
		case ":invoke":
			open[client] = porcupine.Operation{ClientId: client, Input: callOf(fields[2], fields[3:]), Call: int64(event)}
			continue
		case ":ok":
			operation := open[client]
			operation.Input, operation.Return = callOf(fields[2], fields[3:]), int64(event)
			history = append(history, operation)
		case ":info":
			history = appendUnknown(history, open[client])
		}
		delete(open, client)
	}
	for _, operation := range open {
		history = appendUnknown(history, operation)
	}
	return history
}

// An operation with an unknown outcome returns after all others.
func appendUnknown(history []porcupine.Operation, operation porcupine.Operation) []porcupine.Operation {
	call := operation.Input.(*registerCall)
	if call.function == read {
		return history
	}
	call.unknown, operation.Return = true, 1<<62
	return append(history, operation)
}

func callOf(function string, arguments []string) *registerCall {
	switch function {
	case ":read":
		return &registerCall{function: read, value: valueOf(arguments[0])}
	case ":write":
		return &registerCall{function: write, value: valueOf(arguments[0])}
	default:
		return &registerCall{function: compareAndSet, value: valueOf(arguments[0]), to: valueOf(arguments[1])}
	}
}

func valueOf(field string) int {
	if field == "nil" {
		return empty
	}
	value, err := strconv.Atoi(strings.Trim(field, "[]"))
	must(err)
	if value == empty {
		panic("255 stands for the empty register, and cannot be a value")
	}
	return value
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

// Checks a history of reads, writes and compare-and-set operations on registers for linearizability.
//
// The standard input is a JSON array of operations (see ../history.ts). The output is a JSON object with Porcupine's
// result for each key: "Ok", "Illegal", or "Unknown" after a timeout.
package main

import (
	"encoding/json"
	"log"
	"math"
	"os"
	"time"

	"github.com/anishathalye/porcupine"
)

const timeoutPerKey = 20 * time.Second

type operation struct {
	Kind     string
	Key      string
	Value    string
	Expected string
	// Evictable means that the register can become empty at any time.
	Evictable bool
	// Result is the value that a read or a compare-and-set found. It is nil if the client got no reply.
	Result *string
	Start  int64
	End    int64
}

var register = porcupine.Model{
	Init: func() any { return "" },
	Step: func(state, input, _ any) (bool, any) {
		op, current := input.(operation), state.(string)
		if op.Kind == "write" {
			return true, op.Value
		}
		// An eviction matters only once an operation finds the register empty. One without a reply may have done so.
		foundEmpty := op.Result == nil && op.Expected == "" || op.Result != nil && *op.Result == ""
		if op.Evictable && foundEmpty {
			current = ""
		}
		legal := op.Result == nil || *op.Result == current
		if op.Kind == "cas" && op.Expected == current {
			return legal, op.Value
		}
		return legal, current
	},
}

// byKey groups the operations by register. An operation without a reply may take effect at any later time, or never.
// Written values are unique, so if no operation saw its value, it can be left out. That keeps the search small.
func byKey(history []operation) map[string][]porcupine.Operation {
	seen := map[string]bool{}
	for _, op := range history {
		if op.Kind != "write" && op.Result != nil {
			seen[*op.Result] = true
		}
	}
	groups := map[string][]porcupine.Operation{}
	for _, op := range history {
		end := op.End
		if op.Result == nil {
			if op.Kind == "read" || !seen[op.Value] {
				continue
			}
			end = math.MaxInt64
		}
		groups[op.Key] = append(groups[op.Key], porcupine.Operation{Input: op, Call: op.Start, Return: end})
	}
	return groups
}

func main() {
	var history []operation
	if err := json.NewDecoder(os.Stdin).Decode(&history); err != nil {
		log.Fatal(err)
	}
	results := map[string]porcupine.CheckResult{}
	for key, operations := range byKey(history) {
		results[key] = porcupine.CheckOperationsTimeout(register, operations, timeoutPerKey)
	}
	if err := json.NewEncoder(os.Stdout).Encode(results); err != nil {
		log.Fatal(err)
	}
}

package main

import (
	"encoding/json"
	"io"
	"time"
)

// Line has the keys of a line that `muster conform` checks: name, fields, from, to, state.
type Line map[string]any

// Tracer makes one write for each line: give it a file opened with os.O_APPEND, and no buffer.
func Tracer(out io.Writer, node int) func(event string, line Line) {
	return func(event string, line Line) {
		line["node"], line["event"], line["time"] = node, event, time.Now()
		if err := json.NewEncoder(out).Encode(line); err != nil {
			panic(err)
		}
	}
}

package labrpc

import (
	"encoding/binary"
	"runtime"
	"strconv"
	"strings"
	"time"
)

// The page inserts calls of At and Turn into the user's code (web/src/features/go/engine/instrument.ts).
const (
	sitesMax = 4096
	// A step reports at most this many bytes of its latest sites.
	siteBytesMax = 2048
	// A loop that turns this often within one step is polling. Once that is known, fewer turns are enough.
	turnsMax        = 5000
	pollingTurnsMax = 20
	pollingPause    = 5 * time.Millisecond
)

// What reportCallers reports on. CALLERS in protocol.ts has the same list.
const (
	callersOfSave = iota
	callersOfRequest
	callersOfReply
	handlerName
	callersOfExit
)

var (
	// wakes counts the steps, and assignments the calls of At.
	wakes, assignments int
	// The latest sites of this step, in order.
	sites []byte
	loops [sitesMax]struct {
		wake, turns int
		polls       bool
	}
	places = newTable[callers, []byte]()
)

type callers [6]uintptr

// At notes that an assignment to a field or a call of a method follows.
func At(site int) {
	assignments++
	if len(sites) >= siteBytesMax {
		sites = append(sites[:0], sites[siteBytesMax/2:]...)
	}
	sites = binary.LittleEndian.AppendUint16(sites, uint16(site))
}

// Turn lets a polling loop sleep. A step ends only when all goroutines wait, and nothing preempts one.
func Turn(site int) {
	loop := &loops[site]
	if loop.wake != wakes {
		loop.wake, loop.turns = wakes, 0
	}
	if loop.turns++; loop.turns > turnsMax || loop.polls && loop.turns > pollingTurnsMax {
		loop.polls = true
		time.Sleep(pollingPause)
	}
}

// Exit notes that a call such as log.Fatal follows, which prints no stack.
func Exit() { reportCallers(callersOfExit) }

func reportAssignments() {
	if len(sites) > 0 {
		report(reportSites, sites)
		sites = sites[:0]
	}
}

// reportCallers reports the lines of the user's code that led here, innermost first, as "file:line" and line breaks.
func reportCallers(what int) []byte {
	var counters callers
	count := runtime.Callers(3, counters[:])
	text, isKnown := places.get(counters)
	if !isKnown {
		text = placesOf(append([]uintptr{}, counters[:count]...))
		places.set(counters, text)
	}
	report(reportPlaces, text, what)
	return text
}

func placesOf(counters []uintptr) (text []byte) {
	frames := runtime.CallersFrames(counters)
	for more := len(counters) > 0; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if file, isUsers := strings.CutPrefix(frame.File, "/src/"); isUsers && !strings.Contains(frame.Function, "Persister") && !strings.Contains(file, "playground_") {
			text = append(text, file+":"+strconv.Itoa(frame.Line)+"\n"...)
		}
	}
	return text
}

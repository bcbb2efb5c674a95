package labtrace

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"strconv"
	"strings"
	"sync"
	"time"
	"unsafe"
)

// raft-sim looks for these texts in the output (run.rs).
const (
	tracedLine     = "raft-sim traces these tests."
	untracedPrefix = "raft-sim does not trace: "
)

var (
	announcement sync.Once
	fileSize     int
)

// Each call of package os lets all other goroutines run, which would merge their critical sections. So this file writes
// through run.mjs, and prints with println.
//
//go:wasmimport raftsim writeTrace
func writeTrace(offset float64, data unsafe.Pointer, size uint32)

//go:wasmimport raftsim truncateTrace
func truncateTrace(size float64)

func writeAt(offset int, data []byte) {
	writeTrace(float64(offset), unsafe.Pointer(&data[0]), uint32(len(data)))
}

// doubt is the value of a panic that ends a test's trace.
type doubt string

// output is one test's part of the file.
type output struct {
	test  string
	start time.Time
	// offset is the place of the header, which has room for "save" at saveOffset.
	offset, saveOffset    int
	unwritten             []byte
	hasSaves, isDiscarded bool
}

func newOutput(test string, count int) output {
	announcement.Do(func() { println(tracedLine) })
	names := make([]string, count)
	for i := range names {
		names[i] = `"` + strconv.Itoa(i) + `"`
	}
	header := fmt.Sprintf(`{"raft_trace":2,"about":%q,"servers":%d,"names":[%s],"one_clock":true,"observed":["vote"`,
		test, count, strings.Join(names, ","))
	o := output{test: test, start: time.Now(), offset: fileSize, saveOffset: fileSize + len(header), unwritten: []byte(header + "       ]}\n")}
	o.flush()
	return o
}

// observeSaves adds "save" to the header. Without it, the durability properties are not checked.
func (o *output) observeSaves() {
	if !o.hasSaves {
		o.hasSaves = true
		writeAt(o.saveOffset, []byte(`,"save"`))
	}
}

func (s *server) write(event, fields string) {
	o := &s.cluster.output
	o.unwritten = strconv.AppendInt(append(o.unwritten, `{"time_us":`...), time.Since(o.start).Microseconds(), 10)
	o.unwritten = append(o.unwritten, member("server", s.me+1)+`,"event":"`+event+`"`+fields+"}\n"...)
}

// flush follows every change, so that a panic loses nothing.
func (o *output) flush() {
	if len(o.unwritten) > 0 && !o.isDiscarded {
		writeAt(fileSize, o.unwritten)
		fileSize += len(o.unwritten)
	}
	o.unwritten = o.unwritten[:0]
}

func (c *cluster) discard(reason string) {
	if !c.isDiscarded && c == current {
		c.isDiscarded, fileSize = true, c.offset
		truncateTrace(float64(fileSize))
		println(untracedPrefix + c.test + ": " + reason)
	}
}

// discardOnPanic is deferred, so that no mistake in reading fails a test.
func (c *cluster) discardOnPanic() {
	switch reason := recover().(type) {
	case nil:
	case doubt:
		c.discard(string(reason))
	default:
		c.discard(fmt.Sprint("reading a server's state failed: ", reason))
	}
}

// commandValue returns a command as short JSON.
func commandValue(command string) []byte {
	if command == "" {
		return []byte("null")
	}
	if command = strings.TrimSuffix(command, " "); len(command) > 40 {
		command = fmt.Sprintf("%.24s#%08x", command, crc32.ChecksumIEEE([]byte(command)))
	}
	text, _ := json.Marshal(command)
	return text
}

package labrpc

import (
	"runtime"
	"unsafe"
)

// Commands of the host and reports to it. web/src/features/go/engine/protocol.ts has the same lists, with the fields of each.
const (
	commandStart = iota
	commandRequest
	commandReply
	commandPropose
	commandCompact
	commandObserve
	commandStacks
	commandSurvey
	commandMessage
)

// Why the host resumes the program.
const (
	reasonCallback = iota
	reasonCommand
	reasonTimer
)

const (
	reportOutput = iota
	reportFields
	reportSites
	reportEntry
	reportState
	reportRole
	reportSave
	reportSend
	reportProposed
	reportApply
	reportRestore
	reportStacks
	reportPlaces
	reportStarted
	reportStored
	reportOffered
	reportDecoded
	reportPost
)

//go:wasmimport playground reason
func hostReason() int32

//go:wasmimport playground report
//go:noescape
func hostReport(kind int32, numbers unsafe.Pointer, count int32, data unsafe.Pointer, size int32)

//go:wasmimport playground command
//go:noescape
func hostCommand(numbers unsafe.Pointer)

//go:wasmimport playground data
//go:noescape
func hostData(data unsafe.Pointer)

func report(kind int32, data []byte, numbers ...int) {
	var narrow [12]int32
	for i, number := range numbers {
		narrow[i] = int32(number)
	}
	hostReport(kind, unsafe.Pointer(&narrow), int32(len(numbers)), unsafe.Pointer(unsafe.SliceData(data)), int32(len(data)))
}

func readCommand() (kind int, numbers [8]int, data []byte) {
	var header [2 + len(numbers)]int32
	hostCommand(unsafe.Pointer(&header))
	for i := range numbers {
		numbers[i] = int(header[2+i])
	}
	if size := header[1]; size > 0 {
		data = make([]byte, size)
		hostData(unsafe.Pointer(&data[0]))
	}
	return int(header[0]), numbers, data
}

// output is much faster than os.Stderr, which calls JavaScript several times per write.
type output struct{}

// printingYields lets other goroutines run during a print, as its system call does on a real machine.
var printingYields bool

func (output) Write(text []byte) (int, error) {
	report(reportOutput, text)
	if printingYields {
		runtime.Gosched()
	}
	return len(text), nil
}

func bit(value bool) int {
	if value {
		return 1
	}
	return 0
}

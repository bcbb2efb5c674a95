package labtime

import "runtime"

// Each growth of WebAssembly's memory makes Node.js collect its own garbage, so the heap grows in one step.
func init() {
	runtime.KeepAlive(make([]byte, 192<<20))
	runtime.GC()
}

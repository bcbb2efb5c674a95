// Command overlay writes the files for `go test -overlay` that adapt a lab to virtual time. It changes no file of the lab.
//
//	overlay LEVEL ADDED OUT [GO_MOD]
//
// LEVEL is layout, timed or traced; each includes the one before. ADDED is the folder with the code to add.
// The result is OUT/overlay.json. The tests run in the working directory.
package main

import (
	"fmt"
	"os"
)

func main() {
	if err := run(os.Args[1], os.Args[2], os.Args[3], os.Args[4]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(level, added, out, goMod string) error {
	lab, err := readModule(goMod, added)
	if err != nil {
		return err
	}
	hasDaemons := runDaemonsInProcess(lab)
	if level != "layout" {
		interruptLoops(lab, hasDaemons)
		paceCalls(lab)
		speedUpGob(lab)
	}
	if level == "traced" {
		traceRafts(lab)
	}
	return lab.writeOverlay(out)
}

package main

import (
	"os"

	"daemons/counter"
	tester "daemons/tester1"
)

func main() { tester.InitDaemon(os.Args[1:], counter.NewServer) }

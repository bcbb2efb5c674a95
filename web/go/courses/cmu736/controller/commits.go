package controller

import (
	"reflect"
	"slices"

	"6.5840/labrpc"
)

// commits takes the place of applyCh: a command counts as applied once GetCommittedCmd returns it.
type commits struct {
	getCommittedCmd reflect.Value
	// applied starts at index 1, and has nil for a no-op.
	applied []any
	// grown is closed and replaced after each command.
	grown     chan struct{}
	isPolling bool
}

// poll asks up to the log's end, because a no-op looks like an entry that is not committed.
func (c *commits) poll(lastIndex int) {
	if c.isPolling {
		return
	}
	c.isPolling = true
	for index := len(c.applied) + 1; index <= max(lastIndex, len(c.applied)+1); index++ {
		command := c.commandAt(index)
		if command == nil {
			continue
		}
		// Earlier entries may have been committed while a call waited for the lock.
		for earlier := len(c.applied) + 1; earlier < index; earlier++ {
			c.apply(c.commandAt(earlier))
		}
		c.apply(command)
	}
	c.isPolling = false
}

// commandAt is nil for anything but a proposed command. An unfinished method may return the same value for every index.
func (c *commits) commandAt(index int) any {
	if command, ok := ask(c.getCommittedCmd, index); ok && labrpc.IsCommand(command) {
		return command.Interface()
	}
	return nil
}

func (c *commits) apply(command any) {
	c.applied = append(c.applied, command)
	labrpc.Applied(len(c.applied), command)
	close(c.grown)
	c.grown = make(chan struct{})
}

// await returns the index of a command, once it is committed.
func (c *commits) await(command any) int {
	isCommand := func(other any) bool { return reflect.DeepEqual(other, command) }
	for !slices.ContainsFunc(c.applied, isCommand) {
		<-c.grown
	}
	return slices.IndexFunc(c.applied, isCommand) + 1
}

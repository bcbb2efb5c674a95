// Package controller starts and calls a peer as the Controller in the lab's test does.
package controller

import (
	"reflect"
	"strconv"
	"time"

	"6.5840/courses/cmu736/remote"
	"6.5840/labrpc"
)

const (
	// serviceWait is shorter than the time after which the host reports a blocked server.
	serviceWait = 2 * time.Second
	// In 2026, NewRaftPeer may never return, so it gets this long before Activate.
	setupTime = 250 * time.Millisecond
)

// Run takes the function NewRaftPeer.
func Run(newRaftPeer any) {
	newPeer := reflect.ValueOf(newRaftPeer)
	start, commands := startWithPort, reflect.Int
	if newPeer.Type().In(0).Kind() == reflect.Slice {
		start, commands = startWithSetupInfo, reflect.Slice
	}
	labrpc.CommandKind = commands
	labrpc.Run(func(setting labrpc.Setting) (labrpc.Adapter, any) {
		remote.Peers = setting.Peers
		raft := start(newPeer, setting.Me, len(setting.Peers))
		return labrpc.WithStateOf(raft.Interface(), adapterFor(raft)), raft.Interface()
	})
}

func startWithPort(newPeer reflect.Value, me, count int) (raft reflect.Value) {
	// Activate may call other peers, which works only after the start.
	go func() {
		made := call(newPeer, remote.FirstPort+me, me, count)[0]
		call(made.MethodByName("Activate"))
	}()
	return awaitService()
}

func startWithSetupInfo(newPeer reflect.Value, me, count int) (raft reflect.Value) {
	infos := reflect.MakeSlice(newPeer.Type().In(0), count, count)
	for i := range count {
		info := infos.Index(i)
		// The test's ids are random, so code may use 0 for no vote.
		info.FieldByName("Id").SetInt(int64(i + 1))
		info.FieldByName("Addr").SetString("localhost:" + strconv.Itoa(remote.FirstPort+i))
		info.FieldByName("Caddr").SetString("localhost:" + strconv.Itoa(remote.FirstPort+count+i))
	}
	go call(newPeer, infos.Interface(), me)
	raft = awaitService()
	time.AfterFunc(setupTime, func() { call(raft.MethodByName("Activate")) })
	return raft
}

// awaitService returns an object without methods for code that starts no service yet.
func awaitService() reflect.Value {
	select {
	case object := <-remote.Controlled:
		return object
	case <-time.After(serviceWait):
		return reflect.ValueOf(&struct{}{})
	}
}

// call returns nil for a method that is not written yet.
func call(function reflect.Value, args ...any) []reflect.Value {
	if !function.IsValid() {
		return nil
	}
	values := make([]reflect.Value, len(args))
	for i, arg := range args {
		values[i] = reflect.ValueOf(arg)
	}
	return function.Call(values)
}

// ask returns the first result of a remote method, unless the call has failed.
func ask(method reflect.Value, args ...any) (result reflect.Value, ok bool) {
	results := call(method, args...)
	if len(results) != 2 || !results[1].IsZero() {
		return reflect.Value{}, false
	}
	return results[0], true
}

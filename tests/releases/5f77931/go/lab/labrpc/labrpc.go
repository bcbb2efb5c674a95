// Package labrpc calls the methods of another server in the same process.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"strings"
)

// ClientEnd is one direction of a link.
type ClientEnd struct {
	// Travel delays a request or reply. It returns the called server, or nil if the message is lost.
	Travel func() interface{}
}

// Call runs a method such as "Raft.RequestVote" and reports whether the reply arrived.
func (e *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	server := e.Travel()
	if server == nil {
		return false
	}
	result := reflect.New(reflect.TypeOf(reply).Elem())
	reflect.ValueOf(server).MethodByName(strings.TrimPrefix(method, "Raft.")).Call([]reflect.Value{clone(args), result})
	if e.Travel() != server {
		return false
	}
	reflect.ValueOf(reply).Elem().Set(result.Elem())
	return true
}

func clone(pointer interface{}) reflect.Value {
	var buffer bytes.Buffer
	copied := reflect.New(reflect.TypeOf(pointer).Elem())
	if err := gob.NewEncoder(&buffer).Encode(pointer); err != nil {
		panic(err)
	}
	if err := gob.NewDecoder(&buffer).DecodeValue(copied); err != nil {
		panic(err)
	}
	return copied
}

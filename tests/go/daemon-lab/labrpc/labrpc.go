// Package labrpc is a network without delays or faults, with the names that the tester of 2026 uses.
package labrpc

import (
	"bytes"
	"reflect"
	"strings"

	"daemons/labgob"
)

func Marshall(value any) []byte {
	var buffer bytes.Buffer
	if err := labgob.NewEncoder(&buffer).Encode(value); err != nil {
		panic(err)
	}
	return buffer.Bytes()
}

func Unmarshall(data []byte, target any) {
	if err := labgob.NewDecoder(bytes.NewBuffer(data)).Decode(target); err != nil {
		panic(err)
	}
}

type ClientEnd struct {
	name    string
	send    func(end, method string, args []byte) ([]byte, bool)
	Forward func(method string, args []byte) ([]byte, bool)
}

func (e *ClientEnd) SetCall(send func(end, method string, args []byte) ([]byte, bool)) { e.send = send }

func (e *ClientEnd) Call(method string, args, reply any) bool {
	data, ok := e.send(e.name, method, Marshall(args))
	if ok {
		Unmarshall(data, reply)
	}
	return ok
}

type Network map[string]*ClientEnd

func MakeNetwork() *Network                         { return &Network{} }
func (n *Network) Cleanup()                         {}
func (n *Network) LookupEnd(name string) *ClientEnd { return (*n)[name] }

func (n *Network) MakeEnd(name string) *ClientEnd {
	(*n)[name] = &ClientEnd{name: name}
	return (*n)[name]
}

// Server has one service.
type Server struct{ service reflect.Value }

func MakeServer() *Server                          { return &Server{} }
func MakeService(service any) reflect.Value        { return reflect.ValueOf(service) }
func (s *Server) AddService(service reflect.Value) { s.service = service }

func (s *Server) Dispatch(_, method, _ string, data []byte) ([]byte, bool) {
	handler := s.service.MethodByName(method[strings.Index(method, ".")+1:])
	args, reply := reflect.New(handler.Type().In(0).Elem()), reflect.New(handler.Type().In(1).Elem())
	Unmarshall(data, args.Interface())
	handler.Call([]reflect.Value{args, reply})
	return Marshall(reply.Interface()), true
}

// Package remote replaces the library that students write in lab 1.
// It ignores the options for loss and delay, because the simulated network has both.
package remote

import (
	"errors"
	"reflect"
)

// RemoteObjectError is the last result of every remote method. It is empty after a success.
type RemoteObjectError struct{ Err string }

func (e RemoteObjectError) Error() string { return e.Err }

// Service passes calls to the methods of an object.
type Service struct {
	methods   reflect.Type
	object    reflect.Value
	isRunning bool
	calls     int
}

var (
	services []*Service
	// Controlled receives the object that answers the Controller, once its service runs.
	Controlled = make(chan reflect.Value, 1)
)

func NewService(methods, object any, port int, lossy, delayed bool) (*Service, error) {
	if methods == nil || object == nil {
		return nil, errors.New("a service needs an interface and an object")
	}
	service := &Service{methods: declareMethods(methods), object: reflect.ValueOf(object)}
	services = append(services, service)
	return service, nil
}

func (s *Service) Start() error {
	s.isRunning = true
	if s.handler("GetStatus").IsValid() && len(Controlled) == 0 {
		Controlled <- s.object
	}
	return nil
}

func (s *Service) Stop() error {
	s.isRunning = false
	return nil
}

func (s *Service) IsRunning() bool { return s.isRunning }
func (s *Service) GetCount() int   { return s.calls }

// handler is the zero Value if the service does not answer this call now.
func (s *Service) handler(name string) reflect.Value {
	if _, isDeclared := s.methods.FieldByName(name); !isDeclared || !s.isRunning {
		return reflect.Value{}
	}
	return s.object.MethodByName(name)
}

func (m *method) serve(args []reflect.Value) []reflect.Value {
	for _, service := range services {
		if handler := service.handler(m.name); handler.IsValid() {
			service.calls++
			return handler.Call(args)
		}
	}
	return m.failure("no running service has the method " + m.name)
}

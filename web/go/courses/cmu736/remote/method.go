package remote

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"6.5840/labrpc"
	"added/raftstate"
)

// Names are those of a method in the source. The two lists are separated by spaces, and may be empty.
type Names struct{ Method, Parameters, Results string }

// method is a remote method. Its messages are structs with a field for each parameter or result.
type method struct {
	name                      string
	signature, request, reply reflect.Type
}

var (
	sourceNames []Names
	declared    []*method
)

// Declare prepares the methods of the RaftInterface, because a call may arrive before its service exists.
func Declare(methods any, names []Names) {
	sourceNames = names
	declareMethods(methods)
}

// declareMethods takes a struct of functions, and returns its type.
func declareMethods(methods any) reflect.Type {
	t := raftstate.Pointee(reflect.TypeOf(methods))
	for i := range t.NumField() {
		methodFor(t.Field(i))
	}
	return t
}

// methodFor is nil for a field that is no remote method yet, such as the starter's `func()`.
func methodFor(field reflect.StructField) *method {
	t := field.Type
	if !field.IsExported() || !isRemote(t) {
		return nil
	}
	if i := slices.IndexFunc(declared, func(m *method) bool { return m.name == field.Name }); i >= 0 {
		return declared[i]
	}
	names := namesOf(field.Name)
	m := &method{field.Name, t, structOf(t.NumIn(), t.In, names.Parameters), structOf(t.NumOut(), t.Out, names.Results)}
	declared = append(declared, m)
	labrpc.HandleWrapped(m.name, m.wrappedHandler())
	return m
}

func isRemote(t reflect.Type) bool {
	return t.Kind() == reflect.Func && t.NumOut() > 0 && t.Out(t.NumOut()-1) == reflect.TypeFor[RemoteObjectError]()
}

func namesOf(method string) Names {
	for _, names := range sourceNames {
		if names.Method == method {
			return names
		}
	}
	return Names{}
}

func structOf(count int, typeAt func(int) reflect.Type, nameList string) reflect.Type {
	names := strings.Fields(strings.ToUpper(nameList))
	fields := make([]reflect.StructField, count)
	for i := range fields {
		fields[i] = reflect.StructField{Name: "Value" + strconv.Itoa(i), Type: typeAt(i)}
		// A field must be exported and unique.
		if len(names) == count && 'A' <= names[i][0] && names[i][0] <= 'Z' && slices.Index(names, names[i]) == i {
			fields[i].Name = names[i]
		}
	}
	return reflect.StructOf(fields)
}

// wrappedHandler is a func(request, *reply).
func (m *method) wrappedHandler() reflect.Value {
	signature := reflect.FuncOf([]reflect.Type{m.request, reflect.PointerTo(m.reply)}, nil, false)
	return reflect.MakeFunc(signature, func(args []reflect.Value) []reflect.Value {
		request, reply := args[0], args[1].Elem()
		setFields(reply, m.serve(fieldsOf(request)))
		return nil
	})
}

// failure returns zero values and an error.
func (m *method) failure(text string) []reflect.Value {
	results := fieldsOf(reflect.Zero(m.reply))
	results[len(results)-1] = reflect.ValueOf(RemoteObjectError{text})
	return results
}

func fieldsOf(message reflect.Value) []reflect.Value {
	values := make([]reflect.Value, message.NumField())
	for i := range values {
		values[i] = message.Field(i)
	}
	return values
}

func setFields(message reflect.Value, values []reflect.Value) {
	for i, value := range values {
		message.Field(i).Set(value)
	}
}

// Package quickgob reads and writes the format of encoding/gob, which otherwise takes most of a test's time.
//
// The lab makes a new encoder and decoder for each message, and saves the whole log after each change. This package
// does the work on types once. It leaves errors and unusual types to encoding/gob.
package quickgob

import (
	"encoding/gob"
	"io"
	"math/bits"
	"reflect"
	"slices"
)

// Encoder replaces gob.Encoder. It defines the types inside interfaces before the value, which gob also accepts.
type Encoder struct {
	output io.Writer
	// sent are the types whose definitions are in the output.
	sent []*plan
	// own writes the rest of the output, once a value has needed it.
	own *gob.Encoder
}

func NewEncoder(output io.Writer) *Encoder { return &Encoder{output: output} }

func (e *Encoder) Encode(value any) error { return e.EncodeValue(reflect.ValueOf(value)) }

func (e *Encoder) EncodeValue(value reflect.Value) error {
	if e.own == nil && value.IsValid() {
		var m message
		if m.addTyped(planFor(value.Type()), value, false); !m.hasFailed {
			return e.write(m)
		}
	}
	if e.own == nil {
		output := &struct{ io.Writer }{io.Discard}
		e.own = gob.NewEncoder(output)
		for _, p := range e.sent {
			e.own.EncodeValue(reflect.New(p.base))
		}
		output.Writer = e.output
	}
	return e.own.EncodeValue(value)
}

func (e *Encoder) write(m message) error {
	var head []byte
	for _, p := range m.types {
		for _, d := range p.definitions {
			if !slices.ContainsFunc(e.sent, func(sent *plan) bool { return slices.Contains(sent.definitions, d) }) {
				head = append(head, d...)
			}
		}
		e.sent = append(e.sent, p)
	}
	_, err := e.output.Write(slices.Concat(appendUnsigned(head, uint64(len(m.data))), m.data))
	return err
}

// message is one value, and the types that must be defined before it.
type message struct {
	data      []byte
	types     []*plan
	hasFailed bool
}

// addTyped writes a type's number and a value. In an interface, the value's length comes between them.
func (m *message) addTyped(p *plan, value reflect.Value, hasLength bool) {
	if value = dereference(value); p.add == nil || !value.IsValid() {
		m.hasFailed = true
		return
	}
	if !slices.Contains(m.types, p) {
		m.types = append(m.types, p)
	}
	m.data = appendUnsigned(m.data, p.number)
	start := len(m.data)
	if !p.isStruct {
		m.data = append(m.data, 0)
	}
	if p.add(m, value); hasLength {
		var length [9]byte
		m.data = slices.Insert(m.data, start, appendUnsigned(length[:0], uint64(len(m.data)-start))...)
	}
}

// dereference returns the zero Value for a nil pointer.
func dereference(value reflect.Value) reflect.Value {
	for value.Kind() == reflect.Pointer {
		value = value.Elem()
	}
	return value
}

// appendUnsigned writes one byte below 128, or a negated count and that many bytes.
func appendUnsigned(data []byte, value uint64) []byte {
	if value < 0x80 {
		return append(data, byte(value))
	}
	count := (bits.Len64(value) + 7) / 8
	data = append(data, byte(-count))
	for count--; count >= 0; count-- {
		data = append(data, byte(value>>(8*count)))
	}
	return data
}

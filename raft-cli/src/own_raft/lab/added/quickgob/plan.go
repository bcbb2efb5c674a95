package quickgob

import (
	"bytes"
	"encoding"
	"encoding/gob"
	"reflect"
	"slices"
	"sync"
)

// adder writes a value that is no pointer.
type adder func(*message, reflect.Value)

// plan says how to write a type. Its number, name and definitions come from a sample that encoding/gob wrote.
type plan struct {
	of, base reflect.Type
	isStruct bool
	// add is nil for a type that is left to encoding/gob.
	add         adder
	number      uint64
	definitions []string
	// name is the registered name, with its length, once the type was seen in an interface.
	name []byte
}

// plans has each *plan by its type.
var plans sync.Map

func planFor(t reflect.Type) *plan {
	if known, ok := plans.Load(t); ok {
		return known.(*plan)
	}
	p := &plan{of: t, base: pointee(t), isStruct: pointee(t).Kind() == reflect.Struct}
	var sample bytes.Buffer
	if add := adderFor(p.base, nil); add != nil && p.base.Kind() != reflect.Interface && gob.NewEncoder(&sample).EncodeValue(reflect.New(p.base)) == nil {
		for data := sample.Bytes(); len(data) > 0; {
			length, size := readUnsigned(data)
			if p.number, _ = readUnsigned(data[size:]); p.number&1 == 1 {
				p.definitions = append(p.definitions, string(data[:size+int(length)]))
			}
			data = data[size+int(length):]
		}
		p.add = add
	}
	known, _ := plans.LoadOrStore(t, p)
	return known.(*plan)
}

// findName leaves the name nil if the type is not registered.
func (p *plan) findName() {
	var sample bytes.Buffer
	if value := reflect.Zero(p.base).Interface(); p.add != nil && gob.NewEncoder(&sample).Encode(&value) == nil {
		_, size := readUnsigned(sample.Bytes())
		// The number of the type `interface` and a zero precede the name.
		name := sample.Bytes()[size+2:]
		length, size := readUnsigned(name)
		p.name = name[:size+int(length)]
	}
}

func pointee(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

// adderFor returns nil for maps, arrays, floats, recursive types and types that encode themselves.
func adderFor(t reflect.Type, parents []reflect.Type) adder {
	switch reflect.New(t).Interface().(type) {
	case gob.GobEncoder, encoding.BinaryMarshaler:
		return nil
	}
	switch kind := t.Kind(); {
	case slices.Contains(parents, t):
	case kind == reflect.Bool:
		return addBool
	case kind >= reflect.Int && kind <= reflect.Int64:
		return func(m *message, v reflect.Value) { n := v.Int(); m.data = appendUnsigned(m.data, uint64(n<<1^n>>63)) }
	case kind >= reflect.Uint && kind <= reflect.Uintptr:
		return func(m *message, v reflect.Value) { m.data = appendUnsigned(m.data, v.Uint()) }
	case kind == reflect.String:
		return func(m *message, v reflect.Value) {
			m.data = append(appendUnsigned(m.data, uint64(v.Len())), v.String()...)
		}
	case kind == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		return func(m *message, v reflect.Value) {
			m.data = append(appendUnsigned(m.data, uint64(v.Len())), v.Bytes()...)
		}
	case kind == reflect.Slice:
		return sliceAdder(adderFor(pointee(t.Elem()), append(parents, t)))
	case kind == reflect.Struct:
		return structAdder(t, append(parents, t))
	case kind == reflect.Interface && t.NumMethod() == 0:
		return interfaceAdder()
	}
	return nil
}

func addBool(m *message, v reflect.Value) {
	if m.data = append(m.data, 0); v.Bool() {
		m.data[len(m.data)-1] = 1
	}
}

func sliceAdder(addElement adder) adder {
	if addElement == nil {
		return nil
	}
	return func(m *message, v reflect.Value) {
		count := v.Len()
		m.data = appendUnsigned(slices.Grow(m.data, 24*count), uint64(count))
		for i := range count {
			if element := dereference(v.Index(i)); element.IsValid() {
				addElement(m, element)
			} else {
				m.hasFailed = true
			}
		}
	}
}

// structAdder writes each field after its distance from the previous one. It omits empty fields other than structs.
func structAdder(t reflect.Type, parents []reflect.Type) adder {
	type field struct {
		index int
		kind  reflect.Kind
		add   adder
	}
	var fields []field
	for i := range t.NumField() {
		if base := pointee(t.Field(i).Type); t.Field(i).IsExported() {
			if fields = append(fields, field{i, base.Kind(), adderFor(base, parents)}); fields[len(fields)-1].add == nil {
				return nil
			}
		}
	}
	return func(m *message, v reflect.Value) {
		previous := -1
		for number, f := range fields {
			value, start := dereference(v.Field(f.index)), len(m.data)
			if !value.IsValid() {
				continue
			}
			m.data = appendUnsigned(m.data, uint64(number-previous))
			valueStart := len(m.data)
			// Exactly the empty values start with a zero.
			if f.add(m, value); m.hasFailed || f.kind != reflect.Struct && m.data[valueStart] == 0 {
				m.data = m.data[:start]
			} else {
				previous = number
			}
		}
		m.data = append(m.data, 0)
	}
}

func interfaceAdder() adder {
	// The commands of a log mostly have one type.
	last := &plan{}
	return func(m *message, v reflect.Value) {
		if v = v.Elem(); !v.IsValid() {
			m.data = append(m.data, 0)
			return
		}
		p := last
		if t := v.Type(); p.of != t {
			p = planFor(t)
			last = p
		}
		if p.name == nil && !m.hasFailed {
			p.findName()
		}
		m.hasFailed = m.hasFailed || p.name == nil
		m.data = append(m.data, p.name...)
		m.addTyped(p, v, true)
	}
}

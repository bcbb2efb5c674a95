package raftstate

import (
	"reflect"
	"slices"
	"strings"
)

// DepthMax limits the search for a field in nested structs.
const DepthMax = 3

// Path locates a field in nested structs. It is nil if the field was not found, and empty for the value itself.
type Path []int

// Field is a field of a struct, or of a struct in it.
type Field struct {
	Path Path
	// Name is in lower case and without underscores.
	Name string
	// Type is that of the value behind any pointers.
	Type reflect.Type
}

func Pointee(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

func Dereference(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

func IsSlice(t reflect.Type) bool { return t.Kind() == reflect.Slice }
func IsBytes(t reflect.Type) bool { return IsSlice(t) && t.Elem().Kind() == reflect.Uint8 }

func IsNumber(t reflect.Type) bool {
	if t.PkgPath() == "sync/atomic" {
		return strings.HasSuffix(t.Name(), "32") || strings.HasSuffix(t.Name(), "64")
	}
	return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uint64
}

// Fields are in the order of their declaration, each before those inside it.
type Fields []Field

func FieldsOf(t reflect.Type) Fields { return appendFields(nil, Pointee(t), nil) }

func appendFields(all Fields, t reflect.Type, parent Path) Fields {
	isOpaque := IsNumber(t) || slices.Contains([]string{"sync", "time", "log"}, t.PkgPath())
	if t.Kind() != reflect.Struct || isOpaque || len(parent) == DepthMax {
		return all
	}
	for i := range t.NumField() {
		name := strings.ReplaceAll(strings.ToLower(t.Field(i).Name), "_", "")
		field := Field{append(slices.Clip(parent), i), name, Pointee(t.Field(i).Type)}
		all = appendFields(append(all, field), field.Type, field.Path)
	}
	return all
}

// Find prefers outer fields, then earlier names.
func (all Fields) Find(fits func(reflect.Type) bool, names ...string) Path {
	for depth := 1; depth <= DepthMax; depth++ {
		for _, name := range names {
			for _, field := range all {
				if len(field.Path) == depth && field.Name == name && fits(field.Type) {
					return field.Path
				}
			}
		}
	}
	return nil
}

// In returns the field, or the zero Value if it is missing or behind a nil pointer.
func (p Path) In(v reflect.Value) reflect.Value {
	if p == nil {
		return reflect.Value{}
	}
	for _, i := range p {
		// An interface may hold another type than it did when the path was found.
		if v = Dereference(v); v.Kind() != reflect.Struct || i < 0 || i >= v.NumField() {
			return reflect.Value{}
		}
		v = v.Field(i)
	}
	return Dereference(v)
}

func (p Path) Number(root reflect.Value, otherwise int) int { return Number(p.In(root), otherwise) }

// Number reads an integer, a bool as 0 or 1, or the length of a slice.
func Number(v reflect.Value, otherwise int) int {
	if v.Kind() == reflect.Struct && IsNumber(v.Type()) {
		v = v.Field(v.NumField() - 1) // The value of an atomic integer.
	}
	switch {
	case v.CanInt():
		return int(v.Int())
	case v.CanUint():
		return int(v.Uint())
	case v.Kind() == reflect.Bool && v.Bool():
		return 1
	case v.Kind() == reflect.Bool:
		return 0
	case v.Kind() == reflect.Slice:
		return v.Len()
	}
	return otherwise
}

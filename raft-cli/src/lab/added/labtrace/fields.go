// Generated from web/go/labrpc/fields.go by `node web/bundling/go-host.mjs`. Do not edit.

package labtrace

import (
	"reflect"
	"slices"
	"strings"
)

// path locates a field in nested structs. It is nil if the field was not found.
type path []int

const depthMax = 3

func pointee(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

func dereference(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

func isAny(reflect.Type) bool     { return true }
func isBool(t reflect.Type) bool  { return t.Kind() == reflect.Bool }
func isSlice(t reflect.Type) bool { return t.Kind() == reflect.Slice }

func isNumber(t reflect.Type) bool {
	if t.PkgPath() == "sync/atomic" {
		return strings.HasSuffix(t.Name(), "32") || strings.HasSuffix(t.Name(), "64")
	}
	return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uint64
}

// findField prefers outer fields, then earlier names. It ignores case and underscores; "*" matches any name.
func findField(root reflect.Type, fits func(reflect.Type) bool, names ...string) path {
	for depth := range depthMax {
		for _, name := range names {
			if found := findAtDepth(root, depth, fits, name); found != nil {
				return found
			}
		}
	}
	return nil
}

func findAtDepth(t reflect.Type, depth int, fits func(reflect.Type) bool, name string) path {
	if t.Kind() != reflect.Struct || slices.Contains([]string{"sync", "time", "log"}, t.PkgPath()) {
		return nil
	}
	for i := range t.NumField() {
		field := t.Field(i)
		if depth > 0 {
			if inner := findAtDepth(pointee(field.Type), depth-1, fits, name); inner != nil {
				return append(path{i}, inner...)
			}
		} else if (name == "*" || strings.EqualFold(strings.ReplaceAll(field.Name, "_", ""), name)) && fits(pointee(field.Type)) {
			return path{i}
		}
	}
	return nil
}

// in returns the field, or the zero Value if it is missing or behind a nil pointer.
func (p path) in(v reflect.Value) reflect.Value {
	if p == nil {
		return reflect.Value{}
	}
	return p.cell(v).Value
}

// cell is like in, but an empty path is the row itself.
func (p path) cell(row reflect.Value) cell {
	for _, i := range p {
		// An interface may hold another type than it did when the path was found.
		if row = dereference(row); row.Kind() != reflect.Struct || i < 0 || i >= row.NumField() {
			return cell{}
		}
		row = row.Field(i)
	}
	return cell{dereference(row)}
}

func (p path) number(root reflect.Value, otherwise int) int {
	return cell{p.in(root)}.number(otherwise)
}

type cell struct{ reflect.Value }

// number reads an integer, a bool as 0 or 1, or the length of a slice.
func (f cell) number(otherwise int) int {
	v := f.Value
	if v.Kind() == reflect.Struct && isNumber(v.Type()) {
		v = v.Field(v.NumField() - 1) // The value of an atomic integer.
	}
	switch {
	case v.CanInt():
		return int(v.Int())
	case v.CanUint():
		return int(v.Uint())
	case v.Kind() == reflect.Bool:
		return bit(v.Bool())
	case v.Kind() == reflect.Slice:
		return v.Len()
	}
	return otherwise
}

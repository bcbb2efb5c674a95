package raftstate

import (
	"reflect"
	"slices"
)

// MapKey is the only element of the path of a row's key, if the table is a map.
const MapKey = -1

func IsTable(t reflect.Type) bool {
	return IsSlice(t) && !IsBytes(t) || t.Kind() == reflect.Map && IsNumber(t.Key())
}

// Table is a slice, or a map in the order of its integer keys.
type Table struct {
	rows  reflect.Value
	Count int
	Keys  []reflect.Value
}

func TableOf(v reflect.Value) Table {
	switch v.Kind() {
	case reflect.Slice:
		return Table{v, v.Len(), nil}
	case reflect.Map:
		keys := v.MapKeys()
		slices.SortFunc(keys, func(a, b reflect.Value) int { return Number(a, 0) - Number(b, 0) })
		return Table{v, len(keys), keys}
	}
	return Table{}
}

// Cell returns a field of a row, or the zero Value if either is missing.
func (t Table) Cell(row int, field Path) reflect.Value {
	switch {
	case row >= t.Count:
		return reflect.Value{}
	case t.Keys == nil:
		return field.In(t.rows.Index(row))
	case slices.Equal(field, Path{MapKey}):
		return t.Keys[row]
	}
	return field.In(t.rows.MapIndex(t.Keys[row]))
}

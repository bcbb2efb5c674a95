package labrpc

import (
	"reflect"
	"slices"
)

// mapKey is the path of a row's key, if the table is a map.
const mapKey = -1

func isBytes(t reflect.Type) bool { return isSlice(t) && t.Elem().Kind() == reflect.Uint8 }

func isTable(t reflect.Type) bool {
	return isSlice(t) && !isBytes(t) || t.Kind() == reflect.Map && isNumber(t.Key())
}

// table is a slice, or a map in the order of its integer keys.
type table struct {
	reflect.Value
	count int
	keys  []reflect.Value
}

func tableOf(v reflect.Value) table {
	switch v.Kind() {
	case reflect.Slice:
		return table{v, v.Len(), nil}
	case reflect.Map:
		keys := v.MapKeys()
		slices.SortFunc(keys, func(a, b reflect.Value) int { return cell{a}.number(0) - cell{b}.number(0) })
		return table{v, len(keys), keys}
	}
	return table{}
}

func (t table) row(i int) reflect.Value {
	if i >= t.count {
		return reflect.Value{}
	} else if t.keys != nil {
		return t.MapIndex(t.keys[i])
	}
	return t.Index(i)
}

package labrpc

import (
	"encoding/binary"
	"math"
	"reflect"
	"time"
	"unsafe"
)

// Messages use this codec because a new gob decoder per message takes half of a run's time.
// As in gob, unexported fields are not sent, and a zero field leaves the receiver's field unchanged.

var timeType = reflect.TypeFor[time.Time]()

// typeAddress is the first word of an interface. All servers run one binary, so it identifies a type among them.
func typeAddress(value *any) *uint64 { return (*uint64)(unsafe.Pointer(value)) }

func appendText(out []byte, text string) []byte {
	return append(binary.AppendUvarint(out, uint64(len(text))), text...)
}

func isSent(v reflect.Value) bool {
	switch kind := v.Kind(); {
	case !v.CanInterface() || kind == reflect.Chan || kind == reflect.Func:
		return false
	case kind == reflect.Slice:
		return v.Len() > 0
	default:
		return kind == reflect.Struct || !v.IsZero()
	}
}

func encode(out []byte, v reflect.Value) []byte {
	if !isSent(v) {
		return append(out, 0)
	}
	out = append(out, 1)
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
	case v.CanInt():
		out = binary.AppendUvarint(out, uint64(v.Int()))
	case v.CanUint():
		out = binary.AppendUvarint(out, v.Uint())
	case v.CanFloat():
		out = binary.AppendUvarint(out, math.Float64bits(v.Float()))
	case kind == reflect.String:
		out = appendText(out, v.String())
	case kind == reflect.Pointer:
		out = encode(out, v.Elem())
	case kind == reflect.Interface:
		value := v.Interface()
		out = encode(binary.AppendUvarint(out, *typeAddress(&value)), v.Elem())
	case v.Type() == timeType:
		out = appendText(out, v.Interface().(time.Time).Format(time.RFC3339Nano))
	case kind == reflect.Struct:
		for i := range v.NumField() {
			out = encode(out, v.Field(i))
		}
	case kind == reflect.Slice || kind == reflect.Array:
		out = binary.AppendUvarint(out, uint64(v.Len()))
		for i := range v.Len() {
			out = encode(out, v.Index(i))
		}
	case kind == reflect.Map:
		out = binary.AppendUvarint(out, uint64(v.Len()))
		for pairs := v.MapRange(); pairs.Next(); {
			out = encode(encode(out, pairs.Key()), pairs.Value())
		}
	default:
		panic("labrpc: cannot send a value of type " + v.Type().String())
	}
	return out
}

type decoder struct{ rest []byte }

func (d *decoder) number() uint64 {
	number, size := binary.Uvarint(d.rest)
	d.rest = d.rest[size:]
	return number
}

func (d *decoder) text() string {
	size := d.number()
	text := string(d.rest[:size])
	d.rest = d.rest[size:]
	return text
}

func (d *decoder) value(t reflect.Type) reflect.Value {
	v := reflect.New(t).Elem()
	d.decode(v)
	return v
}

func (d *decoder) decode(v reflect.Value) {
	if d.number() == 0 {
		return
	}
	switch kind, t := v.Kind(), v.Type(); {
	case kind == reflect.Bool:
		v.SetBool(true)
	case v.CanInt():
		v.SetInt(int64(d.number()))
	case v.CanUint():
		v.SetUint(d.number())
	case v.CanFloat():
		v.SetFloat(math.Float64frombits(d.number()))
	case kind == reflect.String:
		v.SetString(d.text())
	case kind == reflect.Pointer:
		v.Set(d.value(t.Elem()).Addr())
	case kind == reflect.Interface:
		var typed any
		*typeAddress(&typed) = d.number()
		v.Set(d.value(reflect.TypeOf(typed)))
	case t == timeType:
		moment, _ := time.Parse(time.RFC3339Nano, d.text())
		v.Set(reflect.ValueOf(moment))
	case kind == reflect.Struct:
		for i := range v.NumField() {
			d.decode(v.Field(i))
		}
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(t))
		for range d.number() {
			v.SetMapIndex(d.value(t.Key()), d.value(t.Elem()))
		}
	default:
		count := int(d.number())
		if kind == reflect.Slice {
			v.Set(reflect.MakeSlice(t, count, count))
		}
		for i := range count {
			d.decode(v.Index(i))
		}
	}
}

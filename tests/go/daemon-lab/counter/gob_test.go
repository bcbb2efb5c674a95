package counter

// `raft-sim lab` replaces the encoder and decoder in labgob. These tests compare them with the real ones.

import (
	"bytes"
	"encoding/gob"
	"math"
	"reflect"
	"strings"
	"testing"
	"time"

	"daemons/labgob"
)

type entry struct {
	Term    int
	Command any
}

type mixed struct {
	Flag    bool
	hidden  int
	Count   uint16
	Text    string
	Data    []byte
	Pointer *int
	Inner   Number
	Numbers []*Number
	Log     []entry
}

type unregistered struct{ Value int }

// samples are streams of values. The first three have no struct in an interface, so even their bytes are the same.
func samples() [][]any {
	gob.Register(Number{})
	gob.Register(&mixed{})
	gob.Register([]entry{})
	long := strings.Repeat("long", 100)
	return [][]any{
		{0, -1, math.MinInt64, uint64(math.MaxUint64), true, false, "", long, []byte{}, []int{0, 300}},
		{mixed{}, &mixed{true, 1, 200, "a", []byte{0}, new(int), Number{-5}, []*Number{{}, {1}}, []entry{}}},
		{[]entry{{}, {1, 0}, {2, long}}, entry{3, false}},
		{entry{1, Number{2}}},
		{entry{1, Number{3}}, []entry{{4, &mixed{Log: []entry{{5, Number{}}}}}, {6, []entry{{7, 8}}}}},
		{entry{1, Number{2}}, map[int]entry{3: {4, Number{5}}}, time.Unix(6, 0).UTC(), entry{7, Number{8}}},
		{entry{1, unregistered{}}},
		{[]*Number{nil}},
		{entry{1, (*mixed)(nil)}},
	}
}

type (
	encoder interface{ Encode(any) error }
	decoder interface{ Decode(any) error }
)

// roundTrip decodes each value before it encodes the next. An error becomes its text.
func roundTrip(values []any, e encoder, d decoder) (results []any) {
	for _, value := range values {
		target := reflect.New(reflect.TypeOf(value)).Interface()
		if err := e.Encode(value); err != nil {
			target = err.Error()
		} else if err := d.Decode(target); err != nil {
			target = err.Error()
		}
		results = append(results, target)
	}
	return results
}

func TestEncoderAndDecoderAgreeWithGob(t *testing.T) {
	for i, values := range samples() {
		var real, ours, both, realBytes, ourBytes bytes.Buffer
		expected := roundTrip(values, gob.NewEncoder(&real), gob.NewDecoder(&real))
		expect(t, roundTrip(values, labgob.NewEncoder(&ours), gob.NewDecoder(&ours)), expected)
		for range 2 {
			expect(t, roundTrip(values, labgob.NewEncoder(&both), labgob.NewDecoder(&both)), expected)
			expect(t, roundTrip(values, gob.NewEncoder(&both), labgob.NewDecoder(&both)), expected)
		}
		if i < 3 {
			roundTrip(values, gob.NewEncoder(&realBytes), gob.NewDecoder(&real))
			roundTrip(values, labgob.NewEncoder(&ourBytes), gob.NewDecoder(&real))
			expect(t, ourBytes.Bytes(), realBytes.Bytes())
		}
	}
}

func TestDecoderRejectsAnotherType(t *testing.T) {
	var stream bytes.Buffer
	labgob.NewEncoder(&stream).Encode(entry{})
	expect(t, labgob.NewDecoder(&stream).Decode(new(string)) != nil, true)
}

package quickgob

import (
	"bytes"
	"encoding/gob"
	"io"
	"reflect"
	"sync"
)

// primed is a decoder that has read certain definitions and no others.
type primed struct {
	sync.Mutex
	input   bytes.Buffer
	decoder *gob.Decoder
}

// primedFor has each *primed by its definitions.
var primedFor sync.Map

// Decoder replaces gob.Decoder.
type Decoder struct {
	input io.Reader
	// first is the input so far, if a primed decoder has read it.
	first []byte
	own   *gob.Decoder
}

func NewDecoder(input io.Reader) *Decoder { return &Decoder{input: input} }

func (d *Decoder) Decode(target any) error {
	if buffer, ok := d.input.(*bytes.Buffer); ok && d.own == nil && d.first == nil && decodePrimed(buffer.Bytes(), target) {
		d.first = bytes.Clone(buffer.Next(buffer.Len()))
		return nil
	}
	return d.ownDecoder().Decode(target)
}

func (d *Decoder) DecodeValue(target reflect.Value) error { return d.ownDecoder().DecodeValue(target) }

func (d *Decoder) ownDecoder() *gob.Decoder {
	if d.own == nil && d.first == nil {
		d.own = gob.NewDecoder(d.input)
	} else if d.own == nil {
		d.own = gob.NewDecoder(io.MultiReader(bytes.NewReader(d.first), d.input))
		d.own.Decode(nil)
	}
	return d.own
}

// decodePrimed leaves errors and all input other than definitions and one value to a new decoder.
func decodePrimed(data []byte, target any) bool {
	start := lastValueStart(data)
	if start <= 0 {
		return false
	}
	found, ok := primedFor.Load(string(data[:start]))
	if !ok {
		found, _ = primedFor.LoadOrStore(string(data[:start]), &primed{})
	}
	p := found.(*primed)
	if !p.TryLock() {
		return false
	}
	defer p.Unlock()
	p.input.Reset()
	if p.decoder == nil {
		p.decoder, start = gob.NewDecoder(&p.input), 0
	}
	p.input.Write(data[start:])
	if p.decoder.Decode(target) != nil {
		p.decoder = nil
	}
	return p.decoder != nil
}

// lastValueStart returns where the first value starts if it is the last message, or else -1. A message is its length
// and a type's number, which is negative in a definition. A value that defines further types spans several messages.
func lastValueStart(data []byte) int {
	for start := 0; start < len(data); {
		length, size := readUnsigned(data[start:])
		body := data[start+size:]
		if length == 0 || length > uint64(len(body)) {
			break
		}
		if number, _ := readUnsigned(body); number&1 == 0 {
			if length < uint64(len(body)) {
				break
			}
			return start
		}
		start += size + int(length)
	}
	return -1
}

// readUnsigned reverses appendUnsigned.
func readUnsigned(data []byte) (value uint64, size int) {
	if data[0] < 0x80 {
		return uint64(data[0]), 1
	}
	size = min(1-int(int8(data[0])), len(data))
	for _, next := range data[1:size] {
		value = value<<8 | uint64(next)
	}
	return value, size
}

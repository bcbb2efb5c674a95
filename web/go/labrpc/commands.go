package labrpc

import (
	"encoding/binary"
	"hash/fnv"
	"reflect"
	"slices"

	"added/raftstate"
)

// CommandKind is the type of a course's commands: String, Int, or Slice for bytes. A course sets it before Run.
var CommandKind = reflect.String

// The host proposes texts. As an int, a short text is the byte 1 followed by its own bytes. A long text is a hash.
// Both are positive and fit a float64, so they survive JSON.
const (
	shortTextBytesMax = 6
	firstHash         = 1 << 52
)

type longText struct {
	number int
	text   string
}

// longTexts precede every message, so that all servers can show them. A search proposes only short texts.
var longTexts []longText

// CommandFor converts a proposed text to the course's type.
func CommandFor(text string) any {
	switch CommandKind {
	case reflect.Int:
		return numberOf(text)
	case reflect.Slice:
		return []byte(text)
	}
	return text
}

// IsCommand is false for values that CommandFor does not return, such as 0, -1 and nil.
func IsCommand(v reflect.Value) bool { return commandText(v) != "" }

// commandText reverses CommandFor. It is empty for any other value, such as a no-op.
func commandText(v reflect.Value) string {
	switch v = raftstate.Dereference(v); {
	case v.Kind() == reflect.String:
		return v.String()
	case CommandKind == reflect.Int && v.CanInt():
		return textOf(int(v.Int()))
	case CommandKind == reflect.Slice && v.IsValid() && raftstate.IsBytes(v.Type()):
		return string(v.Bytes())
	}
	return ""
}

func numberOf(text string) int {
	if len(text) > shortTextBytesMax {
		return addLongText(text)
	}
	number := 1
	for _, next := range []byte(text) {
		number = number<<8 | int(next)
	}
	return number
}

func textOf(number int) string {
	for _, long := range longTexts {
		if long.number == number {
			return long.text
		}
	}
	var text []byte
	for ; number > 0xff; number >>= 8 {
		text = append(text, byte(number))
	}
	if number != 1 {
		return ""
	}
	slices.Reverse(text)
	return string(text)
}

func addLongText(text string) (number int) {
	hash := fnv.New64a()
	hash.Write([]byte(text))
	long := longText{firstHash + int(hash.Sum64()%firstHash), text}
	if !slices.Contains(longTexts, long) {
		longTexts = append(longTexts, long)
	}
	return long.number
}

func withLongTexts(message []byte) []byte {
	if CommandKind != reflect.Int {
		return message
	}
	data := binary.AppendUvarint(nil, uint64(len(longTexts)))
	for _, long := range longTexts {
		data = appendText(data, long.text)
	}
	return append(data, message...)
}

func takeLongTexts(data []byte) (message []byte) {
	if CommandKind != reflect.Int {
		return data
	}
	d := decoder{data}
	for range d.number() {
		addLongText(d.text())
	}
	return d.rest
}

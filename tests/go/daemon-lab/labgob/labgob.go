// Package labgob wraps encoding/gob, as the labs do.
package labgob

import (
	"encoding/gob"
	"io"
)

type LabDecoder struct{ *gob.Decoder }

var Register = gob.Register

func NewDecoder(r io.Reader) LabDecoder   { return LabDecoder{gob.NewDecoder(r)} }
func NewEncoder(w io.Writer) *gob.Encoder { return gob.NewEncoder(w) }

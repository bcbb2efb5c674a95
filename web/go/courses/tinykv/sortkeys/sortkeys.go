// Package sortkeys replaces the part of gogo/protobuf with which students sort their match indexes.
package sortkeys

import "slices"

func Uint64s(numbers []uint64) { slices.Sort(numbers) }

// Package errors replaces the usual parts of pingcap/errors and its relatives, which TinyKV's go.mod offers.
package errors

import (
	"errors"
	"fmt"
)

var (
	New, Errorf, Is     = errors.New, fmt.Errorf, errors.Is
	Annotate, Annotatef = Wrap, Wrapf
	Trace               = WithStack
)

func WithStack(err error) error         { return err }
func Wrap(err error, text string) error { return Wrapf(err, "%s", text) }

func Wrapf(err error, format string, v ...any) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", fmt.Sprintf(format, v...), err)
}

func Cause(err error) error {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err
}

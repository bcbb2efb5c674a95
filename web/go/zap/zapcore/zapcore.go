// Package zapcore replaces the parts of go.uber.org/zap/zapcore that set up a logger. Only levels have an effect.
package zapcore

import (
	"io"
	"time"
)

type Level int8

const (
	DebugLevel Level = iota - 1
	InfoLevel
	WarnLevel
	ErrorLevel
	DPanicLevel
	PanicLevel
	FatalLevel
)

func (l Level) Enabled(level Level) bool { return level >= l }

type Field struct {
	Key   string
	Value any
}

type (
	LevelEnabler          interface{ Enabled(Level) bool }
	Core                  = LevelEnabler
	Encoder               any
	WriteSyncer           = io.Writer
	PrimitiveArrayEncoder interface{ AppendString(string) }
)

type EncoderConfig struct {
	MessageKey, LevelKey, TimeKey, NameKey, CallerKey, FunctionKey, StacktraceKey, LineEnding, ConsoleSeparator string
	EncodeLevel, EncodeTime, EncodeDuration, EncodeCaller, EncodeName                                           any
}

const (
	DefaultLineEnding = "\n"
	OmitKey           = ""
)

var (
	CapitalLevelEncoder, CapitalColorLevelEncoder, LowercaseLevelEncoder, LowercaseColorLevelEncoder func(Level, PrimitiveArrayEncoder)
	ISO8601TimeEncoder, RFC3339TimeEncoder, RFC3339NanoTimeEncoder, EpochTimeEncoder                 func(time.Time, PrimitiveArrayEncoder)
	StringDurationEncoder, SecondsDurationEncoder, ShortCallerEncoder, FullCallerEncoder             any
)

func TimeEncoderOfLayout(string) any                              { return nil }
func NewConsoleEncoder(EncoderConfig) Encoder                     { return nil }
func NewJSONEncoder(EncoderConfig) Encoder                        { return nil }
func AddSync(w io.Writer) WriteSyncer                             { return w }
func Lock(w WriteSyncer) WriteSyncer                              { return w }
func NewMultiWriteSyncer(...WriteSyncer) WriteSyncer              { return io.Discard }
func NewCore(_ Encoder, _ WriteSyncer, enabler LevelEnabler) Core { return enabler }
func NewTee(first Core, _ ...Core) Core                           { return first }

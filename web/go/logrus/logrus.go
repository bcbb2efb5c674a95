// Package logrus replaces github.com/sirupsen/logrus. Lines go to the server's output, and formats have no effect.
package logrus

import (
	"errors"
	"fmt"
	"io"
	"log"
	"runtime"
	"strings"
	"time"
)

type Level uint32

const (
	PanicLevel Level = iota
	FatalLevel
	ErrorLevel
	WarnLevel
	InfoLevel
	DebugLevel
	TraceLevel
)

var names = []string{"panic", "fatal", "error", "warning", "info", "debug", "trace"}

func (level Level) String() string { return names[min(level, TraceLevel)] }

func ParseLevel(name string) (Level, error) {
	for level, known := range names {
		if name != "" && strings.HasPrefix(known, strings.ToLower(name)) {
			return Level(level), nil
		}
	}
	return 0, errors.New("not a valid logrus Level: " + name)
}

type (
	Fields      map[string]any
	FieldLogger = *Logger
	Formatter   interface{ Format(*Entry) ([]byte, error) }
	// An Entry is a logger with fields.
	Entry = Logger
)

type TextFormatter struct {
	ForceColors, DisableColors, ForceQuote, DisableQuote, DisableTimestamp, FullTimestamp, DisableSorting bool
	DisableLevelTruncation, PadLevelText, QuoteEmptyFields, PrettyPrint                                   bool
	TimestampFormat                                                                                       string
	CallerPrettyfier                                                                                      func(*runtime.Frame) (function, file string)
}

type JSONFormatter = TextFormatter

func (*TextFormatter) Format(*Entry) ([]byte, error) { return nil, nil }

type Logger struct {
	Level        Level
	Out          io.Writer
	Formatter    Formatter
	ReportCaller bool
	// The fields of an Entry, of which only Data is set.
	Data    Fields
	Time    time.Time
	Message string
	Caller  *runtime.Frame
}

var std = New()

func New() *Logger              { return &Logger{Level: InfoLevel} }
func NewEntry(l *Logger) *Entry { return l }
func StandardLogger() *Logger   { return std }

func (l *Logger) WithFields(fields Fields) *Entry {
	entry := *l
	entry.Data = Fields{}
	for _, some := range []Fields{l.Data, fields} {
		for key, value := range some {
			entry.Data[key] = value
		}
	}
	return &entry
}

func (l *Logger) Log(level Level, args ...any) {
	if level > l.Level {
		return
	}
	text := fmt.Sprint(args...)
	if len(l.Data) > 0 {
		text += " " + strings.TrimPrefix(fmt.Sprint(map[string]any(l.Data)), "map")
	}
	if level <= FatalLevel {
		panic(text)
	}
	log.Print(text)
}

func (l *Logger) Logf(level Level, format string, args ...any) {
	if level <= l.Level {
		l.Log(level, fmt.Sprintf(format, args...))
	}
}

func (l *Logger) WithField(key string, value any) *Entry { return l.WithFields(Fields{key: value}) }
func (l *Logger) WithError(err error) *Entry             { return l.WithField("error", err) }
func (l *Logger) SetLevel(level Level)                   { l.Level = level }
func (l *Logger) GetLevel() Level                        { return l.Level }
func (l *Logger) IsLevelEnabled(level Level) bool        { return level <= l.Level }
func (l *Logger) SetOutput(io.Writer)                    {}
func (l *Logger) SetFormatter(Formatter)                 {}
func (l *Logger) SetReportCaller(bool)                   {}
func (l *Logger) Trace(args ...any)                      { l.Log(TraceLevel, args...) }
func (l *Logger) Traceln(args ...any)                    { l.Log(TraceLevel, fmt.Sprintln(args...)) }
func (l *Logger) Tracef(format string, args ...any)      { l.Logf(TraceLevel, format, args...) }
func (l *Logger) Debug(args ...any)                      { l.Log(DebugLevel, args...) }
func (l *Logger) Debugln(args ...any)                    { l.Log(DebugLevel, fmt.Sprintln(args...)) }
func (l *Logger) Debugf(format string, args ...any)      { l.Logf(DebugLevel, format, args...) }
func (l *Logger) Info(args ...any)                       { l.Log(InfoLevel, args...) }
func (l *Logger) Infoln(args ...any)                     { l.Log(InfoLevel, fmt.Sprintln(args...)) }
func (l *Logger) Infof(format string, args ...any)       { l.Logf(InfoLevel, format, args...) }
func (l *Logger) Warn(args ...any)                       { l.Log(WarnLevel, args...) }
func (l *Logger) Warnln(args ...any)                     { l.Log(WarnLevel, fmt.Sprintln(args...)) }
func (l *Logger) Warnf(format string, args ...any)       { l.Logf(WarnLevel, format, args...) }
func (l *Logger) Error(args ...any)                      { l.Log(ErrorLevel, args...) }
func (l *Logger) Errorln(args ...any)                    { l.Log(ErrorLevel, fmt.Sprintln(args...)) }
func (l *Logger) Errorf(format string, args ...any)      { l.Logf(ErrorLevel, format, args...) }
func (l *Logger) Fatal(args ...any)                      { l.Log(FatalLevel, args...) }
func (l *Logger) Fatalln(args ...any)                    { l.Log(FatalLevel, fmt.Sprintln(args...)) }
func (l *Logger) Fatalf(format string, args ...any)      { l.Logf(FatalLevel, format, args...) }
func (l *Logger) Panic(args ...any)                      { l.Log(PanicLevel, args...) }
func (l *Logger) Panicln(args ...any)                    { l.Log(PanicLevel, fmt.Sprintln(args...)) }
func (l *Logger) Panicf(format string, args ...any)      { l.Logf(PanicLevel, format, args...) }
func (l *Logger) Print(args ...any)                      { l.Log(InfoLevel, args...) }
func (l *Logger) Println(args ...any)                    { l.Log(InfoLevel, fmt.Sprintln(args...)) }
func (l *Logger) Printf(format string, args ...any)      { l.Logf(InfoLevel, format, args...) }
func (l *Logger) Warning(args ...any)                    { l.Log(WarnLevel, args...) }
func (l *Logger) Warningln(args ...any)                  { l.Log(WarnLevel, fmt.Sprintln(args...)) }
func (l *Logger) Warningf(format string, args ...any)    { l.Logf(WarnLevel, format, args...) }

func WithFields(fields Fields) *Entry        { return std.WithFields(fields) }
func WithField(key string, value any) *Entry { return std.WithField(key, value) }
func WithError(err error) *Entry             { return std.WithError(err) }
func SetLevel(level Level)                   { std.Level = level }
func GetLevel() Level                        { return std.Level }
func IsLevelEnabled(level Level) bool        { return level <= std.Level }
func SetOutput(io.Writer)                    {}
func SetFormatter(Formatter)                 {}
func SetReportCaller(bool)                   {}
func Trace(args ...any)                      { std.Trace(args...) }
func Traceln(args ...any)                    { std.Traceln(args...) }
func Tracef(format string, args ...any)      { std.Tracef(format, args...) }
func Debug(args ...any)                      { std.Debug(args...) }
func Debugln(args ...any)                    { std.Debugln(args...) }
func Debugf(format string, args ...any)      { std.Debugf(format, args...) }
func Info(args ...any)                       { std.Info(args...) }
func Infoln(args ...any)                     { std.Infoln(args...) }
func Infof(format string, args ...any)       { std.Infof(format, args...) }
func Warn(args ...any)                       { std.Warn(args...) }
func Warnln(args ...any)                     { std.Warnln(args...) }
func Warnf(format string, args ...any)       { std.Warnf(format, args...) }
func Error(args ...any)                      { std.Error(args...) }
func Errorln(args ...any)                    { std.Errorln(args...) }
func Errorf(format string, args ...any)      { std.Errorf(format, args...) }
func Fatal(args ...any)                      { std.Fatal(args...) }
func Fatalln(args ...any)                    { std.Fatalln(args...) }
func Fatalf(format string, args ...any)      { std.Fatalf(format, args...) }
func Panic(args ...any)                      { std.Panic(args...) }
func Panicln(args ...any)                    { std.Panicln(args...) }
func Panicf(format string, args ...any)      { std.Panicf(format, args...) }
func Print(args ...any)                      { std.Print(args...) }
func Println(args ...any)                    { std.Println(args...) }
func Printf(format string, args ...any)      { std.Printf(format, args...) }
func Warning(args ...any)                    { std.Warning(args...) }
func Warningln(args ...any)                  { std.Warningln(args...) }
func Warningf(format string, args ...any)    { std.Warningf(format, args...) }

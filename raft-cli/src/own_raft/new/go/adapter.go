// Connects raft.go to `raft-sim test` through the handler protocol. You need not change this file.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"runtime/debug"
	"strconv"
)

type Role string

const (
	Follower  Role = "follower"
	Candidate Role = "candidate"
	Leader    Role = "leader"
)

// Nobody is VotedFor without a vote. Servers count from 1.
const Nobody = 0

// Persistent is what Save writes to the disk. After a crash, it is restored before OnStart.
type Persistent struct {
	CurrentTerm int `json:"currentTerm"`
	VotedFor    int `json:"votedFor"`
	// Log[0] is a placeholder, later the snapshot's last entry.
	Log           []Entry `json:"log"`
	SnapshotIndex int     `json:"snapshotIndex"`
	Snapshot      any     `json:"snapshot"`
}

type Server struct {
	ID    int
	Peers []int
	Persistent
	Role        Role
	CommitIndex int

	step    *step
	effects []json.RawMessage
}

// Send sends a request, such as a RequestVote.
func (s *Server) Send(to int, request any) {
	fields := decode[object](must(json.Marshal(request)))
	fields["type"] = reflect.Indirect(reflect.ValueOf(request)).Type().Name()
	s.emit("send", to, fields)
}

// SetTimer calls OnTimer(name) once, after ms milliseconds. It replaces a timer of the same name.
func (s *Server) SetTimer(name string, ms float64) { s.emit("timer", name, ms) }

func (s *Server) ClearTimer(name string) { s.emit("timer", name, nil) }

// Save writes the fields of Persistent to the disk.
func (s *Server) Save() {
	s.emit("save", object{
		"currentTerm": s.CurrentTerm, "votedFor": s.vote(), "log": s.Log,
		"snapshotIndex": s.SnapshotIndex, "snapshot": s.Snapshot,
	})
}

// Apply passes a committed entry to the state machine.
func (s *Server) Apply(index int, command any) { s.emit("apply", index, command) }

// Restore replaces the state machine by a snapshot.
func (s *Server) Restore(index int, data any) { s.emit("restore", index, data) }

// Printf prints a line. `raft-sim test` shows the last lines of a failed run.
func (s *Server) Printf(format string, values ...any) {
	s.emit("print", fmt.Sprintf(format, values...))
}

// Now is this server's clock, in milliseconds.
func (s *Server) Now() float64 { return s.step.NowMs }

// Random is a number between 0 and 1. A replay gets the same numbers.
func (s *Server) Random() float64 {
	s.step.Random = s.step.Random * 48271 % 2147483647
	return float64(s.step.Random) / 2147483647
}

func (s *Server) emit(effect ...any) { s.effects = append(s.effects, must(json.Marshal(effect))) }

func (s *Server) vote() any {
	if s.VotedFor == Nobody {
		return nil
	}
	return s.VotedFor
}

type object = map[string]any

type step struct {
	Do, Name, Command    string
	Server, From, Index  int
	NowMs                float64 `json:"now_ms"`
	Random               int64
	Peers                []int
	Disk, Request, Reply json.RawMessage
	Data                 any
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func decode[T any](text []byte) (value T) {
	err := json.Unmarshal(text, &value)
	return must(value, err)
}

// deliver calls the method for the request's type, and returns its reply or nil.
func deliver(rf *Raft, suffix string, messages ...json.RawMessage) any {
	method := reflect.ValueOf(rf).MethodByName("On" + decode[struct{ Type string }](rf.step.Request).Type + suffix)
	if !method.IsValid() {
		return nil
	}
	arguments := []reflect.Value{reflect.ValueOf(rf.step.From)}
	for _, message := range messages {
		argument := reflect.New(method.Type().In(len(arguments)))
		arguments = append(arguments, must(argument.Elem(), json.Unmarshal(message, argument.Interface())))
	}
	if results := method.Call(arguments); len(results) > 0 && !results[0].IsNil() {
		return results[0].Interface()
	}
	return nil
}

func handle(rf *Raft, given *step) {
	rf.step, rf.effects = given, []json.RawMessage{}
	switch given.Do {
	case "start":
		rf.ID, rf.Peers, rf.Role, rf.Persistent = given.Server, given.Peers, Follower, decode[Persistent](given.Disk)
		if rf.Log == nil {
			rf.Log = []Entry{{}}
		}
		rf.OnStart()
	case "timer":
		rf.OnTimer(given.Name)
	case "request":
		if reply := deliver(rf, "", given.Request); reply != nil {
			rf.emit("reply", reply)
		}
	case "reply":
		deliver(rf, "Reply", given.Reply, given.Request)
	case "propose":
		rf.OnPropose(given.Command)
	case "compact":
		rf.OnCompact(given.Index, given.Data)
	}
}

func answer(servers map[int]*Raft, given *step) (result object) {
	defer func() {
		if reason := recover(); reason != nil {
			failure := object{"kind": "exception", "text": fmt.Sprint("panic: ", reason)}
			if place := regexp.MustCompile(`/raft\.go:(\d+)`).FindSubmatch(debug.Stack()); place != nil {
				failure["line"] = must(strconv.Atoi(string(place[1])))
			}
			result = object{"error": failure, "effects": servers[given.Server].effects}
		}
	}()
	if given.Do == "start" {
		servers[given.Server] = &Raft{}
	}
	rf := servers[given.Server]
	handle(rf, given)
	log := make([][2]any, len(rf.Log))
	for at, entry := range rf.Log {
		log[at] = [2]any{entry.Term, entry.Command}
	}
	return object{"effects": rf.effects, "state": object{
		"currentTerm": rf.CurrentTerm, "votedFor": rf.vote(), "role": rf.Role,
		"commitIndex": rf.CommitIndex, "snapshotIndex": rf.SnapshotIndex, "log": log,
	}}
}

func main() {
	lines, answers := bufio.NewScanner(os.Stdin), os.Stdout
	lines.Buffer(nil, 1<<30)
	// The standard output carries the protocol.
	os.Stdout = os.Stderr
	servers := map[int]*Raft{}
	lines.Scan()
	fmt.Fprintln(answers, `{"raft_handlers": 1}`)
	for lines.Scan() {
		fmt.Fprintf(answers, "%s\n", must(json.Marshal(answer(servers, decode[*step](lines.Bytes())))))
	}
}

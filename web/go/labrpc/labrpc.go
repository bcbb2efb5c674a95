// Package labrpc replaces the lab's package of that name. It runs one server, exchanges its messages with the host (the
// page or Node), and reports its state. See web/go/README.md.
package labrpc

import (
	"log"
	"reflect"
	"strings"

	"6.5840/labgob"
	"added/raftstate"
)

// ClientEnd is the connection to one peer.
type ClientEnd struct{ to int }

var (
	lastCall int
	replies  = newTable[int, chan []byte]()
	methods  = newTable[string, *method]()
)

// Call sends a request and waits. It returns false if the request or the reply was lost.
func (e *ClientEnd) Call(name string, args any, reply any) bool {
	<-started
	m := methodNamed(name)
	request := raftstate.Dereference(reflect.ValueOf(args))
	data := appendMessage(appendText(nil, name), request, m.args)
	if request.Type() != m.args {
		request = m.readArgs(data[len(appendText(nil, name)):])
	}
	lastCall++
	call := lastCall
	arrived := make(chan []byte, 1)
	replies.set(call, arrived)
	callers := reportCallers(callersOfRequest)
	m.send(e.to, call, data, request, reflect.Value{})
	if data = <-arrived; data == nil {
		return false
	}
	report(reportPlaces, callers, callersOfReply, m.kind)
	if err := readMessage(takeLongTexts(data), m.reply, reflect.ValueOf(reply)); err != nil {
		Exit()
		log.Fatalf("ClientEnd.Call(): decode reply: %v", err)
	}
	return true
}

func serve(from, call int, data []byte) {
	d := decoder{takeLongTexts(data)}
	m := methodNamed(d.text())
	// The handler gets its own copy, which it may change.
	request, args, reply := m.readArgs(d.rest), m.readArgs(d.rest), reflect.New(m.reply)
	if m.handler.Type().In(0).Kind() == reflect.Pointer {
		args = args.Addr()
	}
	report(reportPlaces, m.name, handlerName)
	m.handler.Call([]reflect.Value{args, reply})
	m.send(from, call, appendMessage(nil, reply.Elem(), m.reply), request, reply.Elem())
}

// readArgs ignores errors as the lab does: the handler gets what could be decoded.
func (m *method) readArgs(data []byte) reflect.Value {
	args := reflect.New(m.args)
	_ = readMessage(data, m.args, args)
	return args.Elem()
}

// The order of MESSAGE_KINDS in protocol.ts.
const (
	otherMessage = iota
	requestVote
	preVote
	appendEntries
	installSnapshot
)

// voteRequestFields is the number of RequestVote's arguments in Figure 2.
const voteRequestFields = 4

// unknown is reported for a field that a message does not have.
const unknown = -1 << 31

// method is an RPC handler and the fields of its messages.
type method struct {
	name                                []byte
	handler                             reflect.Value
	args, reply                         reflect.Type
	kind                                int
	term, index, entries, pre, accepted raftstate.Path
	replyTerm                           raftstate.Path
	// A field beyond those of Figure 2 may make a RequestVote a Pre-Vote.
	hasMoreFields bool
}

func methodNamed(name string) *method {
	if known, isKnown := methods.get(name); isKnown {
		return known
	}
	short := name[strings.LastIndex(name, ".")+1:]
	handler := raft.MethodByName(short)
	if !handler.IsValid() || handler.Type().NumIn() != 2 || handler.Type().In(1).Kind() != reflect.Pointer {
		panic("labrpc: " + name + " is not an exported method with the parameters (args, *reply)")
	}
	m := newMethod(short, handler)
	methods.set(name, m)
	return m
}

// newMethod finds the kind and the fields of a handler's messages by their names.
func newMethod(short string, handler reflect.Value) *method {
	m := &method{name: []byte(short), handler: handler, args: raftstate.Pointee(handler.Type().In(0)), reply: handler.Type().In(1).Elem()}
	labgob.CheckFields(m.args)
	labgob.CheckFields(m.reply)
	args, reply := raftstate.FieldsOf(m.args), raftstate.FieldsOf(m.reply)
	m.term = args.Find(raftstate.IsNumber, "term", "currentterm", "candidateterm", "leaderterm")
	m.index = args.Find(raftstate.IsNumber, "prevlogindex", "lastlogindex")
	m.entries = args.Find(raftstate.IsSlice, "entries", "logentries", "logs", "log")
	m.pre = args.Find(isBool, "prevote", "isprevote", "pre")
	m.hasMoreFields = m.pre == nil && len(args) > voteRequestFields
	m.replyTerm = reply.Find(raftstate.IsNumber, "term", "currentterm")
	m.accepted = reply.Find(isBool, "votegranted", "granted", "success")
	has := func(word string) bool { return strings.Contains(strings.ToLower(short), word) }
	switch {
	case has("reply") || has("resp") || has("result") || args.Find(isBool, "votegranted", "success") != nil:
		// A reply that is sent as a call of its own.
	case has("vote") && has("pre"):
		m.kind = preVote
	case has("vote"):
		m.kind = requestVote
	case has("snapshot"):
		m.kind = installSnapshot
	case has("append") || has("heartbeat"):
		m.kind = appendEntries
	}
	return m
}

func isBool(t reflect.Type) bool { return t.Kind() == reflect.Bool }

// send passes a message to the host: the reply if that is valid, otherwise the request.
func (m *method) send(to, call int, data []byte, request, reply reflect.Value) {
	kind := m.kind
	if kind == requestVote && m.pre.Number(request, 0) == 1 {
		kind = preVote
	}
	report(reportSend, withLongTexts(data), to, call, kind, bit(reply.IsValid()),
		m.term.Number(request, unknown), m.index.Number(request, unknown), m.entries.Number(request, 0),
		m.replyTerm.Number(reply, unknown), m.accepted.Number(reply, unknown), bit(m.hasMoreFields))
}

// The lab's delays since 2025, in milliseconds.
const SHORTDELAY, LONGDELAY, MAXDELAY = 27, 7000, 7100

// Network and Server exist so that code which only names the tester's types compiles.
type (
	Network struct{}
	Server  struct{}
)

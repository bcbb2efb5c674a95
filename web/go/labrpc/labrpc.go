// Package labrpc replaces the lab's package of that name. It runs one server, exchanges its messages with the host (the
// page or Node), and reports its state. See docs/internals/own-raft.md.
package labrpc

import (
	"bytes"
	"reflect"
	"strings"

	"6.5840/labgob"
)

// ClientEnd is the connection to one peer.
type ClientEnd struct{ to int }

var (
	lastCall int
	replies  = map[int]chan []byte{}
	methods  = map[string]*method{}
)

// Call sends a request and waits. It returns false if the request or the reply was lost.
func (e *ClientEnd) Call(name string, args any, reply any) bool {
	<-started
	m := methodNamed(name)
	request := convert(dereference(reflect.ValueOf(args)), m.args)
	lastCall++
	arrived := make(chan []byte, 1)
	replies[lastCall] = arrived
	m.send(e.to, lastCall, encode(appendText(nil, name), request), request, reflect.Value{})
	data := <-arrived
	if data == nil {
		return false
	}
	d := decoder{data}
	if target := dereference(reflect.ValueOf(reply)); target.CanSet() && target.Type() == m.reply {
		d.decode(target)
	} else {
		copyWithGob(d.value(m.reply), reply)
	}
	return true
}

func serve(from, call int, data []byte) {
	d := decoder{data}
	m := methodNamed(d.text())
	// The handler gets its own copy, which it may change.
	second := d
	request, args, reply := d.value(m.args), second.value(m.args), reflect.New(m.reply)
	if m.handler.Type().In(0).Kind() == reflect.Pointer {
		args = args.Addr()
	}
	m.handler.Call([]reflect.Value{args, reply})
	m.send(from, call, encode(nil, reply.Elem()), request, reply.Elem())
}

// convert allows the caller and the handler to use different types with the same field names.
func convert(v reflect.Value, t reflect.Type) reflect.Value {
	if v.Type() == t {
		return v
	}
	converted := reflect.New(t)
	copyWithGob(v, converted.Interface())
	return converted.Elem()
}

func copyWithGob(from reflect.Value, to any) {
	var buffer bytes.Buffer
	err := labgob.NewEncoder(&buffer).EncodeValue(from)
	if err == nil {
		err = labgob.NewDecoder(&buffer).Decode(to)
	}
	if err != nil {
		panic(err)
	}
}

// The order of MESSAGE_KINDS in protocol.ts.
const (
	otherMessage = iota
	requestVote
	preVote
	appendEntries
	installSnapshot
)

// unknown is reported for a field that a message does not have.
const unknown = -1 << 31

// method is an RPC handler and the fields of its messages.
type method struct {
	handler                             reflect.Value
	args, reply                         reflect.Type
	kind                                int
	term, index, entries, pre, accepted path
	replyTerm                           path
}

func methodNamed(name string) *method {
	if known := methods[name]; known != nil {
		return known
	}
	short := name[strings.LastIndex(name, ".")+1:]
	handler := raft.MethodByName(short)
	if !handler.IsValid() || handler.Type().NumIn() != 2 || handler.Type().In(1).Kind() != reflect.Pointer {
		panic("labrpc: " + name + " is not an exported method with the parameters (args, *reply)")
	}
	m := &method{handler: handler, args: pointee(handler.Type().In(0)), reply: handler.Type().In(1).Elem()}
	labgob.CheckFields(m.args)
	labgob.CheckFields(m.reply)
	m.term = findField(m.args, isNumber, "term", "currentterm", "candidateterm", "leaderterm")
	m.index = findField(m.args, isNumber, "prevlogindex", "lastlogindex")
	m.entries = findField(m.args, isSlice, "entries", "logentries", "logs", "log")
	m.pre = findField(m.args, isBool, "prevote", "isprevote", "pre")
	m.replyTerm = findField(m.reply, isNumber, "term", "currentterm")
	m.accepted = findField(m.reply, isBool, "votegranted", "granted", "success")
	has := func(word string) bool { return strings.Contains(strings.ToLower(short), word) }
	switch {
	case has("reply") || has("resp") || has("result") || findField(m.args, isBool, "votegranted", "success") != nil:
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
	methods[name] = m
	return m
}

// send passes a message to the host: the reply if that is valid, otherwise the request.
func (m *method) send(to, call int, data []byte, request, reply reflect.Value) {
	kind := m.kind
	if kind == requestVote && m.pre.number(request, 0) == 1 {
		kind = preVote
	}
	report(reportSend, data, to, call, kind, bit(reply.IsValid()),
		m.term.number(request, unknown), m.index.number(request, unknown), m.entries.number(request, 0),
		m.replyTerm.number(reply, unknown), m.accepted.number(reply, unknown))
}

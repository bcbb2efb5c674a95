package labrpc

import (
	"reflect"
	"slices"

	"added/raftstate"
)

// HandleWrapped adds a handler (args, *reply) whose two structs wrap the parameters and results of a user's method.
func HandleWrapped(name string, handler reflect.Value) {
	m := newMethod(name, handler)
	args, reply := valuesIn(m.args), valuesIn(m.reply)
	m.hasMoreFields = m.pre == nil && len(args) > voteRequestFields
	if m.entries == nil && m.kind == appendEntries {
		// Without an index, a reply acknowledges no entries.
		m.entries, m.index = onlyField(args, raftstate.IsSlice), nil
	}
	if m.replyTerm == nil {
		// The host limits a message's term to that of its sender.
		m.replyTerm = onlyField(reply, raftstate.IsNumber)
	}
	if m.accepted == nil {
		// A guessed verdict is shown, but acknowledges no entries, and counts as a vote only if votedFor shows it.
		m.accepted, m.index, m.hasMoreFields = onlyField(reply, isBool), nil, true
	}
	methods.set(name, m)
}

// valuesIn lists the fields of a message, without the structs around them.
func valuesIn(message reflect.Type) raftstate.Fields {
	isStruct := func(field raftstate.Field) bool { return field.Type.Kind() == reflect.Struct }
	return slices.DeleteFunc(raftstate.FieldsOf(message), isStruct)
}

// onlyField is nil unless exactly one field fits.
func onlyField(fields raftstate.Fields, fits func(reflect.Type) bool) raftstate.Path {
	fitting := slices.DeleteFunc(slices.Clone(fields), func(field raftstate.Field) bool { return !fits(field.Type) })
	if len(fitting) != 1 {
		return nil
	}
	return fitting[0].Path
}

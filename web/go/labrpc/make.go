package labrpc

import (
	"reflect"
	"unsafe"
)

// RunLab runs a server of MIT's lab. makeRaft is its Make.
func RunLab(makeRaft any) {
	Run(func(setting Setting) (Adapter, any) {
		made := callMake(reflect.ValueOf(makeRaft), setting)
		return made, made
	})
}

func callMake(makeRaft reflect.Value, setting Setting) Adapter {
	t := makeRaft.Type()
	if t.NumIn() < 4 || t.NumOut() < 1 {
		panic("Make is a " + t.String() + "; expected Make(peers, me, persister, applyCh)")
	}
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, t.In(3).Elem()), 0)
	go apply(applyCh)
	args := []reflect.Value{reflect.ValueOf(setting.Peers), reflect.ValueOf(setting.Me), newPersister(t.In(2), setting.State, setting.Snapshot), applyCh}
	for len(args) < t.NumIn()-bit(t.IsVariadic()) {
		args = append(args, reflect.Zero(t.In(len(args))))
	}
	return makeRaft.Call(args)[0].Interface().(Adapter)
}

// newPersister fills the two fields that the lab's Persister has had in all years. An empty part stays nil.
func newPersister(t reflect.Type, raftState, snapshot []byte) reflect.Value {
	persister := reflect.New(t.Elem())
	for i, data := range [][]byte{raftState, snapshot} {
		if field := persister.Elem().FieldByName([]string{"raftstate", "snapshot"}[i]); len(data) > 0 {
			*(*[]byte)(unsafe.Pointer(field.UnsafeAddr())) = data[:len(data):len(data)]
		}
	}
	return persister
}

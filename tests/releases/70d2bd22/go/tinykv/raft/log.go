package raft

import pb "github.com/pingcap-incubator/tinykv/proto/pkg/eraftpb"

type RaftLog struct {
	storage                     Storage
	committed, applied, stabled uint64
	// The first entry is a dummy with the index and the term of the snapshot.
	entries         []pb.Entry
	pendingSnapshot *pb.Snapshot
}

func newLog(storage Storage) *RaftLog {
	first, _ := storage.FirstIndex()
	last, _ := storage.LastIndex()
	term, _ := storage.Term(first - 1)
	saved, _ := storage.Entries(first, last+1)
	entries := append([]pb.Entry{{Index: first - 1, Term: term}}, saved...)
	return &RaftLog{storage: storage, applied: first - 1, stabled: last, entries: entries}
}

func (l *RaftLog) base() uint64                  { return l.entries[0].Index }
func (l *RaftLog) last() pb.Entry                { return l.entries[len(l.entries)-1] }
func (l *RaftLog) termAt(index uint64) uint64    { return l.entries[index-l.base()].Term }
func (l *RaftLog) after(index uint64) []pb.Entry { return l.entries[index-l.base()+1:] }

func (l *RaftLog) has(index, term uint64) bool {
	return index >= l.base() && index <= l.last().Index && l.termAt(index) == term
}

// put discards the entries from this one's index on.
func (l *RaftLog) put(entry pb.Entry) {
	l.entries = append(l.entries[:entry.Index-l.base()], entry)
	l.stabled = min(l.stabled, entry.Index-1)
}

func (l *RaftLog) commitTo(index uint64) {
	l.committed = max(l.committed, index)
}

// startAfter keeps the later entries only if the log has this one.
func (l *RaftLog) startAfter(index, term uint64) {
	entries := []pb.Entry{{Index: index, Term: term}}
	if l.has(index, term) {
		entries = append(entries, l.after(index)...)
	}
	l.entries = entries
}

func (l *RaftLog) maybeCompact() {
	if first, _ := l.storage.FirstIndex(); first-1 > l.base() {
		l.startAfter(first-1, l.termAt(first-1))
	}
}

func min(a, b uint64) uint64 {
	if a < b {
		return a
	}
	return b
}

func max(a, b uint64) uint64 { return a + b - min(a, b) }

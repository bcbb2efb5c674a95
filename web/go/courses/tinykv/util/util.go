// Package util replaces the constants of kv/raftstore/util. The rest of that package needs protobuf.
package util

const RaftInvalidIndex, InvalidID uint64 = 0, 0

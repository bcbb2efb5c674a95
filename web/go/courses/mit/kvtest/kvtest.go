// Package kvtest has the one name of the lab's kvtest1 that a Raft may use. Editors offer to import it.
package kvtest

import "time"

const ElectionTimeout = time.Second

#!/bin/sh
# Uses the inputs, exit codes and JSON fields that this release added. It added no subcommand or flag.
#   commands.sh BINARY
# Prints "ok" or "FAIL" for each check, and exits with 1 if one fails. Needs Node.js.
set -u
here=$(cd "$(dirname "$0")" && pwd)
. "$here/../b0c44a38/check.sh"

printf 'servers: 3\nelect S1; write x=1\n' > one.raft
check 'run a block' 0 'first.committed === 1 && first.fingerprint === "73e5f27687d2fe7d"' run one.raft --json

check 'check: warnings are grouped' 0 '
  const { count, quotes } = first.warnings;
  count === 2 && quotes.length === 1 && quotes[0].last.source.line === 5
  && has(quotes[0], "source place server servers is_error count text first_time last_time")' \
  check logs/warnings.log --json
check 'check: the cause leadership_kept' 1 'first.violations[0].cause.kind === "leadership_kept"' \
  check traces/leadership-kept.violated.jsonl --json

check 'solve: both X and x is 2' 2 '
  first.kind === "unclear" && first.doubt.error.problem.kind === "letter_case"
  && first.readings[0].meanings[0].kind === "case_ignored"' \
  solve --json 'C1: put(x,1) 0..5; get(X)=1 8..9'
check 'solve: a read of undefined is 2' 2 'first.doubt.error.problem.kind === "unset_word"' \
  solve --json 'C1: get(x)=undefined 8..9'
check 'solve: a quoted word is literal' 0 'first.linearizable && first.final.x[0] === "undefined"' \
  solve --json 'C1: put(x,"undefined") 0..5; get(x)="undefined" 8..9'
judge

#!/bin/sh
# Uses the subcommands, flags, exit codes and JSON fields that this release added, except those in page-commands.sh.
#   commands.sh BINARY
# Prints "ok" or "FAIL" for each check, and exits with 1 if one fails. Needs Node.js and Python.
set -u
here=$(cd "$(dirname "$0")" && pwd)
. "$here/../b0c44a38/check.sh"

for shell in bash elvish fish powershell zsh; do
  check "completions $shell" 0 'text.includes("explore-rules")' completions $shell
done

check 'solve a history' 0 '
  first.linearizable === true && first.outcomes.join(" ") === "5,5 5,6 6,6" && first.more_outcomes === false
  && first.orders.length === 3 && first.values.join(" ") === "5,6 5,6" && first.final.x.join() === "6"
  && has(first, "sentence history")' \
  solve --json 'start x=5
C1: |------------Wx6------------|
C2:    |-Rx?--|   |-Rx?--|'
check 'solve: not linearizable is 1' 1 'first.linearizable === false && first.contradiction.operations.includes(2)' \
  solve --json 'C1: put(x,1) 0..5; put(x,2) 6..7 / C2: get(x)=1 8..9'
check 'solve the steps of a server' 0 '
  const { role, term, voted, log, commit } = first.after;
  first.replies[0].ok === true && first.replies[0].term === 2 && first.timer_reset === true
  && [role, term, voted, log.join(""), commit].join() === "follower,2,,1111,2" && has(first.after, "votes match_index")
  && has(first.steps[0], "before after reply reasons figure2") && has(first, "servers repair")' \
  solve --json '1 1 1 1 term 1 commit 1 / ? / ?
S1 gets AppendEntries from S2: term 2, prevLogIndex 2, prevLogTerm 1, entries [], leaderCommit 4'
check 'solve a repair' 0 'has(first.repair, "one_by_one by_term") && first.repair.log.join("") === "133"' \
  solve --json '1 3 3 leader term 3 / 1 2 2 2 term 2 / ?
S1 repairs S2'
check 'solve every other step' 0 'first.steps.length === 7 && first.after.role === "follower"' \
  solve --json '1 term 1 voted S2 / ? / ?
S1 gets heartbeat from S2: term 1, prevLogIndex 1, prevLogTerm 1, leaderCommit 1
S1 gets RequestVote from S3: term 1, lastLogIndex 1, lastLogTerm 1
S1 times out
S1 gets vote from S2: term 2
S1 gets success from S2: term 2, matchIndex 1
S1 gets failure from S3: term 2
S1 restarts'
check 'solve: a dropped message is 1' 1 'first.replies[0] === null' solve --json '1 leader term 1 / ? / ?
S1 gets heartbeat from S2: term 1, prevLogIndex 0, prevLogTerm 0, leaderCommit 0'
check 'solve: an ambiguous text is 2' 2 'true' solve 'Who can win?
1 1 / 1 / 1'
check 'solve: future leaders' 0 'first.future_leaders.join() === "1,2"' solve '1 1 / 1 1 / 1' --json
for seed in 0 7; do
  check "solve --kinds all: the exercises of seed $seed" 0 '
    const recorded = file("solve/exercises-'$seed'.jsonl").trim().split("\n").map((line) => JSON.parse(line));
    const covers = (found, old) => old && typeof old === "object"
      ? found?.length === old.length && Object.keys(old).every((key) => covers(found?.[key], old[key])) : found === old;
    covers(json, recorded)' \
    solve --exercises 3 --kinds all --seed $seed --json
done
check 'solve --kinds with a list' 0 '
  first.server.leader.text === JSON.parse(file("solve/exercises-7.jsonl").split("\n")[0]).server.leader.text
  && first.histories && !first.rows' \
  solve --exercises 1 --kinds history,server --seed 7 --json
check 'solve --kinds logs' 0 'first.rows.length === 5 && !first.server' solve --exercises 1 --kinds logs --json

check 'run: conclusion' 0 'first.conclusion === "holds"' run scenarios/version-3.json --until 1s --json
check 'run --trace -' 0 'first.raft_trace > 0' run scenarios/version-3.json --until 200ms --trace -
check 'check: conclusion and risk' 1 '
  const { risk } = first.violations[0];
  first.conclusion === "violated" && first.properties.every((property) => has(property, "conclusion"))
  && risk.rule === "vote_persisted" && risk.damage === "lost_write" && risk.has_story === true' \
  check "$here/../257bca80/traces/vote-not-saved.violated.jsonl" --json
head -n 1 traces/duplicates.holds.jsonl > header.jsonl
check 'check: nothing to check is 2' 2 'first.conclusion === "not_checked"' check header.jsonl --json
{ cat traces/duplicates.holds.jsonl; echo '{"server":1,"event":"term"}'; } > skipped.jsonl
check 'check: a skipped event is undecided, and 0' 0 'first.conclusion === "undecided" && first.verdict === "holds"' \
  check skipped.jsonl --keep-going --json
logs=$here/../b0c44a38/logs/kraft.zip
check 'check --properties' 0 'text.includes("Election Safety")' check "$logs" --properties
check 'check: lines that were not understood' 0 '
  [first.not_recognised, first.other_errors].every((lines) => has(lines, "count quotes"))
  && has(first.leaderships[1].before, "seen_by")' \
  check "$logs" --json

# An experiment has the program's version. The copies named `own-*` are as if the tested program had written them.
version=$("$bin" --version | cut -d ' ' -f 2)
for name in soak explore; do
  sed "s/\"version\":\"0.1.4\"/\"version\":\"$version\"/" searches/$name.jsonl > own-$name.jsonl
done
soak='soak --scenario-version 3 --duration 5s --jobs 1'
check 'merge the results of this release' 0 '(text + err).includes("2 runs")' merge searches/soak.jsonl
head -n 1 searches/soak.jsonl > half.jsonl
check 'merge: a gap in the stored range is 1' 1 'true' merge half.jsonl
check 'soak: another experiment is 2' 2 'err.includes("vote_persisted")' \
  $soak --seeds 0..2 --rules-off vote_persisted --out own-soak.jsonl
check 'soak resumes, and names its experiment' 0 '
  const [old, , added, more] = file("own-soak.jsonl").trim().split("\n").map((line) => JSON.parse(line));
  added.seed === 2 && !more && Object.entries(old.experiment).every(([flag, value]) => added.experiment[flag] === value)' \
  $soak --seeds 0..3 --out own-soak.jsonl
check 'soak --scenario-version 3 keeps its runs' 0 '
  const recorded = JSON.parse(file("half.jsonl"));
  first.fingerprint === recorded.fingerprint && JSON.stringify(first.range) === JSON.stringify(recorded.range)' \
  $soak --seeds 0..2 --shard 0/2
check 'soak: an undecided run is 2' 2 'first.verdict === "undecided"' soak --seeds 0..1 --duration 0s
check 'explore --merge takes the stored range' 0 '(text + err).includes("128 runs")' explore --merge own-explore.jsonl
check 'explore resumes' 0 'file("own-explore.jsonl").trim().split("\n").length === 3' \
  explore --epochs 0..3 --jobs 1 --out own-explore.jsonl
check 'explore-rules --empty-heartbeats' 0 'first.rule === "quorum_is_more_than_half" && first.sentences' \
  explore-rules quorum_is_more_than_half --harm --empty-heartbeats --seeds 0..1 --jobs 1 --cpu-max 600s

cp searches/solved.json .
check 'a scenario that this release generated is replaced' 0 'file("solved.json") !== file("searches/solved.json")' \
  solve '1 2 / 1 / 1' --scenario solved.json
cp traces/duplicates.holds.jsonl trace.jsonl
check 'a trace of this release is replaced' 0 'file("trace.jsonl") !== file("traces/duplicates.holds.jsonl")' \
  run --until 200ms --trace trace.jsonl

programs=$here/../b0c44a38/programs
cp -R "$programs/general-python" unsaved
sed '/self.vote = candidate/{n;d;}' "$programs/general-python/raft.py" > unsaved/raft.py
check 'test: risk, and runs that were cut short' 1 '
  has(first.findings[0].risk, "rule damage has_story") && has(first.findings[0].harm, "cut_short")' \
  test --servers 3 --seed 1 --schedules 1 --jobs 1 --step-timeout 60000 --json -- python3 unsaved/raft.py
judge

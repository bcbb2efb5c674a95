#!/bin/sh
# Uses the subcommands, flags, exit codes and JSON fields that this release added, except those in page-commands.sh.
#   commands.sh BINARY
# Prints "ok" or "FAIL" for each check, and exits with 1 if one fails. Needs Node.js and Python.
set -u
here=$(cd "$(dirname "$0")" && pwd)
. "$here/check.sh"

check 'help' 0 '["solve", "whatif", "figure"].every((name) => text.includes(`  ${name} `))' --help

check 'solve: possible' 0 '
  first.possible === true && first.winners.join() === "1,2,3,5" && first.fates.join() === "coo,co,co,c,co"
  && has(first, "history ballots sentence")' \
  solve '1 2 4 / 1 2 / 1 2 / 1 / 1 3' --json --scenario solved.json
check 'solve: its scenario runs' 0 'first.violation === null' run solved.json --until 10s --json
check 'solve: impossible is 1' 1 'first.possible === false && first.reason && first.cells.length > 0' solve '1 3 / 2 3 / -' --json
check 'solve: invalid rows are 2' 2 'true' solve '1 / 1,,2'
printf 'S1: 1 1 2 leader term 2 commit 1\nS2: [1, 1] down\nS3: -\nS4: ?\nS5: 1\n' > rows.txt
check 'solve a file with every keyword' 0 'first.possible === true' solve rows.txt --json
check 'solve the standard input' 0 'first.possible === true' solve - --json < rows.txt
for seed in 0 7; do
  check "solve: the exercises of seed $seed" 0 '
    const recorded = file("solve/exercises-'$seed'.jsonl").trim().split("\n").map((line) => JSON.parse(line));
    const covers = (found, old) => old && typeof old === "object"
      ? found?.length === old.length && Object.keys(old).every((key) => covers(found?.[key], old[key])) : found === old;
    covers(json, recorded)' \
    solve --exercises 10 --seed $seed --json
done
check 'solve --only questions' 0 'text !== ""' solve --exercises 1 --only questions
check 'solve --only key' 0 'text !== ""' solve --exercises 1 --only key

check 'explore --goal harm' 1 'JSON.parse(file("story.json")).inputs.length > 0' \
  explore --goal harm --rules-off vote_only_for_up_to_date_log --jobs 1 --story story.json
check 'explore-rules --harm' 0 'first.rule === "quorum_is_more_than_half"' \
  explore-rules quorum_is_more_than_half --harm --seeds 0..1 --jobs 1 --cpu-max 600s
check 'run: harm' 1 'first.harm.kind === "lost_write" && first.harm.time_us > 0' \
  run scenarios/lost-write.json --continue-after-violation --until 60s --json
check 'check: harm' 1 'first.harm.kind === "lost_write"' check traces/lost-write.violated.jsonl --json

cp searches/soak.jsonl .
check 'soak --scenario-version resumes' 0 '
  file("soak.jsonl").startsWith(file("searches/soak.jsonl")) && file("soak.jsonl").trim().split("\n").length === 3' \
  soak --scenario-version 2 --seeds 0..3 --duration 2s --out soak.jsonl
check 'merge old and new results' 0 '(text + err).includes("3 runs")' merge --seeds 0..3 soak.jsonl
check 'explore --goal harm --merge' 0 '(text + err).includes("4000 runs")' explore --goal harm --epochs 0..1 --merge searches/harm.jsonl

leaders='first.format === "kraft" && first.leaderships.map(({ term }) => term).join() === "1,2,4,5"'
for input in folder kraft.zip kraft.json.gz kraft.csv.gz; do
  check "check reads $input" 0 "$leaders" check logs/$input --json
done
check 'check: bounds of outages' 0 '
  const { before, start } = first.leaderships[1];
  has(first, "interruptions ending unordered_servers only_witness member_names") && first.files.length === 3
  && first.clock.has_times && start.has_time && has(first.leaderships[1], "member_name") && has(before, "cause_line")
  && has(before.lower_bound, "from to") && before.lower_bound.us <= before.upper_bound.us' \
  check logs/kraft.zip --json

check 'test: the adapter of the general protocol' 0 'first.passed === 1 && first.findings.length === 0' \
  test --servers 3 --seed 1 --schedules 1 --jobs 1 --step-timeout 60000 --json -- python3 programs/general-python/raft.py
cp -R programs/general-python unsaved
sed '/self.vote = candidate/{n;d;}' programs/general-python/raft.py > unsaved/raft.py
check 'test --harm' 1 'has(first.findings[0].harm, "runs found")' \
  test --harm --servers 3 --seed 1 --schedules 1 --jobs 1 --json -- python3 unsaved/raft.py
check 'test: the adapter of the handler protocol' 0 'first.highest_passed === 12' \
  test --stage 12 --seed 1 --schedules 1 --jobs 1 --json -- python3 programs/handlers-python/adapter.py
cp -R programs/handlers-python two-votes
sed 's/self.votedFor in (None, sender)/True/' programs/handlers-python/raft.py > two-votes/raft.py
check 'test: the calls and the harm of a failed stage' 1 '
  first.failure.marks.every(({ calls }) => Array.isArray(calls)) && has(first.failure.harm, "runs found")' \
  test --stage 2 --seed 0 --jobs 1 --json -- python3 two-votes/adapter.py
judge

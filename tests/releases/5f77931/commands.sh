#!/bin/sh
# Uses the subcommands, flags, exit codes and JSON fields that this release added. `raft-sim lab` is in go/lab.json.
#   commands.sh BINARY
# Prints "ok" or "FAIL" for each check, and exits with 1 if one fails. Needs Node.js.
set -u
bin=${1:?the command raft-sim}
bin=$(cd "$(dirname "$bin")" && pwd)/$(basename "$bin")
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d) && cd "$work" || exit 2
trap 'rm -rf "$work"' EXIT
cp -R "$here/logs" "$here/lessons" "$here/scenarios" "$here/codes" .
bad=0
count=0

# check NAME EXIT-CODE TEST ARGS...: runs the command. TEST is a JavaScript expression about its output, in which
# `text` is the standard output, `json` its JSON lines, `first` the first of them, and `err` the standard error.
check() {
  count=$((count + 1))
  printf '%s\n' "$1" "$2" "$3" > "$count.check"
  shift 3
  "$bin" "$@" > "$count.out" 2> "$count.err"
  echo $? > "$count.code"
}

# Evaluates all checks in one process.
judge() {
  node -e '
    const file = (name) => require("fs").readFileSync(name, "utf8");
    const has = (object, names) => names.split(" ").every((name) => name in object);
    for (let number = 1; number <= Number(process.argv[1]); number += 1) {
      const [name, wanted, ...test] = file(`${number}.check`).split("\n");
      const [text, err, code] = ["out", "err", "code"].map((ending) => file(`${number}.${ending}`).trim());
      const json = text.split("\n").flatMap((line) => { try { return [JSON.parse(line)]; } catch { return []; } });
      const [first] = json;
      let why = code === wanted ? "" : `exit code ${code} instead of ${wanted}`;
      try { why ||= eval(test.join("\n")) ? "" : test.join(" "); } catch (error) { why = String(error); }
      console.log(why ? `FAIL  ${name}: ${why} in: ${(text + err).slice(0, 600)}` : `ok    ${name}`);
      if (why) process.exitCode = 1;
    }' "$count"
}

cat > stalled.json <<'END'
{ "servers": 3, "options": { "pre_vote": true },
  "inputs": [
    { "at_us": 1000000, "input": { "kind": "crash", "server": 1 } },
    { "at_us": 1000000, "input": { "kind": "crash", "server": 2 } },
    { "at_us": 1500000, "input": { "kind": "crash", "server": 2 } },
    { "at_us": 2000000, "input": { "kind": "propose", "value": "x=1" } },
    { "at_us": 9000000, "input": { "kind": "heal" } } ],
  "expect": [
    { "at_us": 900000, "holds": "leaders = 1" }, { "holds": "unanswered = 0" }, { "at_us": 9000000, "holds": "S3.up" } ] }
END
cat > commit-first.jsonl <<'END'
{"raft_trace":1,"servers":3,"observed":["save"]}
{"time_us":1,"server":1,"event":"term","term":1}
{"time_us":2,"server":2,"event":"term","term":1}
{"time_us":3,"server":1,"event":"leader","term":1}
{"time_us":4,"server":1,"event":"append","from":1,"entries":[[1,"x"]]}
{"time_us":5,"server":1,"event":"save","last":[1,1]}
{"time_us":6,"server":1,"event":"commit","index":1}
{"time_us":7,"server":2,"event":"append","from":1,"entries":[[1,"x"]]}
{"time_us":8,"server":2,"event":"save","last":[1,1]}
END
printf '%s\n' '10:00:00 INFO: a1 became leader at term 2' > n1.log
printf '%s\n' '10:00:01 INFO: b2 became leader at term 2' > n2.log
printf '%s\n' '10:00:00 node 1: hello' '10:00:01 node 2: goodbye' > any.log
cat commit-first.jsonl "$here/traces/hashicorp.violated.jsonl" > two-runs.jsonl
: > empty.jsonl

check 'help' 0 '["convert", "open", "lab", "lesson"].every((name) => text.includes(`  ${name} `))' --help

check 'run without a scenario' 0 'first.seed === 1 && first.leader' run --until 1s --json
for scene in introduction leader-dies two-leaders split-vote majority-dies cut-off-leader ask-follower \
  figure-6 figure-7 figure-8 figure-8-e figure-8-without-rule figure-10 single-server-change; do
  check "run $scene" 0 'first.time_us === 1000' run $scene --until 1ms --json
done
check 'run a link' 0 'first.fingerprint === "ef98bea9cf645a1d"' \
  run 'https://example.org/#r=AQUEBAgKEGJFeHBlY3RhdGlvbnNgGBQNAhIWgKToAxUCGStwGng9MQ2AkvQBHQIZLHM_&t=2000000&n=0' --until 2000000us --json
check 'run the address of a frame' 0 'first.seed === 7' run 'embed.html?servers=3&seed=7' --until 1s --json
check 'run: unmet expectations are 1' 1 '
  first.expectations.map(({ status }) => status).join() === "met,failed,not_reached"
  && has(first.expectations[0], "at_us holds") && first.violation === null
  && first.expectations[1].found[0].name === "unanswered" && first.expectations[1].found[0].value === "1"' \
  run stalled.json --until 3s --json
check 'run: what was not done' 1 '
  first.inputs_refused === 1 && has(first.first_refused_input, "at_us kind reason") && first.inputs_not_reached === 1
  && has(first.unanswered_requests, "waiting since_us abandoned") && first.majority_can_communicate === false
  && has(first.connected_voters.voters, "have needed") && has(first, "voters_connected_to_leader")
  && first.warnings[0].kind === "pre_vote_without_check_quorum" && has(first.warnings[0], "text")
  && first.continued_after_violation === null' \
  run stalled.json --until 3s --json
check 'run: met expectations are 0' 0 'first.expectations.length > 0' run scenarios/expectations.json --until 3s --json
check 'run --continue-after-violation' 1 '
  first.time_us === 4000000 && has(first.continued_after_violation, "since_us")
  && has(first.continued_after_violation.servers[0], "server leads term applied values")' \
  run figure-8-without-rule --until 4s --continue-after-violation --json
check 'show --continue-after-violation' 0 'text.includes("S1")' show figure-10 --continue-after-violation
check 'shrink a scene' 1 'JSON.parse(text).inputs' shrink figure-10 --until 2s
check 'schema' 0 'JSON.parse(text).properties.expect' schema
check 'merge: no results are 2' 2 'err.includes("empty.jsonl")' merge empty.jsonl
check 'explore --merge: no results are 2' 2 'err.includes("empty.jsonl")' explore --merge empty.jsonl

check 'check several files' 1 '
  has(first, "lines_used run runs clock_corrections_us linearizability evidence") && first.names.join() === "a1,b2"
  && has(first.violations[0], "file line lines related doubt") && has(first.properties[0], "gaps")
  && first.violations[0].violation.property === "election_safety"' \
  check n1.log n2.log --json
check 'check --except' 0 'first.verdict === "holds"' check n1.log n2.log --except election_safety,log_matching --json
check 'check with several clocks' 0 'first.verdict === "holds"' check commit-first.jsonl --json
check 'check --one-clock' 1 'first.verdict === "violated"' check commit-first.jsonl --one-clock --json
check 'check several runs' 1 'first.run === 2 && first.runs === 2' check two-runs.jsonl --json
check 'check --run' 0 'first.run === 1' check two-runs.jsonl --run 1 --json
for format in state_lines etcd_tla etcd_log moirae faultline; do
  check "check detects $format" 0 "first.format === '$format' && first.left_out_count === 0" check logs/$format.log --json
done
check 'check --format' 1 'first.format === "hashicorp"' check logs/hashicorp.log --format hashicorp --json
check 'check: text is 2' 2 'err.includes("text")' check logs/text.log
check 'convert' 0 'first.raft_trace === 2 && json.at(-1).source === "n2.log:1"' convert n1.log n2.log
check 'convert with flags' 0 'first.one_clock' convert two-runs.jsonl --format raft_trace --run 2 --one-clock --keep-going
check 'convert --format text' 0 'first.content === "text" && json[1].event === "note"' convert logs/text.log --format text
check 'convert --pattern' 0 'json[2].server === 2 && json[2].text === "goodbye"' \
  convert any.log --pattern '(?<time>\S+) node (?<server>\d+): (?<text>.*)'

sed 's/until: not S1.up/until: S1.up/' lessons/mine.lesson.md > lessons/wrong.lesson.md
check 'lesson check --steps' 0 'text.includes("crash")' lesson check lessons/mine.lesson.md --steps
check 'lesson check: a fault is 1' 1 'text.includes("line 10")' lesson check lessons/wrong.lesson.md
check 'lesson check: no file is 2' 2 'err.includes("nowhere")' lesson check nowhere.lesson.md
grep '^terms ' codes/shipped.txt | sed 's/^terms /Ada,/' > one.csv
cat one.csv one.csv > twice.csv
sed 's/.....$//' one.csv > cut.csv
check 'lesson grade' 0 'text.includes("Ada")' lesson grade one.csv
check 'lesson grade --lesson --steps --json' 0 '
  has(first, "line name lesson complete result own shown questions true_answers missing failed")
  && first.tasks === 2 && json[1].same_as === 1' \
  lesson grade twice.csv --lesson terms --steps '1 3' --json
check 'lesson grade: another lesson is 1' 1 '!first.complete' lesson grade one.csv --lesson partition --json
check 'lesson grade: a cut code is 1' 1 '!first.complete' lesson grade cut.csv --json
check 'lesson grade: no file is 2' 2 'err.includes("nowhere")' lesson grade nowhere.txt
judge || bad=1

# `open` runs until it is ended. The page's directory comes from --page, or else from the variable.
mkdir site
echo 'the page' > site/index.html
: > site/raft-playground.js
node -e '
  const assert = require("assert"), { spawn } = require("child_process");
  async function open(flags, variables) {
    const words = ["open", "n1.log", "n2.log", "--port", "0", "--no-open", ...flags];
    const child = spawn(process.argv[1], words, { env: { ...process.env, ...variables }, stdio: ["ignore", "pipe", 1] });
    try {
      const { value } = await require("readline").createInterface(child.stdout)[Symbol.asyncIterator]().next();
      const address = new URL(/http:\/\/127\.0\.0\.1:\S+/.exec(value));
      const text = async (path) => (await fetch(new URL(path, address))).text();
      assert.match(await text(address), /the page/);
      assert.match(await text(address.searchParams.getAll("trace")[1]), /b2 became leader/);
    } finally {
      child.kill();
    }
  }
  open(["--page", "site"], {}).then(() => open([], { RAFT_PLAYGROUND_PAGE: "site" })).then(
    () => console.log("ok    open"),
    (error) => { console.log(`FAIL  open: ${error}`); process.exitCode = 1; },
  );' "$bin" || bad=1
exit $bad

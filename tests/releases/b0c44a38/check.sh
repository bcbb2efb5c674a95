# The start of commands.sh and page-commands.sh, which set `here`. It moves to a temporary copy of this folder.
bin=${1:?the command raft-sim}
bin=$(cd "$(dirname "$bin")" && pwd)/$(basename "$bin")
work=$(mktemp -d) && cd "$work" || exit 2
trap 'rm -rf "$work"' EXIT
cp -R "$here/." .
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

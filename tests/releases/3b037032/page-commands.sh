#!/bin/sh
# Like commands.sh, for the subcommands that need the built page.
#   page-commands.sh BINARY PAGE
set -u
here=$(cd "$(dirname "$0")" && pwd)
page=$(cd "${2:?the folder of the built page}" && pwd)
. "$here/../b0c44a38/check.sh"

# This release saved the pictures in notes/. The command replaces only its own, unedited ones.
sed 's/x=1/later=1/' "$here/notes/notes.md" > notes/notes.md
check 'figure draws blocks, and replaces the pictures of this release' 0 '
  ["1", "write"].every((id) => file(`notes/notes-${id}.svg`).includes("later=1"))' \
  figure notes/notes.md --page "$page"
printf 'view: logs\nelect S1; write y=2\n' > one.raft
check 'figure draws a .raft file' 0 'file("one.svg").includes("y=2")' figure one.raft --page "$page"

check 'whatif --print-base' 0 'text.includes("class Raft")' whatif --print-base --page "$page"
check 'whatif: conclusion, doubts and pattern' 1 '
  first.conclusion === "violated" && Array.isArray(first.doubts) && has(first.story.changed, "pattern")' \
  whatif "$here/../b0c44a38/whatif/vote-ignores-logs.js" --base "$here/../b0c44a38/programs/raft.js" \
  --servers 3 --seed 2 --json --page "$page"

# With a known rule, the command serves the page until it is stopped.
check 'open --story' 2 'err.includes("no_such_rule") && !err.includes("unexpected argument")' \
  open --story no_such_rule --no-open --port 0 --page "$page"
judge

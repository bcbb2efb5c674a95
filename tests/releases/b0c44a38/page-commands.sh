#!/bin/sh
# Like commands.sh, for the subcommands that need the built page.
#   page-commands.sh BINARY PAGE
set -u
here=$(cd "$(dirname "$0")" && pwd)
page=$(cd "${2:?the folder of the built page}" && pwd)
. "$here/check.sh"

check 'figure names pictures by number and id' 0 '["1", "write"].every((id) => file(`notes/notes-${id}.svg`).includes("<svg"))' \
  figure notes/notes.html --page "$page"
check 'figure --out --site --lang' 0 '
  /\[!\[.*\]\(.*notes-1\.svg\)\]\(https:\/\/raft\.example\/.*#r=/.test(text) && /\p{Script=Han}/u.test(file("out/notes-1.svg"))' \
  figure notes/notes.md --out out --site https://raft.example/ --lang zh-Hans --page "$page"
check 'figure --embed replaces the pictures of this release' 0 '
  const pictures = /<svg[^>]* slot="still".*?<\/svg>/gs;
  const embedded = file("notes/embedded.html");
  embedded.match(pictures).length === 2 && embedded.replace(pictures, "") === file("notes/notes.html")' \
  figure notes/embedded.html --embed --page "$page"
echo '<raft-figure do="dance S1"></raft-figure>' > mistake.html
check 'figure: a mistake is 2' 2 'err.includes("dance")' figure mistake.html --page "$page"

check 'whatif: unsafe is 1' 1 '
  first.verdict === "unsafe" && first.seed === 2 && first.runs > 0 && first.assumes_five === false && first.problem === null
  && first.story.script.servers === 3 && has(first.story, "difference")
  && [first.story.changed, first.story.unchanged].every((side) => has(side, "sentences steps ending"))' \
  whatif whatif/vote-ignores-logs.js --base programs/raft.js --servers 3 --seed 2 --json --page "$page"
check 'whatif: no harm is 0' 0 'first.verdict === "no_harm_found" && first.story === null' \
  whatif programs/raft.js --runs 5 --servers 3,5 --json --page "$page"
echo 'let 1;' > syntax.js
check 'whatif: a problem' 1 'first.verdict === "throws" && first.problem.kind === "syntax" && has(first.problem, "text line")' \
  whatif syntax.js --json --page "$page"
judge

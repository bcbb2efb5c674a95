// The jobs of "Change Raft" in Node, on the page's engine and interpreter.
import { glue, loadJavaScript, page } from './engine.mjs';

export const { BASE_RAFT, CASES, applyEdits, quorumEdits } = page;
export const jobs = new page.WhatIfJobs(glue, loadJavaScript);

export const caseOf = (id) => CASES.find((it) => it.id === id);
export const verdictOf = ({ expected }) => (expected === 'harmless' ? 'no_harm_found' : expected);

/** The findings after `runsMax` runs, or once they are final. */
export function search(variant, options) {
  jobs.begin(variant, options);
  for (;;) {
    const { findings, isDone } = jobs.advance(1000);
    if (isDone) return findings;
  }
}

/** The base Raft with a statement at the beginning of `onPropose`, and the line of that. */
export function onPropose(statement) {
  const head = '  onPropose(command) {';
  return { source: BASE_RAFT.replace(head, `${head}\n${statement}`), line: BASE_RAFT.split('\n').indexOf(head) + 2 };
}

/** The base Raft with pieces of text replaced. Each old text is followed by its replacement. */
export function replaced(...texts) {
  let source = BASE_RAFT;
  for (let at = 0; at < texts.length; at += 2) {
    if (!source.includes(texts[at])) throw new RangeError(`The base Raft lacks "${texts[at]}".`);
    source = source.replace(texts[at], texts[at + 1]);
  }
  return source;
}

/** The cases of the rule for `raft` blocks in tests/fences.json. web/python/tests/documents.py reads them too. */
import { readFileSync } from 'node:fs';

interface Fence {
  readonly info: string;
  readonly block: boolean;
  /** The readers that never get this info string, because a Markdown parser before them discards it. */
  readonly lostBy?: readonly string[];
}

const FENCES = JSON.parse(readFileSync(new URL('../fences.json', import.meta.url), 'utf8')) as Fence[];

/** Notes with every case at the top, in a list and in a quotation, and the captions of those that are blocks. */
export function fenceCases(reader: string): { notes: string; captions: string[] } {
  const [parts, captions]: [string[], string[]] = [[], []];
  for (const [at, { info, block, lostBy }] of FENCES.entries()) {
    if (lostBy?.includes(reader)) continue;
    for (const [place, indent] of Object.entries({ Top: '', '- List': '    ', Quotation: '> ' })) {
      const caption = `case-${at}-${indent.length}`;
      const lines = ['```' + info, 'servers: 1', `caption: ${caption}`, '```'];
      parts.push(place, lines.map((line) => indent + line).join('\n'));
      if (block) captions.push(caption);
    }
  }
  return { notes: parts.join('\n\n'), captions };
}

export const captionsIn = (text: string): string[] => [...new Set(text.match(/case-\d+-\d/g))];

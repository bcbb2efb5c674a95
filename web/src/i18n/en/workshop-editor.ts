/** The editor of "Build your own Raft", and the comments of its starting code. */

import { spoken } from '../registry';
import '../zh-Hans/workshop-parts';

export const EDITOR = spoken('workshopEditor', {
  label: 'Code of your Raft',
  leave: 'To leave the editor, press Esc and then Tab.',
  tooLong: (found: number, most: number) =>
    `Nothing was inserted: the code would have ${found} characters, and at most ${most} are allowed.`,
  noPython: 'Python’s highlighting could not be downloaded. You can still edit the code.',
  did: {
    from: (server: number) => `from S${server}`,
    reply: (server: string) => `replies to ${server}`,
    timer: (name: string, ms: string) => `${name} in ${ms} ms`,
    cleared: (name: string) => `stops ${name}`,
    save: 'saves',
    apply: (what: string) => `applies ${what}`,
    restore: (index: string) => `restores up to ${index}`,
  },
  skeleton: {
    head: 'Five servers run this class. Every edit runs the tests.',
    term: (field: string) => `Start a new term: add 1 to ${field}`,
    vote: (field: string, id: string) => `Vote: set ${field} to ${id}`,
    timer: (call: string) => `Retry later: call ${call}`,
    send: (call: string) => `Ask it: call ${call}`,
  },
  /** CodeMirror's own texts, by its keys. It replaces `$` by a number. */
  phrases: {
    Find: 'Find',
    Replace: 'Replace',
    next: 'Next',
    previous: 'Previous',
    all: 'All',
    'match case': 'Match case',
    regexp: 'Regular expression',
    'by word': 'Whole words',
    replace: 'Replace',
    'replace all': 'Replace all',
    close: 'Close',
    'current match': 'Current match',
    'on line': 'on line',
    'replaced match on line $': 'Replaced the match on line $',
    'replaced $ matches': 'Replaced $ matches',
    'Go to line': 'Go to line',
    go: 'Go',
    Completions: 'Completions',
    'Selection deleted': 'Selection deleted',
  },
});

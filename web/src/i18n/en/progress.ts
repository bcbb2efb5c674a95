/** "Your progress", and its file. */

import { spoken } from '../registry';

export const PROGRESS = spoken('progress', {
  title: 'Your progress',
  lines: (all: number, right: number, wrong: number) =>
    `Of ${all} rules, you have ${right} right and ${wrong} wrong. Your latest answer about a rule counts.`,
  about:
    'Your progress and code are stored only in this browser. A file takes them to another device, except for Go code. Loading adds to what is there, and removes nothing.',
  unsaved: (parts: string) => `This browser has not stored: ${parts}. Save to a file before you leave the page.`,
  forbidden: 'This browser does not let the page store your progress. Save it to a file before you leave the page.',
  parts: {
    javascript: 'your JavaScript code',
    python: 'your Python code',
    versions: 'versions of your code',
    drafts: 'your changes to Raft',
    texts: 'your text in the solver, the gallery or a search',
    stages: 'your place in the course',
    lessons: 'your work in lessons',
    rounds: 'your rounds of “Test me”',
    marks: 'what you have opened or answered last',
  },
  save: 'Save to a file',
  load: 'Load a file',
  reset: {
    ask: 'Reset …',
    title: 'Reset your progress?',
    deletes:
      'This deletes from this browser: what you have opened and finished, your work in lessons, all your answers, and the record of passed stages. Your settings and saved runs stay.',
    withCode:
      'Also delete my code: my own Raft with all its versions, my changes to Raft, and other text that I have typed',
    saveFirst:
      'Only a saved file can bring it back. A lesson or editor that is open in another tab stores your next step there again.',
    confirm: 'Delete my progress',
    cancel: 'Cancel',
    done: 'Your progress was deleted.',
    doneWithCode: 'Your progress and your code were deleted.',
  },
  loaded: (name: string) => `Loaded ${name}.`,
  nothingNew: 'Nothing was added.',
  added: {
    lessons: (count: number) => `Lessons with new progress: ${count}.`,
    answers: (count: number) => `New answers: ${count}.`,
    visits: (count: number) => `Items read or opened: ${count}.`,
    stages: (count: number) => `Passed stages: ${count}.`,
    code: (count: number) => `Programs for the editor: ${count}.`,
    versions: (count: number) => `Versions of your code: ${count}.`,
    drafts: (count: number) => `Your own changes to Raft: ${count}.`,
    texts: (count: number) => `Other typed texts: ${count}.`,
    lines: (count: number) => `Marks of rules: ${count}.`,
    rounds: (count: number) => `Tests: ${count}.`,
  },
  otherText:
    'The file has another text for the solver, the gallery or a search. Yours stays, and the file’s was not loaded.',
  otherCode:
    'The file has different code. Yours stays in the editor, and the file’s is under “Versions” in the editor’s menu.',
  skipped: (names: string) => `Not loaded, because these lessons have changed: ${names}.`,
  refused: (name: string, why: string) => `${name} was not loaded: ${why}. Your progress is unchanged.`,
  errors: {
    missing: 'missing',
    unreadable: 'the browser cannot read it',
    empty: 'it is empty; expected a saved progress file',
    foreign: (found: string) => `it contains ${found}; expected a saved progress file`,
    incomplete: 'it is damaged or cut off; expected the whole file, as it was saved',
    newer: (found: number, known: number) =>
      `it has version ${found}; expected version ${known}. Load it in a newer version of this site`,
    damaged: (field: string, found: string, expected: string) => `${field} is ${found}; expected ${expected}`,
    changed: (found: string, expected: string) =>
      `it was changed after it was saved. Its checksum is ${found}; expected ${expected}`,
    unknownRecord: (key: string) => `it has the record ${key}; expected only progress and code`,
    badRecord: (key: string, found: string, fields: string) =>
      `the record ${key} is ${found}; expected valid values for ${fields}`,
    tooDeep: (most: number) => `its data is nested too deeply; expected at most ${most} levels`,
  },
  notStored: {
    full: 'this browser’s storage has no room for it',
    forbidden: 'this browser does not let the page store data',
    newer: 'this browser has progress from a newer version of the page. Reload the page',
  },
});

/** Saved code, files and links of "Build your own Raft". */

import { translatable } from '../../../../i18n/feature-texts';

export const SAVING = translatable({
  results: {
    saved: 'Saved in this browser',
    full: 'Not saved: the browser’s storage is full. Download your code, or delete old versions.',
    forbidden: 'Not saved: this page may not use the browser’s storage. Download your code before you leave.',
    newer: 'Not saved: the stored code belongs to a newer version of this page. Download your code, then reload.',
    other_tab: 'Another tab had changed the code. Your text here is saved, and that tab’s text is kept as a version.',
    damaged: 'The stored code was damaged. Your text here is saved, and the damaged text is kept as a version.',
  },
  changedElsewhere: 'Another tab has changed the code. If you type here, its text is kept as a version.',
  versions: {
    passed: (stage: number) => `Passed stage ${stage}`,
    work: (stage: number) => `Unfinished work in stage ${stage}`,
    replaced: (stage: number) => `Replaced in stage ${stage}`,
    other_tab: (stage: number) => `From another tab, in stage ${stage}`,
    file: (stage: number) => `From a progress file, in stage ${stage}`,
    link: (stage: number) => `Edited code from a link, in stage ${stage}`,
    damaged: (stage: number) => `Damaged data, found in stage ${stage}`,
  },
  notOpened: (name: string, why: string) => `${name} cannot be opened: ${why}.`,
  codeTooLong: (found: number, most: number) => `the code has ${found} characters; expected at most ${most}`,
  file: {
    ending: 'its name has another ending; expected .js or .py',
    empty: 'it is empty; expected the class Raft',
  },
  link: {
    unpacked: (most: number) => `its data has more than ${most} bytes when unpacked; expected at most that`,
    newer: (found: number, known: number) => `it has version ${found}; this page reads version ${known}`,
    wrong: (field: string, found: string, expected: string) => `${field} is ${found}; expected ${expected}`,
    missing: 'missing',
    whole: (least: number, most: number) => `a whole number from ${least} to ${most}`,
    language: '"javascript" or "python"',
    text: 'a text',
    name: 'the name of a test',
    object: 'an object',
    list: 'a list of objects',
  },
});

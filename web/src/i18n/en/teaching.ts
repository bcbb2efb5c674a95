/** Opening, saving and printing lessons. */

import { spoken } from '../registry';

export const TEACHING = spoken('teaching', {
  unknown: (attribute: string, found: string, names: string) => `${attribute} is ${found}; expected one of ${names}`,
  errors: {
    head: 'The lesson cannot be opened',
    unchanged: 'The page continues with its current run.',
    conflict: (one: string, other: string) => `both ${one} and ${other} are given; expected one of them`,
    inFile: (file: string, why: string) => `${file}: ${why}`,
    atLine: (file: string, line: number, found: string, expected: string) =>
      `${file}, line ${line}: found ${found}; expected ${expected}`,
    lessons: (count: number) => `found ${count} lessons; expected one, with its scenes and translations`,
    together: (why: string, files: string) => `${why}. Select or drop the lesson together with ${files}`,
    tooLarge: (most: number) => `the file is too large; expected at most ${most} KiB`,
    missing: 'the host has no such file; expected the URL of a lesson',
    unreachable: 'the request failed; expected a file on the same web server as the page',
    unreadable: 'reading stopped before the end of the file; try again',
  },
  share: {
    draft: 'Save as a lesson',
    draftAbout: 'Each bookmark of this run becomes a step. You write the sentences.',
    needsBookmarks: 'Press B before each action to set a bookmark. Each bookmark becomes a step.',
    drafted: (file: string) => `${file} is saved. Write its sentences, then drop it on this page.`,
    handout: 'Save this lesson as one file',
    handoutAbout: 'A page to hand out. It opens from disk and contains none of your answers.',
    htmlAbout: 'Puts this lesson into your own page.',
    htmlCopied: 'The HTML of this lesson is copied.',
    printAbout: 'A worksheet with a picture of each step, and the answers on the last page.',
  },
  sheet: {
    name: 'Name:',
    why: 'Why?',
    outcome: 'What happens, and why?',
    laboratory: 'This step needs the timeout laboratory on the page.',
    answers: (title: string) => `Answers: ${title}`,
  },
});

/** raft-manual.js, which every page of the manual loads. */

import { keepDocument } from '../storage/offline/keep-document';

/** mdBook opens another chapter when one of these reaches the document. */
const CHAPTER_KEYS = ['ArrowLeft', 'ArrowRight'];

// A figure passes on the keys that go past its ends, because a slide deck needs them.
for (const figure of document.querySelectorAll<HTMLElement>('raft-figure'))
  figure.addEventListener('keydown', (event) => {
    if (CHAPTER_KEYS.includes(event.key)) event.stopPropagation();
  });

keepDocument();

/** bundling/lessons.mjs makes this false in raft-playground.html and raft-playground.widget.js. */
export const HAS_LESSONS: boolean = true;

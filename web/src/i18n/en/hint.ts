/** The texts of the hint at a first visit. */

import { spoken } from '../registry';

export const HINT = spoken('hint', {
  head: 'First steps',
  at: (step: number, all: number) => `${step} of ${all}`,
  next: 'Next',
  done: 'Done',
  skip: 'Skip',
  steps: [
    'Press Play. The five servers elect a leader. The moving shapes are their messages.',
    'Now break it. Click the leader (with the crown) and press Crash, or drag between servers to draw a wall. Right-click or long-press for more.',
    'Click “why?” next to an event to see its cause. Drag the timeline to go back. Press ? for the keys.',
  ],
});

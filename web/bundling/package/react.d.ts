// Declares <raft-playground> for React's JSX. Without React's types, the marked lines do not resolve and have no effect.
/* eslint-disable @typescript-eslint/ban-ts-comment -- whether these lines are errors depends on the user's project */

// @ts-ignore
import type { DetailedHTMLProps, HTMLAttributes } from 'react';
import type { RaftPlayground, RaftPlaygroundEventMap as Events, Reflected } from './raft-playground.js';

/** Only attribute names: server rendering writes each name into the HTML unchanged. */
interface PlaygroundAttributes extends Omit<Reflected, 'startAt' | 'pauseOn' | 'fullPage' | 'lessonSrc'> {
  scenario: string;
  'lesson-src': string;
  servers: number | `${number}`;
  seed: number | `${number}`;
  speed: number;
  'start-at': number | `${number}`;
  'pause-on': string;
  'full-page': string;
  'first-screen': boolean;
  story: boolean;
  'pre-vote': boolean;
  'check-quorum': boolean;
  'lease-reads': boolean;
  'snapshot-every': number | `${number}`;
  keys: 'page';
  fragment: 'page';
}

/** React 19 listens for the event `name` if a property is called `onname`. */
type Listeners = {
  [Name in keyof Events as Events[Name] extends CustomEvent ? `on${Name}` : never]: (event: Events[Name]) => void;
};

type Optional<T> = { [Name in keyof T]?: T[Name] | undefined };

// @ts-ignore
declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      'raft-playground': DetailedHTMLProps<HTMLAttributes<RaftPlayground>, RaftPlayground> &
        Optional<PlaygroundAttributes & Listeners>;
    }
  }
}

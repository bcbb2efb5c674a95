/** A question's place in a round of "Ten questions". The round passes it to the feature that asks the question. */

import type { Reply } from '../storage/progress/rounds';

export type { Reply };

export interface Turn {
  readonly address: string;
  /** It counts from 0. */
  readonly step: number;
  readonly count: number;
  /** The address of the previous question. */
  readonly back: string | undefined;
  /** The address of the next question, or of the summary. */
  readonly next: string;
  /** In the page's language: the round's name, "3 of 10", and the label of the way to `next`. */
  texts(): { readonly name: string; readonly position: string; readonly next: string };
  /** The reply that the user has given in this round. */
  reply(): Reply | undefined;
  record(reply: Reply): void;
}

/** What a question or its story inherits from the place that opens it. */
export interface Asking {
  readonly turn?: Turn | undefined;
  /** The guess that a story repeats. */
  readonly guess?: string | undefined;
}

/** For the browser's tab. */
export const titleInTurn = (title: string, turn: Turn | undefined): string =>
  turn ? `${title} · ${turn.texts().position}` : title;

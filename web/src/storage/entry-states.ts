/**
 * What was on the screen when a history entry was left. It is in the tab's session storage, because a page hears of
 * Back only when it can no longer write to the entry itself.
 */

import type { Storing } from './recent-runs';

const KEY = 'raft-playground.history';
/** As many as a browser keeps. */
const ENTRIES_MAX = 50;

export interface EntryState {
  readonly id: string;
  readonly scrollTop: number;
  /** The result of `Place.keep`. */
  readonly kept: string;
}

function isState(value: unknown): value is EntryState {
  const { id, scrollTop, kept } = (value ?? {}) as Partial<EntryState>;
  return typeof id === 'string' && typeof scrollTop === 'number' && typeof kept === 'string';
}

export class EntryStates {
  /** The latest comes first. */
  private states: EntryState[] = [];

  constructor(private readonly storing: Storing) {
    try {
      this.states = (JSON.parse(storing().getItem(KEY) ?? '[]') as unknown[]).filter(isState);
    } catch {
      // The storage is refused or damaged.
    }
  }

  get(id: string): EntryState | undefined {
    return this.states.find((state) => state.id === id);
  }

  /** Returns whether a reload will find the state. */
  put(state: EntryState): boolean {
    this.states = [state, ...this.states.filter(({ id }) => id !== state.id)].slice(0, ENTRIES_MAX);
    for (const states of [this.states, [state]]) {
      try {
        this.storing().setItem(KEY, JSON.stringify(states));
        return true;
      } catch {
        // A full storage may have room for the latest state, which a reload needs. Back finds the others in memory.
      }
    }
    return false;
  }
}

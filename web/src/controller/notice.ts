/** The one line in which the page says what was done, or why not. */

import { cancel, deadlinesApply, every, type Timer } from '../engine/scheduler';

const NOTICE_MS = 7_000;

export class Notice {
  text = '';
  isNews = false;
  private expiry: Timer | undefined;
  /** Counts the notices, shown or reserved, and the actions that cleared one. */
  private requests = 0;

  constructor(private readonly changed: () => void) {}

  show(text: string, isNews = false): void {
    this.requests += 1;
    this.set(text, isNews);
  }

  /** For a notice whose text comes later. The result tells whether it is still the latest. */
  reserve(): () => boolean {
    const request = (this.requests += 1);
    return () => request === this.requests;
  }

  cancelExpiry(): void {
    cancel(this.expiry);
  }

  private set(text: string, isNews: boolean): void {
    this.cancelExpiry();
    // While a test lifts the deadlines, the expiry is tried again.
    if (text) this.expiry = every(() => deadlinesApply() && this.set('', false), NOTICE_MS);
    this.text = text;
    this.isNews = isNews;
    this.changed();
  }
}

/**
 * A request that the engine or the page has rejected on purpose. Its message is written for the user.
 *
 * The element promises a plain `TypeError`, `RangeError` or `Error`, so refusals cannot share a prototype. An error belongs to
 * this class if it has the property `refusal`, which raft-wasm sets too.
 */
export abstract class Refusal extends Error {
  /** `{ kind, ...values }` for an input that the engine refuses (see i18n/engine-values.ts); otherwise it may be empty. */
  declare readonly refusal: Readonly<Record<string, unknown>>;

  static override [Symbol.hasInstance](error: unknown): boolean {
    return error instanceof Error && 'refusal' in error;
  }
}

/** Creates a refusal that is also an instance of `type`. */
export const refuse = (type: new (message: string) => Error, message: string): Refusal =>
  Object.defineProperty(new type(message), 'refusal', { value: {} }) as Refusal;

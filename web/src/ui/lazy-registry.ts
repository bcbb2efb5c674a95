import { isExpected } from './errors';
import { Lazy } from './lazy';

/** The parts that come late, and what of them could not be had. */
export class LazyRegistry {
  /** What could not be had, and is not tried again before somebody asks for it. */
  private readonly notThere = new Set<object>();

  constructor(
    private readonly changed: () => void,
    private readonly missing: (error: unknown) => void,
    private readonly reportBug: (error: unknown) => void,
  ) {}

  /** A part whose failure is shown. */
  late<T>(load: () => Promise<T>): Lazy<T> {
    const part: Lazy<T> = new Lazy(load, this.changed, (why) => {
      this.notThere.add(part);
      this.missing(why);
    });
    return part;
  }

  /** A part that nobody has asked for: where it cannot be had, nothing is said. */
  quiet<T>(load: () => Promise<T>, changed = this.changed): Lazy<T> {
    return new Lazy(load, changed, this.reportIfBug);
  }

  /** Reports an error unless it only means that a part could not be fetched. */
  readonly reportIfBug = (error: unknown): void => {
    if (!isExpected(error)) this.reportBug(error);
  };

  /** A part that is shown without being asked for. */
  unasked<T>(part: Lazy<T>): T | undefined {
    return this.notThere.has(part) ? undefined : part.get();
  }
}

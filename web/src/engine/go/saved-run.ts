/** A run of the user's code as a file or link, and the validation of its inputs. The code itself is not included. */

import { ENGINE } from '../../i18n/en/engine';
import { LIMITS, STAGE_EXTENT } from '../frame-layout';
import { refuse } from '../refusal';
import { MILLION } from './network';
import { RUN_LIMITS, type Schedule, SERVERS } from './protocol';

export interface SavedRun extends Schedule {
  readonly raft_go_run: 1;
  /** The hash of the sources and the toolchain. */
  readonly code: string;
  readonly time_us: number;
}

type Check = (value: unknown, field: string) => void;
type Fields = Readonly<Record<string, Check>>;

const rule =
  (expected: string, holds: (value: unknown) => boolean): Check =>
  (value, field) => {
    if (!holds(value))
      throw refuse(
        RangeError,
        ENGINE.errors.invalid({ field, found: (JSON.stringify(value) ?? 'missing').slice(0, 40), expected }),
      );
  };
const integer = (min: number, max: number): Check =>
  rule(
    `an integer from ${min} to ${max}`,
    (value) => Number.isInteger(value) && Number(value) >= min && Number(value) <= max,
  );
const oneOf = (...values: unknown[]): Check => rule(values.join(' | '), (value) => values.includes(value));
const optional =
  (check: Check): Check =>
  (value, field) =>
    value === undefined || check(value, field);
const text = rule(
  `1 to ${LIMITS.valueLength} characters`,
  (value) => typeof value === 'string' && value !== '' && [...value].length <= LIMITS.valueLength,
);

const list =
  (max: number, check: Check): Check =>
  (value, field) => {
    rule(`a list of at most ${max} items`, () => Array.isArray(value) && value.length <= max)(value, field);
    (value as unknown[]).forEach((item, i) => check(item, `${field}[${i}]`));
  };

const object =
  (fields: Fields): Check =>
  (value, field) => {
    rule('an object', () => typeof value === 'object' && value !== null)(value, field);
    const found = value as Record<string, unknown>;
    for (const [name, check] of Object.entries(fields)) check(found[name], `${field}.${name}`);
    for (const name of Object.keys(found)) oneOf(...Object.keys(fields))(name, `a field of ${field}`);
    if ('delay_us_max' in fields)
      integer(Number(found['delay_us_min']), RUN_LIMITS.us)(found['delay_us_max'], `${field}.delay_us_max`);
  };

const [server, us, share, place, id] = [
  integer(1, SERVERS),
  integer(0, RUN_LIMITS.us),
  integer(0, MILLION),
  integer(0, STAGE_EXTENT),
  integer(1, 2 ** 31),
];
const [direction, message, wall] = [{ from: server, to: server }, { message: id }, integer(1, LIMITS.walls)];
const link = {
  delay_us_min: us,
  delay_us_max: us,
  loss_ppm: share,
  duplicate_ppm: share,
  delay_tail_us: us,
  in_order: oneOf(true, false),
};

/** The inputs that a world of Go servers accepts. */
export const INPUT_FIELDS = new Map<unknown, Fields>(
  Object.entries({
    crash: { server },
    restart: { server },
    compact: { server },
    propose: { value: text, server: optional(server) },
    cut: direction,
    uncut: direction,
    partition: { groups: list(SERVERS, list(SERVERS, server)) },
    heal: {},
    set_link: { ...direction, ...link },
    hold: message,
    release: message,
    drop: message,
    duplicate: message,
    deliver: message,
    set_delay: { ...message, us },
    hold_latest: direction,
    release_all: {},
    move: { server, x: place, y: place },
    wall: { wall, ax: place, ay: place, bx: place, by: place },
    set_wall: { wall, stops: optional(oneOf('both', 'leftward', 'rightward')), loss_ppm: optional(share) },
    remove_wall: { wall },
  }),
);

export const checkInput: Check = (value, field) =>
  object({ kind: oneOf(...INPUT_FIELDS.keys()), ...INPUT_FIELDS.get((value as { kind?: unknown } | null)?.kind) })(
    value,
    field,
  );

export function checkSavedRun(value: unknown): SavedRun {
  object({
    raft_go_run: oneOf(1),
    code: text,
    seed: integer(0, 2 ** 32 - 1),
    link: object(link),
    time_us: us,
    inputs: list(RUN_LIMITS.inputs, object({ at_us: us, input: checkInput })),
  })(value, 'run');
  const run = value as SavedRun;
  run.inputs.forEach(({ at_us }, i) =>
    integer(run.inputs[i - 1]?.at_us ?? 0, run.time_us)(at_us, `run.inputs[${i}].at_us`),
  );
  return run;
}

/** Finds the lines of the user's code that were involved in a moment of a run. It never claims that a line is wrong. */

import type { StreamedRun } from '../../programs/hosted/streamed-run';
import type { Cause, Source } from '../../engine/recording/types';
import type { Compiled } from './compiled';
import { functionAt, declarationsOf, lineAt } from './engine/go-text';
import type { Field, Mark } from './engine/marks';
import type { LossySave, ServiceTrouble } from './engine/protocol';

export interface Place {
  readonly file: string;
  readonly line: number;
  readonly function: string;
}

/** The first place is the line itself, and the others are its callers. */
export interface CodeLine {
  readonly role: Mark['role'];
  readonly places: readonly Place[];
}

export interface CodeMoment {
  readonly kind: 'cause' | 'failure';
  readonly server: number;
  readonly us: number;
  readonly lines: readonly CodeLine[];
}

type Role = Mark['role'];
type Code = Pick<Compiled, 'sources' | 'paths' | 'trial'>;

/** The marks that say most about a kind of cause, within its own step. */
const TELLING: Readonly<Partial<Record<Cause['kind'], readonly Role[]>>> = {
  vote_for_older_log: ['vote'],
  old_vote_counted: ['assigned'],
  too_few_votes: ['assigned'],
  higher_term_ignored: ['assigned'],
  older_term_accepted: ['log'],
  older_term_adopted: ['term'],
  truncated_without_conflict: ['log'],
  appended_without_match: ['log'],
  old_acknowledgement_counted: ['commit'],
  too_few_copies: ['commit'],
  old_term_committed: ['commit'],
  commit_beyond_match: ['commit'],
  snapshot_kept_conflict: ['log'],
  snapshot_went_back: ['snapshot'],
  kept_conflict: ['log'],
};
const FIELDS: readonly Role[] = [
  'cleared',
  'vote',
  'log',
  'commit',
  'snapshot',
  'term',
  'assigned',
  'applied',
] satisfies (Field | Role)[];
const SERVICE_FAILURES: readonly string[] = [
  'lost_snapshot',
  'wrong_snapshot',
  'resumed_elsewhere',
] satisfies ServiceTrouble['kind'][];
const CALLERS_MAX = 5;
const VOTES_MAX = 3;

export const withUnixLines = (text: string): string => text.replaceAll('\r\n', '\n');

export const textOfFile = ({ sources, paths }: Code, file: string): string =>
  withUnixLines(sources[paths[file] ?? ''] ?? '');

/** The likely cause and the first failure of a run, each with its lines. */
export function codeMoments(run: StreamedRun, code: Code): CodeMoment[] {
  const [violation] = run.violations();
  const { us = 0, symptom } = run.problem ?? {};
  const cause = violation?.cause;
  const moments: CodeMoment[] = [];
  const add = (kind: CodeMoment['kind'], server: number, at: number, marks: readonly Mark[]): void => {
    const lines = marks.map((mark) => lineOf(mark, code)).filter(({ places }) => places.length > 0);
    if (lines.length > 0) moments.push({ kind, server, us: at, lines });
  };
  if (cause) {
    // If a vote is never restored, the server's first step shows where Make resets it.
    const isReset = 'part' in cause && cause.part === 'vote' && !code.trial.abilities.restoresVote;
    const first = isReset ? (([...run.notes(cause.server)].at(-1)?.note ?? []) as Mark[]) : [];
    add('cause', cause.server, cause.time_us, [
      ...causeMarks(run, cause),
      ...first.filter(({ role }) => role === 'cleared'),
    ]);
  }
  if (violation) {
    const [server, at] = [run.serverAt(violation.source), Math.round(violation.time_ms * 1000)];
    const marks = stepMarks(run, server, at, violation.source);
    // After its first violation, a step may have done more.
    const telling = marks.filter(({ role }) => role === 'applied' && violation.id === 'state_machine_safety');
    if (server !== cause?.server || at !== cause.time_us)
      add('failure', server, at, [...new Set([...telling, ...marks])]);
  } else if (symptom?.kind === 'stall' && symptom.pattern?.kind === 'refusals') {
    const [cause, failure] = sidesOfRefusal(run, symptom.pattern);
    add('cause', cause.server, cause.us ?? us, cause.marks);
    add('failure', failure.server, us, failure.marks);
  } else if (symptom?.kind === 'error') {
    const {
      kind,
      places = [],
      save,
    } = (symptom.detail ?? {}) as { kind?: string; places?: string[]; save?: LossySave };
    if (save) add('cause', save.server, save.us, [{ role: 'erased', places: save.places }]);
    const stacks = kind === 'panic' ? [places] : places.map((place) => [place]);
    const marks = stacks.map((stack): Mark => ({ role: 'stopped', places: stack }));
    // The step that reveals a lost snapshot has no part in the loss.
    if (!save)
      add(
        'failure',
        symptom.server,
        us,
        places.length > 0 ? marks : errorMarks(stepMarks(run, symptom.server, us), kind),
      );
  }
  return moments;
}

/** Terms, votes and roles have no part in a wrong state of the service, although a restart sets them all. */
function errorMarks(step: Mark[], kind = ''): Mark[] {
  if (!SERVICE_FAILURES.includes(kind)) return step;
  return [...withRole(step, 'snapshot'), ...withRole(step, 'log', 'applied'), ...origins(step)];
}

interface Side {
  readonly server: number;
  readonly marks: readonly Mark[];
  /** Set for a step before the stall. */
  readonly us?: number;
}

/**
 * Both sides of a refusal that repeats. Without a wrong step, the follower comes first if it has the refused entry,
 * and otherwise the leader, which asks again.
 */
function sidesOfRefusal(run: StreamedRun, { server, index }: { server: number; index: number }): [Side, Side] {
  const { servers } = run.state();
  const [follower, leader] = [servers[server - 1], servers.find(({ up, role }) => up && role === 'leader')];
  const [own, expected] = [follower, leader].map((one) => one?.log.find((entry) => entry.index === index)?.term);
  const hasEntry = index <= (follower?.commit_index ?? 0) || (own !== undefined && own === (expected ?? own));
  const refusing = { server, marks: latest(run, server, ['handler']) };
  const asking = { server: leader?.id ?? 0, marks: leader ? latest(run, leader.id, ['replied']) : [] };
  const cause = run.causeOfRefusals(server);
  if (cause) return [{ server: cause.server, us: cause.time_us, marks: causeMarks(run, cause) }, asking];
  return hasEntry || asking.marks.length === 0 ? [refusing, asking] : [asking, refusing];
}

const withRole = (marks: readonly Mark[], ...roles: readonly Role[]): Mark[] =>
  marks.filter(({ role }) => roles.includes(role));
const origins = (marks: readonly Mark[]): Mark[] => withRole(marks, 'handler', 'replied');

/** The lines of the step that the engine has chosen. Only a cause that is about an earlier write leads further back. */
function causeMarks(run: StreamedRun, cause: Cause): Mark[] {
  const { server, time_us, source } = cause;
  const step = stepMarks(run, server, time_us, source);
  // Newest first, from the cause's own.
  const steps = [...run.notes(server, source)].map(({ note }) => note as Mark[]);
  const [own = [], ...earlier] = steps;
  switch (cause.kind) {
    case 'false_acknowledgement':
      return withRole(own, 'unstored');
    case 'vote_changed':
      return changedVoteMarks(steps, step);
    case 'not_saved': {
      // The save is missing in the step that made the change, which may be long before the message that relies on it.
      const changing = steps.find((marks) => withRole(marks, cause.part).length > 0);
      return [...latest(run, server, [cause.part, 'saved'], source), ...origins(changing ?? step)];
    }
    case 'restored_differently':
    case 'disk_lost': {
      const part = 'part' in cause ? cause.part : 'term';
      const saveBeforeCrash = withRole(earlier.flat(), 'saved').slice(0, 1);
      return [...own.filter((mark) => mark.role === 'restored' && mark.part === part), ...saveBeforeCrash];
    }
    default: {
      const telling = [...withRole(step, ...(TELLING[cause.kind] ?? [])), ...origins(step)];
      return telling.length > 0 ? telling : step;
    }
  }
}

/** The vote may have been cleared long before the second one was given, but within the same term. */
function changedVoteMarks(steps: readonly Mark[][], step: readonly Mark[]): Mark[] {
  const votes: Mark[] = [];
  for (const marks of steps) {
    const [cleared, beginsTerm] = [withRole(marks, 'cleared'), withRole(marks, 'term').length > 0];
    if (cleared.length > 0 && !beginsTerm) return [...cleared, ...origins(marks)];
    votes.push(...withRole(marks, 'vote'));
    if (beginsTerm) break;
  }
  const different = new Map(votes.map((mark) => [JSON.stringify(mark), mark]));
  return [...[...different.values()].slice(0, VOTES_MAX), ...origins(step)];
}

/** What a server changed in a step, and the function in which it did so. */
function stepMarks(run: StreamedRun, server: number, us: number, source?: Source | null): Mark[] {
  const [line] = run.notes(server, source);
  const marks = line?.us === us ? (line.note as Mark[]) : [];
  const origin =
    marks.find(({ role }) => role === 'handler' || role === 'replied') ?? marks.find(({ role }) => role === 'sent');
  return [...FIELDS.flatMap((role) => marks.filter((mark) => mark.role === role)), ...(origin ? [origin] : [])];
}

function latest(run: StreamedRun, server: number, roles: readonly Role[], source?: Source | null): Mark[] {
  const marks = [...run.notes(server, source)].flatMap(({ note }) => note as Mark[]);
  return roles.flatMap((role) => marks.find((mark) => mark.role === role) ?? []);
}

function lineOf(mark: Mark, code: Code): CodeLine {
  if ('name' in mark) {
    const places = Object.keys(code.paths).flatMap((file) => {
      const text = textOfFile(code, file);
      const method = declarationsOf(text).find(
        ({ names, receiver }) => receiver?.[1] === 'Raft' && names[0] === mark.name,
      );
      return method ? [{ file, line: lineAt(text, method.start), function: mark.name }] : [];
    });
    return { role: mark.role, places };
  }
  const places = mark.places.map((place) => {
    const [file, line] = [place.slice(0, place.lastIndexOf(':')), Number(place.slice(place.lastIndexOf(':') + 1))];
    const { name = '', isAccessor = false } = functionAt(textOfFile(code, file), line) ?? {};
    return { place: { file, line, function: name }, isAccessor };
  });
  // A setter only does what its caller has decided. A panic or a deadlock is at its own line.
  const first =
    mark.role === 'stopped'
      ? 0
      : Math.max(
          0,
          places.findIndex(({ isAccessor }) => !isAccessor),
        );
  return { role: mark.role, places: places.slice(first, first + CALLERS_MAX).map(({ place }) => place) };
}

/** Finds the lines of the user's code that were involved in a moment of a run. It never claims that a line is wrong. */

import type { StreamedRun } from '../../programs/hosted/streamed-run';
import type { Cause, RecordedViolation, Source } from '../../engine/recording/types';
import type { Compiled } from './compiled';
import { assignsParameter, functionAt, declarationsOf, lineAt } from './engine/go-text';
import { exitsUnderLock, isUnderLock } from './engine/held-locks';
import { type Field, type Mark, waitMarks } from './engine/marks';
import { type Problem, problemOf, type ServiceTrouble } from './engine/protocol';
import type { Wait } from './engine/waits';

export interface Place {
  readonly file: string;
  readonly line: number;
  readonly function: string;
}

/** The first place is the line itself, and the others are its callers. */
export interface CodeLine {
  readonly role: Mark['role'];
  readonly places: readonly Place[];
  /** Whether further callers are left out. */
  readonly isCut?: boolean;
  /** Set for the role `waiting`. */
  readonly wait?: Wait;
}

export interface CodeMoment {
  readonly kind: 'cause' | 'failure';
  readonly server: number;
  readonly us: number;
  readonly lines: readonly CodeLine[];
}

type Role = Mark['role'];
type Code = Pick<Compiled, 'sources' | 'paths'>;

/** The marks that say most about a kind of cause, within its own step. */
const TELLING: Readonly<Partial<Record<Cause['kind'], readonly Role[]>>> = {
  vote_for_older_log: ['vote'],
  old_vote_counted: ['assigned'],
  too_few_votes: ['assigned'],
  leadership_kept: ['term'],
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

type MarkedMoment = Omit<CodeMoment, 'lines'> & { readonly marks: readonly Mark[] };

/** The likely cause and the failure of a run, each with its lines. Of several violations, the first is the default. */
export function codeMoments(run: StreamedRun, code: Code, violation = run.violations()[0]): CodeMoment[] {
  const problem = run.problem && problemOf(run.problem);
  const moments = violation ? violationMoments(run, violation) : problem ? problemMoments(run, problem) : [];
  return moments.flatMap(({ marks, ...moment }) => {
    const lines = marks.map((mark) => lineOf(mark, code)).filter(({ places }) => places.length > 0);
    return lines.length > 0 ? [{ ...moment, lines: holderFirst(lines, code) }] : [];
  });
}

function violationMoments(run: StreamedRun, violation: RecordedViolation): MarkedMoment[] {
  const { cause, source, time_ms } = violation;
  const [server, us] = [run.serverAt(source), Math.round(time_ms * 1000)];
  const step = stepMarks(run, server, us, source);
  // After its first violation, a step may have done more.
  const failure = {
    kind: 'failure',
    server,
    us,
    marks: roleFirst(step, failingRole(violation)),
  } as const;
  if (!cause) return [failure];
  const wrongStep = clearedVote(run, cause) ?? { us: cause.time_us, marks: causeMarks(run, cause) };
  const first = { kind: 'cause', server: cause.server, ...wrongStep } as const;
  return server === first.server && us === first.us ? [first] : [first, failure];
}

function failingRole({ id, indexes }: RecordedViolation): Role | undefined {
  if (id === 'terms_never_fall') return indexes.length > 0 ? 'log' : 'term';
  return id === 'state_machine_safety' ? 'applied' : undefined;
}

function problemMoments(run: StreamedRun, problem: Problem): MarkedMoment[] {
  const { server, us } = problem;
  const failure = (marks: readonly Mark[]): MarkedMoment[] => [{ kind: 'failure', server, us, marks }];
  if (problem.kind === 'stall') {
    const { cause, pattern } = problem;
    if (cause) return [{ kind: 'cause', server: cause.server, us: Math.min(us, cause.us), marks: cause.marks }];
    const sides = pattern?.kind === 'refusals' ? sidesOfRefusal(run, pattern) : [];
    return sides.map((side, i) => ({ kind: i === 0 ? 'cause' : 'failure', us, ...side }));
  }
  if (problem.kind === 'stuck')
    return [{ kind: 'cause', server, us: problem.sinceUs, marks: waitMarks(problem.waits) }];
  if (problem.kind === 'vote_reset') {
    // The trial run cannot tell a vote that is not saved from one that is not restored.
    const restored = { role: 'restored', part: 'vote', places: problem.places } as const;
    return [{ kind: 'cause', server, us, marks: [restored, ...latest(run, server, ['saved'])] }];
  }
  if (problem.kind === 'panic' && problem.places.length > 0)
    return failure([{ role: 'stopped', places: problem.places }]);
  const save = 'save' in problem && problem.save;
  // The step that reveals a lost snapshot has no part in the loss.
  if (save)
    return [{ kind: 'cause', server: save.server, us: save.us, marks: [{ role: 'erased', places: save.places }] }];
  return failure(errorMarks(stepMarks(run, server, us), problem.kind));
}

/** Most goroutines of a deadlock only wait for the lock. The fault is with the one that has it, or that has left without releasing it. */
function holderFirst(lines: readonly CodeLine[], code: Code): readonly CodeLine[] {
  if (!lines.some(({ wait }) => wait?.reason === 'lock')) return lines;
  // Only one goroutine can have the lock, and Wait of a condition releases it.
  const mayHold = lines.filter(({ wait }) => wait?.isAlone && wait.reason !== 'condition');
  for (const holder of mayHold) {
    const place = holder.places.find(({ file, line }) => isUnderLock(textOfFile(code, file), line));
    if (place) return [{ role: 'underLock', places: [place] }, ...new Set([holder, ...lines])];
  }
  const exits = Object.keys(code.paths).flatMap((file) =>
    exitsUnderLock(textOfFile(code, file)).map((line) => `${file}:${line}`),
  );
  return [...exits.map((place) => lineOf({ role: 'keptLock', places: [place] }, code)), ...lines];
}

/** Terms, votes and roles have no part in a wrong state of the service, although the same step may set them all. */
function errorMarks(step: Mark[], kind: string): Mark[] {
  if (kind === 'skipped' || kind === 'diverged') return [...withRole(step, 'applied'), ...origins(step)];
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
  const refusing = { server, marks: appendHandler(run, server) };
  const asking = { server: leader?.id ?? 0, marks: leader ? latestReply(run, leader.id, server) : [] };
  const cause = run.causeOfRefusals(server);
  if (cause) return [{ server: cause.server, us: cause.time_us, marks: causeMarks(run, cause) }, asking];
  return hasEntry || asking.marks.length === 0 ? [refusing, asking] : [asking, refusing];
}

const withRole = (marks: readonly Mark[], ...roles: readonly Role[]): Mark[] =>
  marks.filter(({ role }) => roles.includes(role));
const roleFirst = (marks: readonly Mark[], role: Role | undefined): Mark[] => [
  ...new Set([...marks.filter((mark) => mark.role === role), ...marks]),
];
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

const beginsTerm = (marks: readonly Mark[]): boolean => withRole(marks, 'term').length > 0;

/** The step that cleared a changed vote. It may be long before the second vote, but is within the same term. */
function clearedVote(run: StreamedRun, cause: Cause): Pick<MarkedMoment, 'us' | 'marks'> | undefined {
  if (cause.kind !== 'vote_changed') return undefined;
  for (const { us, note } of run.notes(cause.server, cause.source)) {
    const marks = note as Mark[];
    if (beginsTerm(marks)) break;
    const cleared = withRole(marks, 'cleared');
    if (cleared.length > 0) return { us, marks: [...cleared, ...origins(marks)] };
  }
  return undefined;
}

/** The different lines that have set the vote in this term. */
function changedVoteMarks(steps: readonly Mark[][], step: readonly Mark[]): Mark[] {
  const votes: Mark[] = [];
  for (const marks of steps) {
    votes.push(...withRole(marks, 'vote'));
    if (beginsTerm(marks)) break;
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

/** Newest first. */
const allMarks = (run: StreamedRun, server: number, source?: Source | null): Mark[] =>
  [...run.notes(server, source)].flatMap(({ note }) => note as Mark[]);

function latest(run: StreamedRun, server: number, roles: readonly Role[], source?: Source | null): Mark[] {
  const marks = allMarks(run, server, source);
  return roles.flatMap((role) => marks.find((mark) => mark.role === role) ?? []);
}

/** The latest handler of entries. A follower that rejects them may get snapshots too. */
function appendHandler(run: StreamedRun, server: number): Mark[] {
  const handlers = withRole(allMarks(run, server), 'handler');
  const appending = handlers.filter((mark) => 'name' in mark && /append/i.test(mark.name));
  return [...appending, ...handlers].slice(0, 1);
}

/** Where the leader gets the refusal. It may send snapshots in between, whose replies refuse no entries. */
function latestReply(run: StreamedRun, server: number, sender: number): Mark[] {
  const isRefusal = (mark: Mark): boolean => mark.role === 'replied' && mark.sender === sender && !mark.toSnapshot;
  return allMarks(run, server).filter(isRefusal).slice(0, 1);
}

function lineOf(mark: Mark, code: Code): CodeLine {
  if ('name' in mark) {
    const methods = Object.keys(code.paths).flatMap((file) => {
      const text = textOfFile(code, file);
      const named = declarationsOf(text).filter(({ names, receiver }) => receiver && names[0] === mark.name);
      return named.map(({ receiver, start }) => ({
        type: receiver?.[1],
        place: { file, line: lineAt(text, start), function: mark.name },
      }));
    });
    const method = methods.find(({ type = '' }) => /^Raft(Peer)?$/.test(type)) ?? methods[0];
    const places = method ? [method.place] : [];
    return { role: mark.role, places };
  }
  const places = mark.places.map((place) => {
    const [file, line] = [place.slice(0, place.lastIndexOf(':')), Number(place.slice(place.lastIndexOf(':') + 1))];
    const { name = '', isAccessor = false } = functionAt(textOfFile(code, file), line) ?? {};
    const passesOn = ['cleared', 'restored'].includes(mark.role) && assignsParameter(textOfFile(code, file), line);
    return { place: { file, line, function: name }, isAccessor: isAccessor || passesOn };
  });
  // A setter only does what its caller has decided. A panic or a deadlock is at its own line.
  const first =
    mark.role === 'stopped' || mark.role === 'waiting'
      ? 0
      : Math.max(
          0,
          places.findIndex(({ isAccessor }) => !isAccessor),
        );
  return {
    role: mark.role,
    places: places.slice(first, first + CALLERS_MAX).map(({ place }) => place),
    ...(places.length > first + CALLERS_MAX && { isCut: true }),
    ...(mark.role === 'waiting' && { wait: mark }),
  };
}

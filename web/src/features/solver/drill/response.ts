/** The learner's response to a round: its edits, its short code, and its comparison with the right one. */

import type { DrillPart, DrillResponse, DrillRound, Rule, ServerAction, ServerRole } from '../../../engine-data';

export type Request = Extract<ServerAction, { kind: 'append_entries' | 'request_vote' }>;

/** A response that may still lack its reply. Term 0 in its log is an empty place. */
export type Draft = Omit<DrillResponse, 'ok'> & { readonly ok: boolean | undefined };

const PARTS: readonly DrillPart[] = ['ok', 'term', 'role', 'log', 'commit'];
const ROLES: readonly ServerRole[] = ['follower', 'candidate', 'leader'];
const REPLIES = [false, true, undefined];

export const requestOf = ({ played }: DrillRound): Request => played.step.action as Request;

/** A draft starts from the present state, so it tells nothing about the answer. */
export function unchanged({ played }: DrillRound): Draft {
  const { term, role, log, commit } = played.before;
  return { ok: undefined, term, role, log, commit };
}

/** Sets one place of a log. Deleting the entries after it is up to the learner. */
export function withEntry(log: readonly number[], index: number, term: number): number[] {
  const places = Array.from({ length: Math.max(log.length, index) }, (_, at) => log[at] ?? 0);
  places[index - 1] = term;
  return places.slice(0, places.findLastIndex(Boolean) + 1);
}

/** One digit for each value. */
export const writeDraft = ({ ok, role, term, commit, log }: Draft): string =>
  [REPLIES.indexOf(ok), ROLES.indexOf(role), term, commit, ...log].join('');

export function readDraft(code: string): Draft | undefined {
  if (!/^[0-2]{2}\d[0-6]\d{0,6}$/.test(code)) return undefined;
  const [reply = 0, role = 0, term = 0, commit = 0, ...log] = Array.from(code, Number);
  return { ok: REPLIES[reply], role: ROLES[role] ?? 'follower', term, commit, log };
}

const agree = (a: Draft, b: Draft, part: DrillPart): boolean => String(a[part]) === String(b[part]);

export const differingParts = ({ right }: Pick<DrillRound, 'right'>, given: Draft): DrillPart[] =>
  PARTS.filter((part) => !agree(right, given, part));

/** The parts that count as mistakes. After a wrong reply, the log and the commit index are only its consequences. */
export function wrongParts(round: Pick<DrillRound, 'right'>, given: Draft): DrillPart[] {
  const wrong = differingParts(round, given);
  return wrong.includes('ok') ? wrong.filter((part) => part !== 'log' && part !== 'commit') : wrong;
}

/** The rule without which raft-core makes the same mistake. */
export function brokenRule(round: Pick<DrillRound, 'right' | 'mistakes'>, given: Draft): Rule | undefined {
  const wrong = wrongParts(round, given);
  return round.mistakes.find(({ part, response }) => wrong.includes(part) && agree(response, given, part))?.rule;
}

/** How the page writes what it shows: times and speeds as figures, servers and entries as its language has them. */

import type { EntryState, Role } from '../raft-playground';
import { WORDS } from './en/common';

export { WORDS };

/** The servers as one would say them: "S1, S2 and S4". */
export const serverNames = (ids: Iterable<number>): string => WORDS.list([...ids].sort((a, b) => a - b).map((id) => `S${id}`));

/** What an entry says: a command, who counts from here on, or nothing. */
export function entryText({ term, command, configuration }: EntryState, givenTerms?: ReadonlySet<number>): string {
  if (!configuration) return command ?? (givenTerms?.has(term) ? WORDS.entry.unstated : WORDS.entry.noOp);
  const { voters, old_voters, learners } = configuration;
  return WORDS.entry.members(serverNames(voters), serverNames(old_voters ?? []), serverNames(learners));
}

/** Who is in the cluster, by kind. */
export function membersText(servers: readonly { id: number; membership: keyof typeof WORDS.marks }[]): string {
  const named = (kind: keyof typeof WORDS.marks): string => serverNames(servers.filter(({ membership }) => membership === kind).map(({ id }) => id));
  return WORDS.members(named('voter'), named('old_voter'), named('learner'));
}

interface Votes {
  readonly votesCounted: number;
  readonly votesNeeded: number;
  readonly oldCounted: number;
  readonly oldNeeded: number;
}

/** "2 votes, needs 3": the votes that a candidate has counted, and the number that it needs. */
export const votesText = (server: Votes): string => WORDS.votes(server.votesCounted, server.votesNeeded, server.oldCounted, server.oldNeeded);

/** A log does not tell a crash from a shutdown. */
export const downText = (endUnknown?: boolean): string => (endUnknown ? WORDS.stopped : WORDS.crashed);

type Labelled = { unknown?: boolean; roleUnknown?: boolean; inferred?: boolean; endUnknown?: boolean; commitUnknown?: boolean; id: number; up: boolean; paused?: boolean; timerHeld?: boolean; countsVotes?: boolean; stored?: { label: string } | undefined; role: Role; term: number; commitIndex: number; membership: keyof typeof WORDS.marks } & Partial<Votes>;

/** What a server is at this moment, for those who do not see the stage. */
export function serverLabel(server: Labelled): string {
  const { id, up, paused, role, term, commitIndex, membership, unknown } = server;
  if (up && server.roleUnknown) return `S${id}${WORDS.sign.comma}${WORDS.unknown}`;
  const besides = membership === 'voter' ? '' : WORDS.memberships[membership];
  const label = WORDS.server.label(id, up ? WORDS.roles[role] : downText(server.endUnknown), paused ? WORDS.paused : '', besides, unknown ? WORDS.unknown : term, server.commitUnknown ? WORDS.unknown : commitIndex);
  return [label, server.inferred && WORDS.inferred, server.stored?.label, server.countsVotes && votesText(server as Votes), server.timerHeld && WORDS.legend.held].filter(Boolean).join(WORDS.sign.comma);
}

/** A tenth of a millisecond. */
export const RESOLUTION_US = 100;

/** "1 238.4 ms": tabular, grouped by thin spaces. `Run.elapsedText` passes a run's resolution. */
export function timeText(us: number, resolutionUs = RESOLUTION_US): string {
  if (resolutionUs < RESOLUTION_US) return `${(us / 1_000).toFixed(3)} ms`;
  const tenths = Math.round(us / 100);
  const whole = String(Math.floor(tenths / 10)).replace(/\B(?=(\d{3})+$)/g, ' ');
  return `${whole}.${tenths % 10} ms`;
}

/** Random settings have more digits than anybody reads: 181.407 becomes "181.4". Up to two decimals stay, as do values below 1. */
export const settingText = (value: number): string => (value >= 1 && /\.\d{3}/.test(String(value)) ? value.toFixed(1) : String(value));

/** "1/50 ×" or "2 ×". */
export function speedText(speed: number): string {
  if (speed >= 0.995) return `${Number(speed.toPrecision(2))} ×`;
  return `1/${Number((1 / speed).toPrecision(2))} ×`;
}

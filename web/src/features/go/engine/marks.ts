/**
 * The lines of the user's code that ran in a step: its handler, and what changed the state, saved or sent.
 *
 * A chain of calls is rebuilt from the marked calls of a receiver's methods, and ends at any other call.
 */

import { namesOf } from './layout';
import { type Build, CALLERS, type GoReport, MESSAGE_KINDS, REPORT, type Site, textOf } from './protocol';
import type { Wait } from './waits';

export type Field = 'term' | 'vote' | 'log' | 'commit' | 'snapshot' | 'applied';

/** `places` are `file:line`, innermost first. They are empty for a change that no marked line explains. */
export type Mark =
  | {
      readonly role: Field | 'cleared' | 'assigned' | 'saved' | 'erased' | 'sent' | 'stopped';
      readonly places: readonly string[];
    }
  | {
      readonly role: 'replied';
      readonly places: readonly string[];
      readonly sender?: number;
      readonly toSnapshot: boolean;
    }
  /** These belong to no step: a line that a stall needs, and those that wait or leave under a lock. */
  | { readonly role: 'unreached' | 'underLock' | 'keptLock'; readonly places: readonly string[] }
  | ({ readonly role: 'waiting' } & Wait)
  /** The line that gave a part of the saved state its value at a start. */
  | { readonly role: 'restored'; readonly part: Field; readonly places: readonly string[] }
  | { readonly role: 'handler'; readonly name: string }
  /** The handler answered with success for entries up to `index`, which the server lacks. */
  | { readonly role: 'unstored'; readonly name: string; readonly index: number };

const USUAL_NAMES: Readonly<Record<Field, RegExp>> = {
  term: /^(cur\w*)?term$/i,
  vote: /^(vote|voted?_?for)$/i,
  log: /^(logs?|entries)$/i,
  commit: /commit/i,
  applied: /^<-$/,
  snapshot: /includ\w*index|snapshot\w*index|^pendingSnapshot$/i,
};

const ROLE_NAME = /^(cur\w*|server|peer|node|my)?_?(state|role|status|identity)$|^is_?leader$/i;

export function assigns({ fields }: Site, field: Field, { layout }: Build): boolean {
  if (typeof layout !== 'object' || field === 'applied') return fields.some((name) => USUAL_NAMES[field].test(name));
  const has = (key = ''): boolean => fields.includes(namesOf(key).at(-1) ?? '');
  const { table } = layout.commands;
  // A struct around the entries may be replaced whole. To assign one of its other fields changes no entry.
  if (field === 'log') return has(table) || namesOf(table).includes(fields.at(-1) ?? '');
  if (field !== 'snapshot') return has(layout[field]?.key);
  return layout.bases.some(({ key, row }) => has(row === undefined ? key : table));
}

/** The place of the first site that fits, and those of the calls that led there. `sites` are newest first. */
function chainTo(fits: (site: Site) => boolean, sites: readonly Site[]): string[] {
  const chain: Site[] = [];
  for (const site of sites) {
    const inner = chain.at(-1);
    if (!inner ? fits(site) : site.calls.includes(inner.method) && !chain.includes(site)) chain.push(site);
    // If the site ran before without a call in between, that call may be of a form that is not marked.
    else if (site === inner && chain.length === 1) break;
  }
  return chain.map(({ place }) => place);
}

/** The marked lines that ran, newest first. */
export const sitesOf = (build: Build, reports: readonly GoReport[]): Site[] =>
  reports
    .filter(({ kind }) => kind === REPORT.sites)
    .flatMap(({ data }) => [...new Uint16Array(data.buffer)].flatMap((site) => build.sites[site] ?? []))
    .reverse();

/** The further marks of a start. An election in that same step has set term and vote last, and is passed over. */
export function startMarks(build: Build, reports: readonly GoReport[], votesForItself: boolean): Mark[] {
  const campaigns = votesForItself && reports.some(({ kind }) => kind === REPORT.send);
  const sites = sitesOf(build, reports);
  return (['term', 'vote', 'log'] as const).map((part) => {
    const fits = (site: Site): boolean => assigns(site, part, build);
    const beforeElection = campaigns && part !== 'log' ? sites.slice(sites.findIndex(fits) + 1) : sites;
    return { role: 'restored', part, places: chainTo(fits, beforeElection) };
  });
}

/** The last assignment of the vote in a step, with its callers. */
export const lastVotePlaces = (build: Build, reports: readonly GoReport[]): string[] =>
  chainTo((site) => assigns(site, 'vote', build), sitesOf(build, reports));

export const waitMarks = (waits: readonly Wait[]): Mark[] => waits.map((wait) => ({ role: 'waiting', ...wait }));

/** Of several names, the first method that ran, or else the last. */
function handlerAmong(list: string, sites: readonly Site[]): string {
  const names = list.split(' ');
  const ran = (name: string): boolean => sites.some(({ method, calls }) => method === name || calls.includes(name));
  return names.find(ran) ?? names.at(-1) ?? '';
}

/** `changed` are the fields that have new values after the step. `hasVote` is false if there is no vote then. */
export function marksOf(
  build: Build,
  reports: readonly GoReport[],
  changed: readonly Field[],
  hasVote: boolean,
  unstored?: number,
): Mark[] {
  const sites = sitesOf(build, reports);
  const marks = changed.flatMap((field): Mark[] => {
    const places = chainTo((site) => assigns(site, field, build), sites);
    const isEmpty = build.layout ? !hasVote : sites.find((site) => assigns(site, field, build))?.clears;
    const role = field === 'vote' && isEmpty ? 'cleared' : field;
    // Without a layout, only a marked line shows that the vote has changed.
    return places.length > 0 || build.layout || field === 'term' ? [{ role, places }] : [];
  });
  const places = chainTo(({ fields }) => ROLE_NAME.test(fields.at(-1) ?? ''), sites);
  if (places.length > 0) marks.push({ role: 'assigned', places });
  for (const report of reports.filter(({ kind }) => kind === REPORT.places)) {
    const [[what, kind = 0], text] = [report.numbers, textOf(report)];
    const callers = text.split('\n').filter(Boolean);
    if (what === CALLERS.save) marks.push({ role: 'saved', places: callers });
    else if (what === CALLERS.request) marks.push({ role: 'sent', places: callers });
    else if (what === CALLERS.reply)
      marks.push({ role: 'replied', places: callers, toSnapshot: MESSAGE_KINDS[kind] === 'InstallSnapshot' });
    else if (what === CALLERS.handler) {
      const name = handlerAmong(text, sites);
      marks.push({ role: 'handler', name });
      if (unstored) marks.push({ role: 'unstored', name, index: unstored });
    }
  }
  // The last save holds what is on the disk.
  return marks.filter((mark, i) => marks.findLastIndex(({ role }) => role === mark.role) === i);
}

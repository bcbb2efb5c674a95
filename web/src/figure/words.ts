/** What a figure says: its verdict, its sentence for screen readers, the names of its steps, and its mistakes. */

import { NO_OP } from '../ui/look';
import type { Cell, Election, FigureState, Harm, Mistake, Outline, Picture, Side } from './data';
import { EN, type Texts } from './texts/en';
import { RULE_WORDS } from './texts/rules';
import { ZH } from './texts/zh-Hans';

/** An election without a winner is still open for this long: a round trip, with room to spare. */
const VOTING_US = 60_000;

export type Tone = 'ink' | 'soft' | 'good' | 'bad' | 'accent';

/** A text in forms of falling length. */
export interface Saying {
  readonly forms: readonly string[];
  readonly tone: Tone;
}

export const textsFor = (language: string): Texts => (/^zh\b/i.test(language) ? ZH : EN);
export const nameOf = (server: number): string => `S${server}`;

export function mistakeText({ attribute, found, expected, detail }: Mistake, texts: Texts): string {
  return texts.mistake(attribute, found, texts.expected[expected](detail));
}

/** The words for the run with the rule (0) or without it (1). */
export function ruleText({ controls }: Outline, run: number, texts: Texts): string {
  return (controls.rule && RULE_WORDS[controls.rule][run + (texts === ZH ? 2 : 0)]) ?? '';
}

/** A bookmark such as `c2` says little, so its latest event is added. */
export function stepText({ steps }: Outline, at: number, texts: Texts): string {
  const { name = '', note } = steps[at] ?? {};
  if (name === '') return texts.steps.end;
  if (name === 'start') return texts.steps.start;
  if (name.length > 2 || !/^\w+$/.test(name)) return name;
  const event = at === 0 ? texts.steps.start : note ? texts.notes[note.kind](nameOf(note.server), note.number) : '';
  return `(${name}) ${event}`.trim();
}

function harmForms(harm: Harm, { hidden }: Outline, { verdict }: Texts): readonly string[] {
  switch (harm.kind) {
    case 'lost_write':
      return verdict.lost(harm.command);
    case 'applied_twice':
      return verdict.twice(harm.command);
    case 'went_back':
      return verdict.undone(harm.command);
    case 'different_commands':
      return verdict[hidden.logs ? 'disagree' : 'differ'](nameOf(harm.servers[0]), nameOf(harm.servers[1]), harm.index);
    case 'two_leaders':
      return verdict.twoLeaders(harm.term).slice(Number(hidden.terms));
    case 'stale_read': {
      const value = `${harm.key}=${harm.value ?? '∅'}`;
      return harm.acknowledged ? verdict.stale(harm.acknowledged, value) : verdict.staleRead(value);
    }
  }
}

/** The one line under a picture: the harm, or else what the client knows. */
export function verdictOf({ outline, moment }: FigureState, picture: Picture, texts: Texts): Saying | undefined {
  const { verdict } = texts;
  const { harm, lost, request, violated } = picture;
  const { view, controls, quorums } = outline;
  if (view === 'overlap' && quorums)
    return { forms: [texts.overlap.shared(quorums.shared)], tone: quorums.shared ? 'good' : 'bad' };
  if (harm) return { forms: harmForms(harm, outline, texts), tone: 'bad' };
  if (lost) return { forms: verdict.lost(lost), tone: 'bad' };
  const otherHarm = moment.pictures[1]?.harm;
  if (otherHarm?.kind === 'lost_write' && picture.acknowledged.includes(otherHarm.command))
    return { forms: verdict.kept(otherHarm.command), tone: 'good' };
  // Where harm follows, it says more than the violation before it.
  if (violated && !outline.harm) return { forms: verdict.violated, tone: 'bad' };
  if (outline.is_live && !picture.has_quorum && !controls.wall && !controls.destroy)
    return { forms: verdict.noQuorum, tone: 'bad' };
  if (!request || (view === 'sequence' && request.answer) || outline.shows_terms) return undefined;
  const asked = request.text.endsWith('?') ? verdict.reading(request.text.slice(0, -1)) : request.text;
  if (request.answer === null) return { forms: verdict.waits(asked), tone: 'soft' };
  return { forms: request.answer === 'OK' ? verdict.told(request.text) : verdict.read(request.answer), tone: 'good' };
}

export function sideSaying({ running, is_quorum, has_leader }: Side, servers: number, texts: Texts): Saying {
  const { waits, elects, commits } = texts.side;
  const [word, tone]: [string, Tone] = !is_quorum ? [waits, 'bad'] : has_leader ? [commits, 'good'] : [elects, 'soft'];
  return { forms: [texts.count(running, servers) + texts.sentence.colon + word, word], tone };
}

export function electionSaying(one: Election, { elections }: Picture, nowUs: number, { election }: Texts): Saying {
  const { timers, winner } = one;
  if (winner) return { forms: [election.wins(nameOf(winner))], tone: 'good' };
  const fired = timers.filter((timer) => timer.fired);
  if (one === elections.at(-1) && fired.some((timer) => nowUs - timer.ended_us < VOTING_US))
    return { forms: [election.open], tone: 'soft' };
  return { forms: [fired.length > 1 ? election.split : election.lost], tone: 'bad' };
}

/** The words for a server that is down. */
export const downForms = ({ controls }: Outline, server: number, texts: Texts): readonly string[] =>
  controls.destroy && server === 1 ? texts.destroyed : texts.crashed;

export const cellText = (cell: Cell, showsTerms: boolean): string =>
  showsTerms && !cell.text.startsWith('{') ? String(cell.term) : cell.text || NO_OP;

function detailsOf({ outline, moment }: FigureState, picture: Picture, texts: Texts): string[] {
  const { sentence } = texts;
  switch (outline.view) {
    case 'logs':
      return picture.servers.map(({ id, log }) =>
        sentence.log(nameOf(id), log.map((cell) => cellText(cell, outline.shows_terms)).join(sentence.list)),
      );
    case 'timers':
      return picture.elections.map(
        (one) => texts.term(one.term) + sentence.colon + electionSaying(one, picture, moment.at_us, texts).forms.join(),
      );
    case 'sequence': {
      const { text, answer } = picture.request ?? {};
      return [sentence.messages(picture.arrows.length), ...(text && answer ? [text + sentence.colon + answer] : [])];
    }
    default:
      return picture.sides.flatMap((side) =>
        side.running > 0 ? sideSaying(side, picture.servers.length, texts).forms.slice(0, 1) : [],
      );
  }
}

/** The runs that are shown, each with its number. */
export function shownRuns({ outline, moment, run }: FigureState): [number, Picture][] {
  return [...moment.pictures.entries()].filter(([at]) => outline.controls.compare || at === run);
}

/** The picture in words. */
export function sentenceOf(state: FigureState, texts: Texts): string {
  const { sentence } = texts;
  const { view, hidden } = state.outline;
  const parts = shownRuns(state).flatMap(([run, picture]) => {
    const leaders = picture.servers.filter(({ role }) => role === 'leader');
    const crashed = picture.servers.filter(({ role }) => !role).map(({ id }) => nameOf(id));
    const leading = leaders.map(({ id, term }) => sentence.leads(nameOf(id), hidden.terms ? 0 : term));
    return [
      ruleText(state.outline, run, texts),
      hidden.leader || view === 'overlap' ? '' : leading.join(sentence.stop) || sentence.noLeader,
      crashed.length > 0 ? sentence.crashed(crashed.join(sentence.list)) : '',
      ...detailsOf(state, picture, texts),
      verdictOf(state, picture, texts)?.forms[0] ?? '',
    ];
  });
  const all = [sentence.servers(state.moment.pictures[0].servers.length), ...parts.filter(Boolean), ''];
  return all.join(sentence.stop).trim();
}

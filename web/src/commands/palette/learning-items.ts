/** Search results for those who want to understand something: scenes and frequent questions. */

import type { Scenario } from '../../engine/types';
import { SEARCH_WORDS } from '../../i18n/en/search-words';
import { type SceneName, STORIES } from '../../i18n/en/stories';
import { WORDS } from '../../i18n/format';
import { inEnglish } from '../../i18n/registry';
import type { PaletteItem } from './items';

export interface NamedScene {
  readonly name: SceneName;
  readonly scenario: Scenario;
}

type QuestionName = keyof typeof SEARCH_WORDS.questions;

/** The id of the result that each question leads to. */
const TARGETS: Readonly<Record<QuestionName, string>> = {
  odd: 'scene:majority-dies',
  alone: 'scene:majority-dies',
  noSuccessor: 'scene:majority-dies',
  oldTerm: 'scene:figure-8',
  committedSurvives: 'scene:leader-dies',
  inherited: 'scene:figure-8-e',
  hugeTerm: 'setting:pre_vote',
  preVote: 'setting:check_quorum',
  noLeader: 'scene:leader-dies',
  retry: 'setting:sessions',
  stale: 'setting:read_needs_fresh_confirmation',
  noOp: 'setting:noop_on_election',
  indexes: 'view:tab-server',
  lateReply: 'setting:append_reply_term_checked',
  whoWins: 'setting:vote_only_for_up_to_date_log',
  voteTwice: 'setting:one_vote_per_term',
  candidate: 'setting:candidate_yields_to_leader',
  timeouts: 'setting:election_timeout_us_min',
  splitForever: 'scene:split-vote',
  removed: 'setting:check_quorum',
  wiped: 'setting:entries_persisted_before_ack',
  persisted: 'setting:term_persisted',
  lab: 'action:open-trace',
};

/** A scene is described by its first step, which does not give the end away. */
export const scenesOf = (scenes: readonly NamedScene[], play: (name: string) => void): PaletteItem[] =>
  scenes.map(({ name, scenario: { title = '' } }) => ({ id: `scene:${name}`, kind: 'scene', name: WORDS.scenes.title(title), about: STORIES[name].a[0], english: title, keys: [], refusal: null, run: () => play(name) }));

/** Gives the items their keywords, and adds the questions that lead to one of them. */
export function withQuestions(items: readonly PaletteItem[]): PaletteItem[] {
  const english = inEnglish(SEARCH_WORDS);
  const questions = (Object.keys(TARGETS) as QuestionName[]).flatMap((question): PaletteItem[] => {
    const target = items.find(({ id }) => id === TARGETS[question]);
    const [name, about] = SEARCH_WORDS.questions[question];
    return target ? [{ ...target, kind: 'question', name, about, english: english.questions[question][0], keys: [] }] : [];
  });
  const lists: readonly Readonly<Record<string, string>>[] = [SEARCH_WORDS.keywords, english.keywords];
  return [...items.map((item) => ({ ...item, keywords: lists.flatMap((list) => list[item.id ?? '']?.split(/, |，/) ?? []) })), ...questions];
}

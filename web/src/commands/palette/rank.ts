/** Orders search results. A query may be a few letters of a name, an everyday word, or a whole question. */

import { glossary, spokenVersion } from '../../i18n/registry';
import { type Findable, wordScore } from './match';
import { Vocabulary } from './terms';

/** Lessons, questions, scenes and actions come before other results that fit equally well. */
const KIND_WEIGHTS: Readonly<Record<string, number>> = { lesson: 1.15, question: 1.15, scene: 1.15, action: 1.15 };
/** On the scale of `wordScore`: a phrase with exactly the query's terms, and one that only contains them. */
const SAME_TERMS_SCORE = 210;
const ALL_TERMS_SCORE = 130;
/** A result needs more than this share of the query's terms. */
const COVERAGE_MIN = 0.5;
const QUERY_CHARACTERS_MAX = 200;

let cached: { readonly version: number; readonly vocabulary: Vocabulary } | undefined;

const phrasesOf = ({ kind, name, english = '', keywords = [] }: Findable): readonly string[] =>
  kind === 'scene' || kind === 'question' || keywords.length > 0 ? [name, english, ...keywords] : [];

/** Scores each thing by the terms that it shares with the query. Rare terms count more; terms that nothing has count least. */
function termScores(query: string, things: readonly Findable[], vocabulary: Vocabulary): number[] {
  const asked = vocabulary.terms(query);
  const phrases = things.map((thing) => phrasesOf(thing).map((phrase) => vocabulary.terms(phrase)));
  const known = phrases.map((terms) => terms.flat());
  const weights = new Map(
    asked.map((term) => {
      const count = known.filter((terms) => terms.includes(term)).length;
      return [term, count === 0 ? 1 : 1 + 2 / count];
    }),
  );
  const weight = (terms: readonly string[]): number => terms.reduce((sum, term) => sum + (weights.get(term) ?? 0), 0);
  return phrases.map((own, at) => {
    const shared = asked.filter((term) => known[at]?.includes(term));
    const coverage = weight(shared) / weight(asked);
    if (!(coverage > COVERAGE_MIN) || shared.length < Math.min(2, asked.length)) return 0;
    const similarity = Math.max(
      ...own.map((terms) => terms.filter((term) => weights.has(term)).length / Math.max(terms.length, asked.length)),
    );
    return coverage * (ALL_TERMS_SCORE + (SAME_TERMS_SCORE - ALL_TERMS_SCORE) * similarity);
  });
}

/** The things that fit a query, the best first and of equals the shortest. An empty query returns all in their order. */
export function matching<T extends Findable>(typed: string, things: readonly T[], aliases = glossary()): T[] {
  const query = typed.trim().slice(0, QUERY_CHARACTERS_MAX).toLowerCase();
  if (query === '') return [...things];
  if (cached?.version !== spokenVersion()) cached = { version: spokenVersion(), vocabulary: new Vocabulary() };
  const { vocabulary } = cached;
  const words = query.split(/\s+/u).map((word) => vocabulary.synonyms(word));
  const byTerms = termScores(query, things, vocabulary);
  return things
    .map((thing, at) => {
      const score = Math.max(wordScore(words, thing, aliases), byTerms[at] ?? 0) * (KIND_WEIGHTS[thing.kind] ?? 1);
      return { thing, score: thing.refusal ? score / 2 : score };
    })
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score || a.thing.name.length - b.thing.name.length)
    .map(({ thing }) => thing);
}

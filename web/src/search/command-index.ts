/** Finds what the page can do at this moment. Unlike a text, a command must match every word of the query. */

import MiniSearch, { type Query } from 'minisearch';
import { Spelling } from './spelling';
import { cached, termsOf, type Token, tokensOf, wordsOf, wordsOfQuery } from './terms';
import { HOW_TO, QUESTION } from './texts/vocabulary';

export interface Command {
  readonly kind: 'action' | 'doing' | 'server' | 'view' | 'setting';
  /** A menu's item is named by its path, such as "S3: Pause". */
  readonly name: string;
  readonly about: string;
  /** Its other names. */
  readonly keywords?: readonly string[];
  /** As they are written on the keyboard. */
  readonly keys: readonly string[];
  /** Why it would change nothing now, or null. */
  readonly refusal: string | null;
  readonly run: () => void;
}

export interface FoundCommands {
  /** The query names these, so they stand above the texts. */
  readonly named: readonly Command[];
  readonly others: readonly Command[];
}

/** A command is named by at least this share of its name. */
const NAMED_SHARE_MIN = 0.5;
/** A whole keyword counts as this share. "How do I …" names a command only by that, or by its whole name. */
const KEYWORD_SHARE = 0.9;
/** A word such as "snapshot" names a command for each server. They must leave room for its lesson. */
const NAMED_MAX = 2;
const MENU_WEIGHT = 0.85;
const REFUSED_WEIGHT = 0.7;

const isServer = (word: string): boolean => /^s\d+$/.test(word);
const meaningful = (words: readonly string[]): Token[] => tokensOf(words).filter(({ terms }) => terms.length > 0);

/** "Next election" is also found by "nel". */
const abbreviationOf = ({ kind, name }: Command): string =>
  kind === 'action' ? (/^([a-z])\w* (\w+)$/.exec(name.toLowerCase())?.slice(1).join('') ?? '') : '';

/** A token matches by its meaning, or as the start of a word. S1 is not the start of S10. */
const queryOf = ({ words, terms }: Token): Query => ({
  combineWith: 'OR',
  queries: [...terms.slice(0, 1), { combineWith: 'AND', queries: [...words], prefix: (word) => !isServer(word) }],
});

/** The share of a name that the query has, or 0 if it has other words. Order counts: "leader dies" is not "Crash the leader". */
function shareOfName(query: readonly Token[], name: string): number {
  const own = meaningful(wordsOf(name).filter((word) => !isServer(word)));
  let next = 0;
  for (const { words, terms } of query) {
    const isMeant = (token: Token): boolean =>
      token.terms[0] === terms[0] || token.words.join().startsWith(words.join());
    const found = own.slice(next).findIndex(isMeant);
    if (found < 0) return 0;
    next += found + 1;
  }
  return own.length === 0 ? 1 : query.length / own.length;
}

function namedShare(words: readonly string[], command: Command): number {
  const { kind, name, keywords = [] } = command;
  if (words.length === 1 && abbreviationOf(command).startsWith(words.join())) return NAMED_SHARE_MIN;
  const query = meaningful(words.filter((word) => !isServer(word) && word !== kind));
  // "Kill" asks for the action "Crash", but "exactly once" asks for an explanation rather than the setting "Sessions".
  const isLiteral = query.every((token) => token.words.every((word) => name.toLowerCase().includes(word)));
  if (kind === 'setting' && !isLiteral) return 0;
  const label = name.split(/: |：/).at(-1) ?? name;
  const shares = [name, label].map((text) => shareOfName(query, text));
  // A part of a keyword names nothing, and a real name wins over a whole keyword.
  const isKeyword = query.length > 0 && keywords.some((keyword) => shareOfName(query, keyword) === 1);
  return Math.max(...shares, isKeyword ? KEYWORD_SHARE : 0);
}

/** A playing run changes a few commands with each event, and the others keep their words. */
const wordsAndTerms = cached((text) => [...new Set([...wordsOf(text), ...termsOf(text)])]);

export class CommandIndex {
  private readonly postings = new MiniSearch({
    fields: ['name', 'keywords', 'abbreviation', 'about', 'kind'],
    tokenize: wordsAndTerms,
    searchOptions: { tokenize: (term) => [term], boost: { name: 4, keywords: 2 } },
  });

  constructor(readonly commands: readonly Command[]) {}

  find(typed: string): FoundCommands {
    // Indexed only now, so that an empty box opens at once.
    if (this.postings.documentCount === 0)
      this.postings.addAll(
        this.commands.map((command, id) => ({ ...command, id, abbreviation: abbreviationOf(command) })),
      );
    const words = wordsOfQuery(typed);
    const asTyped = this.matching(words);
    const isQuestion = QUESTION.test(typed);
    const found = asTyped.length > 0 || isQuestion ? asTyped : this.matching(this.corrected(words));
    const all = found.map(({ command }) => command);
    if (isQuestion && !HOW_TO.test(typed)) return { named: [], others: all };
    if (words.some(isServer)) return { named: all, others: [] };
    // This dictionary is small, so its correction may have changed a right word. Such a guess stays below the texts.
    const best = asTyped
      .filter(({ share }) => share >= (isQuestion ? KEYWORD_SHARE : NAMED_SHARE_MIN))
      .slice(0, NAMED_MAX);
    const named = best.map(({ command }) => command).filter(({ refusal }, at) => at === 0 || refusal === null);
    return { named, others: all.filter((command) => !named.includes(command)) };
  }

  private corrected(words: readonly string[]): string[] {
    const dictionary = this.commands.flatMap(({ name }) => wordsAndTerms(name));
    const isIndexed = (term: string): boolean => this.postings.search(term, { prefix: true }).length > 0;
    return new Spelling(dictionary, isIndexed).correct(words);
  }

  /** The best named first. Among equals, MiniSearch's order holds. */
  private matching(words: readonly string[]): { command: Command; share: number }[] {
    // A filler by itself may be the start of a name.
    const tokens = words.length === 1 ? tokensOf(words) : meaningful(words);
    const results = this.postings.search({ combineWith: 'AND', queries: tokens.map(queryOf) });
    const commands = results.flatMap(({ id }) => this.commands[id as number] ?? []);
    const rated = commands.map((command) => {
      const share = namedShare(words, command);
      const weight = (command.kind === 'doing' ? MENU_WEIGHT : 1) * (command.refusal === null ? 1 : REFUSED_WEIGHT);
      return { command, share, score: share * weight };
    });
    return rated.sort((a, b) => b.score - a.score);
  }
}

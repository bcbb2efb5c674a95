/** Reduces a sentence to the terms that carry its meaning, so that two ways to ask the same thing can be compared. */

import { SEARCH_WORDS } from '../../i18n/en/search-words';
import { glossary, inEnglish } from '../../i18n/registry';

const HAN = /\p{Script=Han}/u;

const stem = (word: string): string =>
  word
    .replace(/ie[sd]$/, 'y')
    .replace(/(?<=.{3})(ing|ed|es|e|s)$/, '')
    .replace(/([a-z])\1$/, '$1');

/** Chinese has no spaces. Between the words that are known, each pair of characters counts as a term. */
const pairs = (text: string): string[] => Array.from({ length: text.length - 1 }, (_, at) => text.slice(at, at + 2));

/** The vocabulary of the current language together with English. */
export class Vocabulary {
  /** The page's word for each known word; empty for fillers. */
  private readonly words = new Map<string, string>();
  private readonly separator: RegExp;
  private readonly cache = new Map<string, readonly string[]>();

  constructor() {
    for (const [word, aliases] of Object.entries(glossary()))
      for (const alias of aliases.split(' ')) if (HAN.test(alias)) this.words.set(alias, word);
    for (const word of Object.keys(glossary())) this.words.set(word, word);
    for (const { fillers, synonyms } of [inEnglish(SEARCH_WORDS), SEARCH_WORDS]) {
      for (const filler of fillers.split(' ')) this.words.set(filler, '');
      for (const group of synonyms.split('/').map((it) => it.split(' ')))
        for (const word of group) this.words.set(word, group[0] ?? word);
    }
    const chinese = [...this.words.keys()].filter((word) => HAN.test(word)).sort((a, b) => b.length - a.length);
    this.separator = new RegExp(`(${['[a-z0-9]+', ...chinese].join('|')})|[^\\p{L}]`, 'u');
  }

  /** The word, and the page's word for it if that is another. */
  synonyms(word: string): string[] {
    const own = this.words.get(word);
    return own && own !== word && !/\d/.test(word) ? [word, own] : [word];
  }

  terms(text: string): readonly string[] {
    let terms = this.cache.get(text);
    if (!terms) {
      const pieces = text.toLowerCase().split(this.separator).filter(Boolean);
      terms = [
        ...new Set(
          pieces
            .flatMap((piece) => this.words.get(piece) ?? (HAN.test(piece) ? pairs(piece) : piece))
            .filter(Boolean)
            .map(stem),
        ),
      ];
      this.cache.set(text, terms);
    }
    return terms;
  }
}

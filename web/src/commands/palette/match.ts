/** Which of many things somebody means who has typed a few letters. */

/** How well one word of the query fits a text, both in lower case; 0: not at all. */
export function fit(word: string, text: string): number {
  const at = text.indexOf(word);
  if (at === 0) return text.length === word.length ? 120 : 100;
  if (at > 0) return startsWord(text, at) ? 80 : 50;
  // The letters one after another, of which the first begins a word: "nel" for "next election".
  if (word.length < 2) return 0;
  let best = 0;
  for (let start = text.indexOf(word[0] as string); start >= 0; start = text.indexOf(word[0] as string, start + 1)) {
    if (startsWord(text, start)) best = Math.max(best, scattered(word, text, start));
  }
  return best;
}

/** Between Chinese words nothing stands: each sign may begin one. */
const startsWord = (text: string, at: number): boolean => at === 0 || !/[\p{L}\p{N}]/u.test(text[at - 1] as string) || /\p{Script=Han}/u.test(text[at] as string);

/** How close together a word's letters can stand in a text from `start` on. Letters that begin words are as good as neighbours. */
function scattered(word: string, text: string, start: number): number {
  // For each place that the letters so far may end at, how many others were passed over at least.
  let ends = new Map([[start, 0]]);
  for (const letter of word.slice(1)) {
    const next = new Map<number, number>();
    for (const [at, skipped] of ends) {
      for (let to = text.indexOf(letter, at + 1); to >= 0; to = text.indexOf(letter, to + 1)) {
        const all = skipped + (startsWord(text, to) ? 0 : to - at - 1);
        next.set(to, Math.min(all, next.get(to) ?? Infinity));
      }
    }
    ends = next;
  }
  return Math.max(0, 40 - 4 * Math.min(...ends.values(), Infinity));
}

export interface Findable {
  readonly name: string;
  /** What is said about it, and what kind of thing it is: in these only beginnings of words count. */
  readonly about: string;
  readonly kind: string;
  /** What its name is besides: in English, where another language is spoken. */
  readonly english?: string;
  /** Other words and phrases by which people ask for it. */
  readonly keywords?: readonly string[];
  /** Why it would change nothing now: then others that fit come first, unless it fits far better. */
  readonly refusal?: string | null;
}

/** What the paper calls that of which a text speaks, by the words that the language has for it. */
export const paperWords = (text: string, glossary: Readonly<Record<string, string>>): string =>
  Object.entries(glossary).flatMap(([word, paper]) => (text.includes(word) ? paper : [])).join(' ');

/** The mean fit of the words, up to 240; 0 unless all of them fit. Each word is given with its synonyms. */
export function wordScore(words: readonly (readonly string[])[], thing: Findable, glossary: Readonly<Record<string, string>>): number {
  const [name, about] = [thing.name.toLowerCase(), `${thing.about} ${thing.kind}`.toLowerCase()];
  const english = `${thing.english ?? ''} ${paperWords(name, glossary)}`.trim().toLowerCase();
  const paper = paperWords(about, glossary);
  // Almost any letters are scattered over a whole sentence, so these titles have to contain the word.
  const fitMin = thing.kind === 'lesson' || thing.kind === 'question' ? 50 : 0;
  const fitOf = (word: string): number => {
    const inAbout = Math.max(fit(word, about), fit(word, paper));
    const inName = Math.max(fit(word, name), fit(word, english));
    return Math.max(inName >= fitMin ? 2 * inName : 0, inAbout >= 80 ? inAbout / 2 : 0);
  };
  let sum = 0;
  for (const synonyms of words) {
    const best = Math.max(...synonyms.map(fitOf));
    if (best === 0) return 0;
    sum += best;
  }
  return sum / words.length;
}

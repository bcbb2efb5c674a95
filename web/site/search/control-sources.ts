/** Makes an entry of each menu command, gesture and sign, from the texts that the page has for them. */

import type { Catalogue } from '../../src/i18n/catalogue';
import { ACTION_HELP } from '../../src/i18n/en/action-help';
import { ACTION_NAMES } from '../../src/i18n/en/actions';
import { WORDS } from '../../src/i18n/en/common';
import { EVENT_LIST } from '../../src/i18n/en/event-list';
import { FAULTS, MENU } from '../../src/i18n/en/faults';
import { HELP } from '../../src/i18n/en/help';
import { LOGS } from '../../src/i18n/en/logs';
import { SEARCH_WORDS } from '../../src/i18n/en/search-words';
import { inEnglish } from '../../src/i18n/registry';
import { catalogue as CHINESE } from '../../src/i18n/zh-Hans';
import type { SearchLanguage, Source } from '../../src/search/entry';
import { menuCommands, type MenuTexts } from './menu-commands';
import { namesIn } from './names';
import { CONTROL_TEXTS, SIGN_SUBJECTS } from './texts/controls';

type PageTexts = MenuTexts & Pick<Catalogue, 'help' | 'logs' | 'page' | 'searchWords'>;

export const ENGLISH: PageTexts = {
  actions: inEnglish(ACTION_NAMES),
  actionHelp: inEnglish(ACTION_HELP),
  eventList: inEnglish(EVENT_LIST),
  faults: inEnglish(FAULTS),
  menu: inEnglish(MENU),
  help: inEnglish(HELP),
  logs: inEnglish(LOGS),
  page: inEnglish(WORDS),
  searchWords: inEnglish(SEARCH_WORDS),
};

/** A longer text of a sign is shown one clause at a time. */
const SHOWN_WHOLE_MAX = 160;

/** They are all in the free playground. */
const source = (kind: 'control' | 'sign', id: string, title: string, sentences: string[]): Source => {
  return { id: `${kind}:${id}`, kind, title, address: '', sentences, topics: [], body: '' };
};

function controls(texts: PageTexts, language: SearchLanguage): Source[] {
  const { subjects, title, openMenu, steps, serverCount, otherNames } = CONTROL_TEXTS[language];
  const keywords: Readonly<Record<string, string>> = texts.searchWords.keywords;
  const control = (id: string, name: string, sentence: string): Source => ({
    ...source('control', id, name, [sentence]),
    topics: namesIn([otherNames[id], keywords[`action:${id}`]]),
  });
  return [
    control('server-count', serverCount.title, serverCount.steps(texts.page.rules.head)),
    ...menuCommands(texts, language).map(({ id, target, path, name = path.at(-1) ?? '', details }) => ({
      ...control(id, title(subjects[target], name), steps(openMenu[target], path)),
      body: details.join('\n'),
    })),
    ...texts.help.gestures.map(([gesture, effect], at) => control(`gesture-${at + 1}`, gesture, effect)),
  ];
}

/** A clause such as "hollow: crashed" starts with a look, by which readers ask for it. */
const looksIn = (clauses: readonly string[]): string[] =>
  clauses.flatMap((clause) => /^(.+?)[:：]/.exec(clause)?.[1] ?? []);

function signs({ help, logs }: PageTexts, language: SearchLanguage): Source[] {
  const { subjects, title, logMarks, otherNames } = CONTROL_TEXTS[language];
  const ofHelp = help.reading.map(([name, meaning], at) => {
    const [englishName, english] = ENGLISH.help.reading[at] ?? [name, meaning];
    const subject = subjects[SIGN_SUBJECTS[englishName] ?? 'stage'];
    const clauses = meaning.split(/; |；/);
    const sentences = english.length > SHOWN_WHOLE_MAX ? clauses : [meaning];
    const id = englishName.toLowerCase().replaceAll(' ', '-');
    const topics = [...looksIn(clauses), ...namesIn([otherNames[id]])];
    return { ...source('sign', id, subject === name ? name : title(subject, name), sentences), topics };
  });
  // The help has the other marks.
  const marks = [logs.legend.term, logs.legend.unsaved].map(({ sign, long }) => title(sign, long));
  return [...ofHelp, { ...source('sign', 'log-marks', title(subjects.log, logMarks), marks), topics: looksIn(marks) }];
}

export function controlSources(language: SearchLanguage): Source[] {
  const english = [...controls(ENGLISH, 'en'), ...signs(ENGLISH, 'en')];
  if (language === 'en') return english;
  // Readers of a translation also search in English.
  return [...controls(CHINESE, language), ...signs(CHINESE, language)].map((own, at) => {
    const { title, topics } = english[at] ?? own;
    return { ...own, topics: [...own.topics, title, ...topics] };
  });
}

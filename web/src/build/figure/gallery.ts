/** figures.html: the figures of a lecture on Raft. */

import { make } from '../../figure/dom';
import '../../figure/index';
import { keepDocument } from '../../storage/offline/keep-document';
import { Card } from './card';
import { LINK_FRAGMENT } from './parameters';
import { GALLERY_EN, GALLERY_ZH } from './texts/gallery';
import { LECTURE } from './texts/lecture';

const parameters = new URLSearchParams(location.search);
const isChinese = /^zh\b/i.test(parameters.get('lang') ?? navigator.language);
const [texts, other, column] = isChinese ? [GALLERY_ZH, GALLERY_EN, 1 as const] : [GALLERY_EN, GALLERY_ZH, 0 as const];
document.documentElement.lang = texts.language;
document.title = texts.title;

const chapters = LECTURE.map(({ title, figures }) => {
  const cards = figures.map(({ name, attributes, caption }) => {
    const tag = `<raft-figure ${attributes}>\n${caption[column]}\n</raft-figure>`;
    return new Card(name, tag, texts).element;
  });
  return make('section', {}, make('h2', {}, title[column]), ...cards);
});
// Share passes a run as the fragment of a link.
if (LINK_FRAGMENT.test(location.hash)) {
  const attributes = `servers="${Number(parameters.get('servers')) || 5}" controls="time" scenario="${location.hash}"`;
  const { element } = new Card('run', `<raft-figure ${attributes}></raft-figure>`, texts);
  element.querySelector('details')?.setAttribute('open', '');
  chapters.unshift(make('section', {}, make('h2', {}, texts.yourRun), element));
}
const links = [
  make('a', { href: `./?lang=${texts.language}` }, texts.playground),
  make(
    'a',
    {
      href: `?${new URLSearchParams({ ...Object.fromEntries(parameters), lang: other.language })}${location.hash}`,
      lang: other.language,
    },
    other.languageName,
  ),
];
const script = `<script src="${new URL('raft-figure.iife.js', location.href).href}" defer></script>`;
const head = [
  make('nav', {}, ...links),
  make('h1', {}, texts.title),
  make('p', {}, texts.about),
  make('pre', {}, script),
];
document.querySelector('main')?.replaceChildren(...head, ...chapters);
keepDocument();

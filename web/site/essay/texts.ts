/** The texts around an essay, by the language in its file's name. */

import { GUIDE } from '../../src/i18n/en/guide';
import { PLACES } from '../../src/i18n/en/places';
import { guide } from '../../src/i18n/zh-Hans/guide';
import { places } from '../../src/i18n/zh-Hans/places';

const EN = {
  languageName: 'English',
  learn: PLACES.sections.learn,
  related: GUIDE.kinds,
  allLessons: 'All chapters and lessons',
  contents: 'Contents',
  incidents: 'Real cases',
  rules: 'Your rules',
  noRules: 'None yet. Each rule that you add is kept here.',
  earlierRules: (last: number, essay: string) => `Rules 1 to ${last} are in ${essay}.`,
  rule: (number: number) => `Rule ${number}`,
  copyTag: 'Copy this figure’s tag',
  copied: 'Copied. The end of this page says how to use the tag.',
  notCopied: 'The browser did not allow copying. The gallery at the end of this page has tags to select.',
  reuse: 'Each figure is one HTML tag, which the button beside its caption copies. Your page also needs this line:',
  gallery: 'More figures to copy',
  license: 'MIT or Apache 2.0, at your option.',
};

export type EssayTexts = typeof EN;

const ZH: EssayTexts = {
  languageName: '简体中文',
  learn: places.sections.learn,
  related: guide.kinds,
  allLessons: '全部章节和课程',
  contents: '目录',
  incidents: '真实案例',
  rules: '你的规则',
  noRules: '还没有规则。你每加一条，都会记在这里。',
  earlierRules: (last, essay) => `规则 1 到 ${last} 见《${essay}》。`,
  rule: (number) => `规则 ${number}`,
  copyTag: '复制这幅插图的标签',
  copied: '已复制。标签的用法见本页末尾。',
  notCopied: '浏览器不允许复制。本页末尾链接的图库里有可以手动选取的标签。',
  reuse: '每幅插图就是一个 HTML 标签，点图注旁的按钮即可复制。你的页面还需要加入这一行：',
  gallery: '更多可复制的插图',
  license: '可任选 MIT 或 Apache 2.0 许可证。',
};

export const ESSAY_TEXTS = { en: EN, 'zh-Hans': ZH };

export type Language = keyof typeof ESSAY_TEXTS;

export const LANGUAGES = Object.keys(ESSAY_TEXTS) as Language[];

/** Writes shapes as SVG text. */

import { DARK, LIGHT } from '../../ui/theme';
import { type Box, type Shape, round } from './sheet';

/** `light` and `dark` have their own background. `page` is for inline use, and takes the page's font and colour. */
export type Theme = 'light' | 'dark' | 'page';

const THEMES: Readonly<Record<Theme, Readonly<Record<string, string>>>> = {
  light: { paper: LIGHT.panel, ink: LIGHT.ink, good: LIGHT.good, bad: LIGHT.warning, accent: LIGHT.accent },
  dark: { paper: DARK.paper, ink: DARK.ink, good: DARK.good, bad: DARK.warning, accent: DARK.accent },
  // Between the two themes, because the page's background is unknown.
  page: { good: '#12916a', bad: '#dc4a28', accent: '#2385c7' },
};
const FONT = "Arial, Helvetica, 'Liberation Sans', sans-serif";
const SOFT_OPACITY = 0.72;

/** XML has no form for control characters and lone surrogates. */
const escape = (text: string): string =>
  text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`).replace(/[\p{Cc}\p{Cs}\ufffe\uffff]/gu, ' ');

/** A shape's attributes as texts, without the colour of its tone. */
export function attributesOf({ tone, attributes }: Shape): Record<string, string> {
  const all = { fill: 'currentColor', ...(tone === 'soft' ? { opacity: SOFT_OPACITY } : {}), ...attributes };
  const text = (value: string | number): string => (typeof value === 'number' ? String(round(value)) : value);
  return Object.fromEntries(Object.entries(all).map(([name, value]) => [name, text(value)]));
}

function element(tag: string, attributes: Readonly<Record<string, string | number | undefined>>, content = ''): string {
  const written = Object.entries(attributes).flatMap(([name, value]) =>
    value === undefined ? [] : ` ${name}="${escape(String(value))}"`,
  );
  return `<${tag}${written.join('')}>${content}</${tag}>`;
}

/** A self-contained SVG of the part of a drawing that lies in `view`. */
export function toSvg(shapes: readonly Shape[], view: Box, sentence: string, theme: Theme): string {
  const colours = THEMES[theme];
  const { x, y, width, height } = view;
  const paper = colours['paper'] ? element('rect', { ...view, fill: colours['paper'] }) : '';
  const drawn = shapes.map((shape) => {
    const color = shape.tone === 'ink' ? undefined : colours[shape.tone];
    return element(shape.tag, { ...attributesOf(shape), color }, escape(shape.text ?? ''));
  });
  const root = {
    xmlns: 'http://www.w3.org/2000/svg',
    width,
    height,
    viewBox: `${x} ${y} ${width} ${height}`,
    role: 'img',
    'aria-label': sentence,
    color: colours['ink'],
    'font-family': theme === 'page' ? undefined : FONT,
  };
  return element('svg', root, paper + drawn.join(''));
}

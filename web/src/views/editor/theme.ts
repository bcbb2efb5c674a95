/** The editor's look. All colours are the page's variables, so one theme serves light, dark and forced colours. */

import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { FONT } from '../../ui/theme';

/** The cursor stays above the hint at the lower edge. */
const KEY_HINT_PX = 20;
const tint = (colour: string, percent: number): string =>
  `color-mix(in srgb, var(--${colour}) ${percent}%, transparent)`;
const HAIRLINE = '1px solid var(--hairline)';
const SURFACE = { backgroundColor: 'var(--panel)', color: 'var(--ink)' };

const syntax = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool, tags.null], color: 'var(--accent)' },
  { tag: [tags.self, tags.comment], color: 'var(--soft)' },
  { tag: [tags.string, tags.number], color: 'var(--good)' },
  { tag: [tags.definition(tags.propertyName), tags.function(tags.definition(tags.variableName))], fontWeight: '600' },
]);

const text = {
  '&': { ...SURFACE, height: '100%', fontSize: '13px' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.6', overflow: 'auto', flex: '1', minHeight: '0' },
  '.cm-content': {
    caretColor: 'var(--ink)',
    userSelect: 'text',
    WebkitUserSelect: 'text',
    paddingBottom: `${KEY_HINT_PX}px`,
  },
  '.cm-content:focus-visible': { outline: 'none' },
  // The rest of a wrapped line is indented.
  '.cm-lineWrapping': { '--hang': '6ch' },
  '.cm-line': {
    display: 'flow-root',
    padding: '0 12px 0 calc(6px + var(--hang, 0px))',
    textIndent: 'calc(-1 * var(--hang, 0px))',
  },
  '.cm-gutters': { ...SURFACE, color: 'var(--soft)', border: 'none' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '36px', padding: '0 8px 0 4px' },
  '&.cm-focused .cm-matchingBracket': { backgroundColor: tint('accent', 22) },
  '&.cm-focused .cm-nonmatchingBracket': { backgroundColor: tint('warning', 22) },
  '.cm-searchMatch': { backgroundColor: tint('accent', 20) },
  '.cm-searchMatch-selected': { backgroundColor: tint('accent', 20), outline: '1px solid var(--accent)' },
};

const MARKED_LINES = '.cm-line.cm-ran, .cm-line.cm-chosen, .cm-line.cm-marked, .cm-line.cm-problem';

const marks = {
  [`${MARKED_LINES}, .cm-below`]: {
    borderLeft: '3px solid var(--warning)',
    backgroundColor: tint('warning', 12),
  },
  [MARKED_LINES]: { paddingLeft: 'calc(3px + var(--hang, 0px))' },
  // A chosen line is no failure.
  '.cm-chosen:not(.cm-problem), .cm-chosen-number, .cm-chosen-text': { '--warning': 'var(--accent)' },
  '.cm-line.cm-ran:not(.cm-problem)': { borderColor: 'var(--accent)', backgroundColor: tint('accent', 7) },
  '.cm-line[data-note]::after': {
    content: 'attr(data-note)',
    float: 'right',
    // A percentage would let a long note widen the editor.
    maxWidth: '40ch',
    marginLeft: '12px',
    overflow: 'hidden',
    color: 'var(--accent)',
    font: `12px ${FONT}`,
    // That of its line, which a taller note would stretch.
    lineHeight: '1lh',
    textIndent: '0',
    textOverflow: 'ellipsis',
    whiteSpace: 'nowrap',
  },
  '.cm-line:is(.cm-chosen, .cm-marked)[data-note]::after': { color: 'var(--warning)', fontWeight: '600' },
  '.cm-ran-number': { color: 'var(--ink)' },
  '.cm-chosen-number, .cm-marked-number, .cm-problem-number': { color: 'var(--warning)', fontWeight: '600' },
  '.cm-below': {
    padding: '6px 12px 8px 20px',
    backgroundColor: tint('warning', 6),
    font: `13px/1.5 ${FONT}`,
    whiteSpace: 'normal',
  },
  '.cm-problem-text': { color: 'var(--warning)', whiteSpace: 'pre-wrap' },
};

const controls = {
  '.cm-notice:not(:empty)': { padding: '6px 12px', borderTop: HAIRLINE, color: 'var(--warning)' },
  '.cm-key-hint': {
    position: 'absolute',
    right: '16px',
    bottom: '2px',
    padding: '0 4px',
    backgroundColor: 'var(--panel)',
    color: 'var(--soft)',
    fontSize: '11px',
    pointerEvents: 'none',
    visibility: 'hidden',
  },
  '&.cm-focused .cm-notice:empty + .cm-key-hint': { visibility: 'visible' },
  '.cm-panels': { ...SURFACE, zIndex: '1' },
  '.cm-panels-top': { borderBottom: HAIRLINE },
  '.cm-textfield, .cm-button': { ...SURFACE, border: HAIRLINE, borderRadius: '4px', fontSize: '12px' },
  '.cm-button, .cm-button:active': { backgroundImage: 'none' },
  '.cm-panel.cm-search label': { fontSize: '12px' },
  '.cm-panel.cm-search [name=close]': { color: 'var(--ink)' },
  '.cm-tooltip': { ...SURFACE, border: HAIRLINE, borderRadius: '6px', boxShadow: '0 4px 16px rgb(0 0 0 / 18%)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '2px 8px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--accent)', color: 'var(--on-accent)' },
  '.cm-completionDetail': { marginLeft: '0', fontStyle: 'normal' },
  '.cm-tooltip.cm-completionInfo': { width: '260px', padding: '6px 10px', font: `13px/1.4 ${FONT}` },
};

export const look: Extension = [
  syntaxHighlighting(syntax),
  EditorView.theme({ ...text, ...marks, ...controls }),
  EditorView.scrollMargins.of(() => ({ bottom: KEY_HINT_PX })),
];

/** Shows a text of the page that has code in backticks. */

import { html, type TemplateResult } from 'lit';
import type { Language } from '../../programs/interpreters/types';
import { partsOf } from './reference-code';

export function richText(text: string, language: Language): TemplateResult {
  return html`${partsOf(text, language).map((part, at) => (at % 2 === 1 ? html`<code>${part}</code>` : part))}`;
}

/** What every part of the page shows after a failed download: the cause, and "Reload". */

import { html, nothing, type TemplateResult } from 'lit';
import { until } from 'lit/directives/until.js';
import { DownloadError } from '../engine/load-error';
import { track } from '../engine/scheduler';
import { WORDS } from '../i18n/format';
import { type Cause, findCause } from './download-cause';
import { hasTextAtRisk } from './leave-guard';

/** The host is asked once for each failure. */
const causes = new WeakMap<Error, Cause | Promise<Cause>>();

function causeOf(error: Error): Cause | Promise<Cause> {
  const remember = (cause: Cause): Cause => {
    causes.set(error, cause);
    return cause;
  };
  const cause = causes.get(error) ?? track(findCause()).then(remember);
  causes.set(error, cause);
  return cause;
}

function explain(cause: Cause, error: Error): string {
  const words = WORDS.notLoaded;
  if (cause.kind === 'hostError') return words.hostError(cause.status);
  // If the host answers, the status of the one file helps whoever has published the site.
  if (cause.kind === 'unknown' && error instanceof DownloadError && error.status) return error.message;
  return words[cause.kind];
}

/** Only a reload is sure to help: Chromium never repeats a failed `import()`, and an update removes the old files. */
export function notLoaded(error: Error): TemplateResult {
  const cause = causeOf(error);
  const text = (found: Cause): string => explain(found, error);
  return html`<div class="not-loaded">
    <p role="alert">${cause instanceof Promise ? until(cause.then(text)) : text(cause)}</p>
    ${hasTextAtRisk() ? html`<p><b>${WORDS.notLoaded.unstored}</b></p>` : nothing}
    <button type="button" class="primary" data-part="reload" @click=${() => location.reload()}>${WORDS.notLoaded.reload}</button>
  </div>`;
}

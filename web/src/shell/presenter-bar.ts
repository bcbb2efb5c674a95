import { html, type TemplateResult } from 'lit';
import { actionButton } from '../commands/action-buttons';
import type { UiController } from '../controller/ui-controller';
import { BAR } from '../i18n/en/embed';
import { WORDS } from '../i18n/format';
import presenterStyles from '../styles/presenter.css';
import { adopt } from '../ui/adopt-styles';
import { signed } from './compact-controls';
import { controlBar, jumpButtons } from './controls';

/** Playback, bookmarks, a split vote, the logs, and the way back to the page. */
export function presenterBar(ui: UiController, line: unknown): TemplateResult {
  adopt(ui.renderRoot, presenterStyles);
  const toggleLogs = (): void => {
    ui.presentsLogs = !ui.presentsLogs;
    ui.invalidate();
  };
  const here = ui.bookmark('here');
  const { bookmarked } = ui;
  const where = here
    ? BAR.at(here.name, bookmarked.indexOf(here) + 1, bookmarked.length)
    : bookmarked.length > 0
      ? BAR.between(bookmarked.length)
      : '';
  const end = html`<span class="presented" role="status">${where}</span>
    ${jumpButtons(ui)} ${actionButton(ui, 'split-vote')}
    <button type="button" aria-pressed=${ui.presentsLogs} @click=${toggleLogs}>${WORDS.panels.logs}</button>
    ${actionButton(ui, 'present')}`;
  return controlBar(ui, line, end, [signed(ui, 'previous-bookmark', '‹'), signed(ui, 'next-bookmark', '›')]);
}

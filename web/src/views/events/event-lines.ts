/** The lines of an event list. Loaded with the sentences, once there is an event to list. */

import { render } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { UiController } from '../../controller/ui-controller';
import { EVENT_LIST } from '../../i18n/en/event-list';
import { timeText } from '../../i18n/format';
import { spokenVersion } from '../../i18n/registry';
import recordsStyle from '../../styles/event-records.css';
import styles from '../../styles/events.css';
import { adopt } from '../../ui/adopt-styles';
import { EventsPanel, type Placed, type Row } from './events';

export { sentence } from '../../i18n/event-text';
export { rove } from './events';

export function adoptStyles(root: ParentNode): void {
  for (const sheet of [recordsStyle, styles]) adopt(root, sheet);
}

function button(look: string, text: string, says: string): HTMLButtonElement {
  const made = document.createElement('button');
  made.type = 'button';
  made.className = look;
  made.textContent = text;
  made.title = says;
  made.tabIndex = -1;
  return made;
}

/**
 * A line of a list of events: its moment is a way there, and it can be asked why. Built by hand rather than by a template:
 * there are many, and each is drawn once.
 */
export function line(told: Placed, time: (us: number) => string, asks = told.caused): HTMLLIElement {
  const item = document.createElement('li');
  item.dataset['number'] = String(told.number);
  item.dataset['us'] = String(told.timeUs);
  const [server] = told.servers;
  if (server !== undefined) item.dataset['about'] = String(server);
  if (told.entry) item.dataset['entry'] = `${told.entry.index} ${told.entry.term}`;
  const text = document.createElement('span');
  text.className = 'what';
  // The servers' names are set off.
  told.text.split(/\b(S\d+)\b/).forEach((part, at) => {
    if (at % 2 === 0) return text.append(part);
    const name = document.createElement('b');
    name.textContent = part;
    text.append(name);
  });
  if (told.section) {
    const section = document.createElement('span');
    section.className = 'section';
    section.textContent = told.section;
    text.append(' ', section);
  }
  if (told.hasMessage) {
    const read = text.appendChild(button('read', '', EVENT_LIST.readAbout));
    read.dataset['text'] = EVENT_LIST.read;
  }
  item.append(button('when', time(told.timeUs).replace(' ms', ''), EVENT_LIST.goTo), text);
  told.finish?.(item);
  if (asks) item.append(button('ask', EVENT_LIST.why, EVENT_LIST.whyAbout));
  return item;
}

/** Goes to the moment of a line, and selects its server and entry. */
export function goToLine(ui: UiController, button: HTMLElement): void {
  const { number, us, about, entry } = button.closest('li')?.dataset ?? {};
  ui.goToEvent(Number(us), Number(number));
  const server = Number(about ?? 0);
  const [index = 0, term = 0] = entry?.split(' ').map(Number) ?? [];
  if (server > 0) ui.choose(server, false);
  ui.chooseEntry(index > 0 ? { index, term, server } : null);
}

/** Of a long list, one line takes part in Tab; arrows go on from there (`rove`). */
export function stop(item: HTMLLIElement, here: boolean): HTMLLIElement {
  for (const button of item.querySelectorAll('button'))
    if ((button.tabIndex === 0) !== here) button.tabIndex = here ? 0 : -1;
  return item;
}

/** The line of a row, with the button that unfolds its echoes. */
function rowLine({ told, count, open, toggle }: Row, time: (us: number) => string): HTMLLIElement {
  const item = (told.line ??= line(told, time));
  item.classList.toggle('decisive', told.decisive === true);
  if (told.tone) item.classList.toggle(`tone-${told.tone}`, true);
  if (!told.echo) return item;
  let echoes = item.querySelector<HTMLButtonElement>('.echoes');
  if (count === 1) echoes?.remove();
  else {
    echoes ??= (item.querySelector('.what') as Element).appendChild(button('echoes', '', ''));
    const text = EVENT_LIST.echoes[told.echo.kind](count);
    if (echoes.textContent !== text) echoes.textContent = text;
    echoes.setAttribute('aria-expanded', String(open));
    echoes.onclick = toggle;
  }
  return item;
}

/** Renders the lines of a list, reusing those that exist. */
const renderLines = (rows: readonly Row[], time: (us: number) => string): unknown =>
  repeat(
    rows,
    ({ told }) => told.number,
    (row, at) => stop(rowLine(row, time), at === 0),
  );

/** The event list in an element of its own, so that playback can update it in another frame than the page around it. */
export class EventList extends EventsPanel {
  readonly root = document.createElement('div');
  private drawn = '';

  draw(chosen: ReadonlySet<number>, elapsedText: (us: number) => string = timeText): HTMLElement {
    const state = [spokenVersion(), this.version, ...chosen].join();
    const lines = (rows: readonly Row[]): unknown => renderLines(rows, elapsedText);
    if (state !== this.drawn) render(this.render(chosen, lines), this.root);
    this.drawn = state;
    return this.root;
  }
}

/** Turns key presses and button clicks into actions. */

import { action, actionForKey } from './actions';
import { focused } from '../controller/arrival';
import { focusPlay } from '../controller/focus';
import type { UiController } from '../controller/ui-controller';

/** Ctrl Z belongs to a field or an editor, and outside an embedded element to its host. With Shift it means redo. */
function ownsUndo(ui: UiController, event: KeyboardEvent, target: Element): boolean {
  const isInside = ui.fillsPage || event.composedPath().includes(ui.element);
  return isInside && !event.shiftKey && !target.closest(':read-write, .cm-editor, dialog');
}

export function handleKey(ui: UiController, event: KeyboardEvent): void {
  if (event.defaultPrevented || event.isComposing) return;
  const target = event.composedPath()[0];
  if (!(target instanceof Element)) return;
  // Wherever somebody writes: this is no letter.
  const found = actionForKey(event);
  const isForHiddenRun = ui.fullPage && !found?.worksWithoutStage;
  if (found && !isForHiddenRun && (event.ctrlKey || event.metaKey)) {
    if (found.id === 'undo' && !ownsUndo(ui, event, target)) return;
    event.preventDefault();
    ui.run(found);
    return;
  }
  // A dialog that has just closed is still in the page. If that is another one, the search has yet to open.
  if (ui.sheet !== null && !ui.renderRoot.querySelector(ui.sheet === 'search' ? 'dialog.search' : 'dialog')) {
    // The sheet has not opened yet. Keys that are typed meanwhile are for it, and do nothing else.
    if (event.key === 'Escape') ui.toggle(ui.sheet);
    else if (event.key.length === 1 && ui.sheet === 'search' && !event.ctrlKey && !event.metaKey)
      ui.typedAhead += event.key;
    event.preventDefault();
    return;
  }
  if (target instanceof HTMLInputElement && !/^(range|checkbox|radio)$/.test(target.type) && event.key !== 'Escape')
    return;
  if (isForHiddenRun || target.closest('textarea, select, [contenteditable]')) return;
  if (target.closest('dialog, [popover]') && event.key !== '?') return;
  const onStage =
    target instanceof HTMLElement && (target.dataset['server'] !== undefined || target.dataset['wall'] !== undefined);
  const pressable = target.closest('button, a, input, summary, [role="tab"]') !== null && !onStage;
  if (pressable && (event.key === ' ' || event.key === 'Enter')) return;
  // With Shift, and in some layouts without it, a digit's key types another character. Without Shift, that character's action wins.
  const id = Number(
    /^(?:Digit)?([1-9])$/.exec(/^\d$/.test(event.key) || (found && !event.shiftKey) ? event.key : event.code)?.[1],
  );
  if (!event.ctrlKey && !event.altKey && !event.metaKey && id <= ui.everyServer.length) {
    ui.choose(id, event.shiftKey);
    ui.stage?.overlay.focus(id);
    event.preventDefault();
    return;
  }
  if (!found) return;
  // What hangs from a button goes first, by the browser, wherever the focus is.
  if (found.id === 'clear' && ui.renderRoot.querySelector('[popover=""]:popover-open')) return;
  event.preventDefault();
  const holder = target instanceof HTMLInputElement && event.key === 'Escape' && target.parentElement;
  if (holder) {
    // There, keys are shortcuts again, and Tab continues from the field's place.
    holder.tabIndex = -1;
    holder.focus();
  }
  ui.run(found);
}

const isVisible = (element: Element): boolean =>
  element.getClientRects().length > 0 && getComputedStyle(element).visibility === 'visible';

/** A button such as Heal vanishes after its action. An embedded element would lose the focus, and with it its keys. */
function keepFocusInside(ui: UiController, button: Element): void {
  const holder = focused(ui) ?? document.activeElement;
  const hasMoved = holder !== button && holder !== document.body;
  if (!hasMoved && !isVisible(button)) focusPlay(ui);
}

/** Runs the action that the clicked button names in `data-action`. */
export function handleClick(ui: UiController, event: Event): void {
  const target = event.composedPath()[0];
  const button = target instanceof Element ? target.closest<HTMLElement>('[data-action]') : null;
  const id = button?.dataset['action'];
  if (!button || !id) return;
  const hadFocus = focused(ui) === button;
  ui.run(action(id));
  // The action has requested its frame first, so the bars are rendered by then.
  if (hadFocus && !ui.ownsPage) requestAnimationFrame(() => keepFocusInside(ui, button));
}

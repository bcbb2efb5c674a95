/** What a term means, shown beside it: while it is pointed at, has the focus, or was tapped. */

import { cancel, soon, type Timer } from '../../engine/scheduler';
import { sectionText } from '../../i18n/section-text';
import { DEFINITIONS, type Term } from '../../i18n/en/state';
import { hang } from '../../ui/popover';

const WIDTH_PX = 300;
/** With less room than this below a term, what it means stands above it. */
const HEIGHT_PX = 130;
/** From a term to its definition a hand may take so long. */
const LINGER_MS = 150;

let leaving: Timer | undefined;

const tipOf = (root: Element): HTMLElement | null => root.querySelector('.term-tip');
const termOf = (event: Event): HTMLElement | null => (event.target as Element).closest<HTMLElement>('[data-term]');

function show(root: Element, term: HTMLElement): void {
  const tip = tipOf(root);
  if (!tip) return;
  cancel(leaving);
  const [text, section] = DEFINITIONS[term.dataset['term'] as Term];
  const where = document.createElement('span');
  where.className = 'section';
  where.textContent = sectionText(section);
  tip.replaceChildren(text, ' ', where);
  hang(tip, term, WIDTH_PX, HEIGHT_PX);
  if (!tip.matches(':popover-open')) tip.showPopover();
}

function hide(root: Element): boolean {
  const tip = tipOf(root);
  cancel(leaving);
  if (!tip?.matches(':popover-open')) return false;
  tip.hidePopover();
  return true;
}

const rootOf = (event: Event): Element => event.currentTarget as Element;

export const definitionListeners = {
  over(event: PointerEvent): void {
    const term = termOf(event);
    if (term) show(rootOf(event), term);
    // On the definition itself it stays.
    else if ((event.target as Element).closest('.term-tip')) cancel(leaving);
  },
  out(event: PointerEvent): void {
    const root = rootOf(event);
    cancel(leaving);
    if (event.pointerType === 'mouse') leaving = soon(() => hide(root), LINGER_MS);
  },
  focus(event: FocusEvent): void {
    const term = termOf(event);
    if (term) show(rootOf(event), term);
  },
  blur(event: FocusEvent): void {
    hide(rootOf(event));
  },
  click(event: MouseEvent): void {
    const term = termOf(event);
    if (term) show(rootOf(event), term);
    else hide(rootOf(event));
  },
  key(event: KeyboardEvent): void {
    if (event.key === 'Escape' && hide(rootOf(event))) event.preventDefault();
  },
};

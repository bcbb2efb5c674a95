/** On a phone, the table of logs may grow only into the room that a step's question and buttons leave. */

const PARTS = '.picture, .guide-text > *, .deck, .controls, .guide-steps';

/** Gives that room to picture.css. */
export function offerSpareHeight(root: ParentNode): void {
  const picture = root.querySelector<HTMLElement>('.picture');
  if (!picture) return;
  const top = picture.getBoundingClientRect().top + scrollY;
  const taken = [...root.querySelectorAll<HTMLElement>(PARTS)].reduce((sum, part) => sum + part.offsetHeight, top);
  picture.style.setProperty('--spare-height', `${Math.floor(innerHeight - taken)}px`);
}

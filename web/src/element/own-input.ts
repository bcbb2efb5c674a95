/** Keeps typing and drawing from the host page, where a slide deck would take them for shortcuts and swipes. */

/** A host's dialog needs these to close and to hold the focus. */
const HOST_KEYS = ['Escape', 'Tab'];

function isTyping(event: KeyboardEvent): boolean {
  const [target] = event.composedPath();
  const isShortcut = event.ctrlKey || event.metaKey || HOST_KEYS.includes(event.key);
  return !isShortcut && target instanceof Element && target.matches(':read-write');
}

export function keepOwnInput(element: HTMLElement): void {
  // The shadow root hides the focused field, so the host cannot make its usual exception for fields.
  element.addEventListener('keydown', (event) => {
    // With `keys="page"`, the element itself listens on the document.
    if (isTyping(event) && element.getAttribute('keys') !== 'page') event.stopPropagation();
  });
  element.addEventListener('pointermove', (event) => {
    if (event.pointerType === 'touch') event.stopPropagation();
  });
}

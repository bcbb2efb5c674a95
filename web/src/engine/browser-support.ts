import { WRONG } from '../i18n/en/argument-errors';

/**
 * Why this browser cannot run the playground, or an empty text. Popovers are the newest feature that it needs.
 * page.css and frame-page.css make the same test, for browsers that cannot even run the script.
 */
export function unsupportedBrowser(): string {
  if (!CSS.supports('selector(:popover-open)')) return WRONG.oldBrowser;
  return globalThis.WebAssembly ? '' : WRONG.noWebAssembly;
}

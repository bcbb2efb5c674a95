/** The text of a refused input in the current language. */

import { ENGINE } from './en/engine';
import type { Fields } from './event-fields';

/** `refusal` is the property of that name of an error or an event record. Returns `message` if it has no known kind. */
export function refusalText(refusal: unknown, message: string): string {
  const texts: Readonly<Record<string, (values: never) => string>> = ENGINE.errors;
  return texts[String((refusal as Fields | undefined)?.['kind'])]?.(refusal as never) ?? message;
}

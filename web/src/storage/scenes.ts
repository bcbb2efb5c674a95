/** The scenes that come with the playground. They lie beside the script: most readers never want one. */

import { DownloadError } from '../engine/load-error';
import { beside } from '../engine/compile';
import type { Scenario } from '../engine/types';

/** All of them, by their names. */
export async function fetchScenes(): Promise<Readonly<Record<string, Scenario>>> {
  const address = beside('./scenes.json');
  const response = await fetch(address);
  if (!response.ok) throw new DownloadError(address.pathname, response.status);
  return (await response.json()) as Record<string, Scenario>;
}

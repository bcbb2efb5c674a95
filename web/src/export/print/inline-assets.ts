/** Replaces assets.ts in the classic script, the single file and the widget. Unpacking is asynchronous, so it is done in advance. */

import { loadEngine } from '../../engine/load';
import { fetchScenes } from '../../storage/scenes';
import type { Assets } from './assets';

export async function prepareAssets(): Promise<Assets> {
  const [open, scenes] = await Promise.all([loadEngine(), fetchScenes()]);
  return { open, scenes: () => scenes };
}

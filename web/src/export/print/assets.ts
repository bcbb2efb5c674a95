/** Synchronous access to the engine and the scenes. Builds that contain both use inline-assets.ts instead. */

import { freshGlue } from 'wasm-engine/glue';
import wasmAddress from 'wasm-engine/wasm';
import { beside } from '../../engine/compile';
import { instanceOf } from '../../engine/instance';
import type { Glue, Instance, Scenario } from '../../engine/types';
import { blockingFetch } from './blocking-fetch';

export interface Assets {
  readonly open: () => Instance;
  readonly scenes: () => Readonly<Record<string, Scenario>>;
}

let module: WebAssembly.Module | undefined;
let scenes: Record<string, Scenario> | undefined;

/** Nothing is fetched until one of the returned functions is called. */
export const prepareAssets = async (): Promise<Assets> => ({
  open: () => instanceOf<Glue>(freshGlue, (module ??= new WebAssembly.Module(blockingFetch(beside(wasmAddress))))),
  scenes: () =>
    (scenes ??= JSON.parse(new TextDecoder().decode(blockingFetch(beside('./scenes.json')))) as Record<
      string,
      Scenario
    >),
});

/** Replaces read.ts in the single file, which has no WebAssembly file beside it. */

import wasmAddress from 'wasm-engine-trace/wasm';
import { LoadError } from '../../engine/load-error';
import { WRONG } from '../../i18n/en/argument-errors';

export const checkSize = (): void => undefined;

export const readRecording = (): Promise<never> => Promise.reject(new LoadError(WRONG.alone(wasmAddress)));

/** Gives each running server the value that its own state machine has for one key: x, or else the first key of any store. */

import type { Run } from '../engine/run';
import { WORDS } from '../i18n/format';
import { READABLE, shorten } from './entry-values';
import type { Scene, ServerItem } from './scene';

/** The key that the page's buttons and lessons write. */
const USUAL_KEY = 'x';
/** The engine returns a store as a whole. With more keys, that would slow the frames. */
const KEYS_MAX = 200;
/** In characters: a key and the whole text in a disc, and a key or value in the server's label. */
const LENGTH_MAX = { key: 4, disc: 8, label: 40 } as const;

type Store = ReadonlyMap<string, string>;
type Source = Pick<Run, 'isRecorded' | 'server'>;

export class StoreValues {
  /** By server. */
  private readonly cache = new Map<number, { lastApplied: number; store: Store }>();
  private version = 0;
  private run: Source | undefined;
  /** The applied index at which a store of this run had too many keys. */
  private tooLargeAt = Infinity;

  /** `version` must change whenever an applied index may stand for another state. */
  fill(scene: Scene, run: Source, version = 0): void {
    if (run !== this.run) this.tooLargeAt = Infinity;
    if (run !== this.run || version !== this.version) this.cache.clear();
    [this.run, this.version] = [run, version];
    if (scene.picture?.values === false) return;
    // A recording has no stores, and the meaning of its commands is unknown.
    if (run.isRecorded || scene.servers.count > READABLE.serversMax) return;
    const servers = scene.servers.items.slice(0, scene.servers.count);
    const stores: Store[] = [];
    for (const server of servers) {
      if (server.lastApplied < this.tooLargeAt) stores.push(this.storeOf(server, run));
      if (server.lastApplied >= this.tooLargeAt) return;
    }
    const hasUsualKey = stores.some((store) => store.has(USUAL_KEY));
    const key = hasUsualKey ? USUAL_KEY : stores.flatMap((store) => [...store.keys()]).sort()[0];
    if (key === undefined) return;
    for (const [at, server] of servers.entries()) if (server.up) server.stored = textsOf(key, stores[at]?.get(key));
  }

  private storeOf({ id, lastApplied }: ServerItem, run: Source): Store {
    let cached = this.cache.get(id);
    // A crash sets lastApplied to 0, and so ends the cached store too.
    if (cached?.lastApplied !== lastApplied) {
      cached = { lastApplied, store: new Map(Object.entries(run.server(id)?.store ?? {})) };
      this.cache.set(id, cached);
      if (cached.store.size > KEYS_MAX) this.tooLargeAt = lastApplied;
    }
    return cached.store;
  }
}

function textsOf(key: string, value: string | undefined): ServerItem['stored'] {
  const [shortKey, longKey] = [shorten(key, LENGTH_MAX.key), shorten(key, LENGTH_MAX.label)];
  // On a disc, "no x" would seem to contradict a log that holds x=1.
  if (value === undefined) return { disc: '', label: WORDS.server.unset(longKey) };
  const spaced = `${shortKey} = ${value}`;
  return {
    disc: spaced.length < LENGTH_MAX.disc ? spaced : shorten(`${shortKey}=${value}`, LENGTH_MAX.disc),
    label: `${longKey} = ${shorten(value, LENGTH_MAX.label)}`,
  };
}

import type { Standing } from './run';
import type { Session } from './session';
import { type LinkConfig, type Settings, settingsOf } from './fault-settings';

/** The state of a run at this moment, and what is set in it. */
export function readSettings(session: Pick<Session, 'cluster' | 'simulation'>): { state: Standing; settings: Settings } {
  const state = session.cluster.standing();
  return { state, settings: session.cluster.settings?.(state) ?? settingsOf(state, session.simulation.options(), decodeLinks(session.simulation.links())) };
}

/** Reads the lanes in the order of `Playground::links` in raft-wasm. */
export function decodeLinks(lanes: Uint32Array): LinkConfig[] {
  const links: LinkConfig[] = [];
  let at = 0;
  const next = (): number => lanes[at++] as number;
  while (at < lanes.length) {
    const link = { from: next(), to: next(), delay_us_min: next(), delay_us_max: next(), delay_tail_us: next(), loss_ppm: next(), duplicate_ppm: next(), in_order: next() > 0 };
    const flap = { up_us: next(), down_us: next() };
    links.push({ ...link, flap: flap.up_us > 0 ? flap : null });
  }
  return links;
}

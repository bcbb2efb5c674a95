/** What is set in a run at a moment: links, servers and messages, as the engine reports them. */

import type { Standing } from './run';
import type { WorldOptions } from './types';

/** What one direction of a link does to messages. */
export interface LinkSetting {
  readonly delay_us_min: number;
  readonly delay_us_max: number;
  readonly delay_tail_us: number;
  readonly loss_ppm: number;
  readonly duplicate_ppm: number;
  readonly in_order: boolean;
}

export interface Flap {
  readonly up_us: number;
  readonly down_us: number;
}

/** The configuration of one direction of a link. */
export interface LinkConfig extends LinkSetting {
  readonly from: number;
  readonly to: number;
  readonly flap: Flap | null;
}

/** One direction of a link. */
export interface LinkNow extends LinkConfig {
  readonly cut: boolean;
  readonly walled: boolean;
}

export interface DiskSetting {
  readonly us_min: number;
  readonly us_max: number;
  readonly lies: boolean;
}

export interface ServerNow {
  readonly id: number;
  readonly up: boolean;
  readonly paused: boolean;
  readonly stepUs: number;
  readonly disk: DiskSetting;
  readonly ratePpm: number;
}

export interface Settings {
  /** Set if the run has no settings for disks, clocks and processing. */
  readonly networkOnly?: true;
  readonly links: readonly LinkNow[];
  readonly servers: readonly ServerNow[];
  readonly held: number;
  readonly walls: number;
  /** What the run began with. */
  readonly link: LinkSetting;
  readonly disk: DiskSetting;
}

export const CLOCK_RATE = 1_000_000;
const FIELDS = ['delay_us_min', 'delay_us_max', 'delay_tail_us', 'loss_ppm', 'duplicate_ppm', 'in_order'] as const;

/** A setting and nothing besides. */
export const linkOf = (from: LinkSetting): LinkSetting => {
  const { delay_us_min, delay_us_max, delay_tail_us, loss_ppm, duplicate_ppm, in_order } = from;
  return { delay_us_min, delay_us_max, delay_tail_us, loss_ppm, duplicate_ppm, in_order };
};

export const sameLink = (a: LinkSetting, b: LinkSetting): boolean => FIELDS.every((field) => a[field] === b[field]);
export const sameDisk = (a: DiskSetting, b: DiskSetting): boolean => a.us_min === b.us_min && a.us_max === b.us_max && a.lies === b.lies;

const key = (from: number, to: number): string => `${from} ${to}`;

export function settingsOf(state: Standing, options: WorldOptions, configs: readonly LinkConfig[]): Settings {
  const link = linkOf(options);
  const cut = { hand: new Set<string>(), wall: new Set<string>() };
  for (const { from, to, by } of state.links_cut) cut[by].add(key(from, to));
  const links = configs.map((config): LinkNow => {
    const at = key(config.from, config.to);
    return { ...config, cut: cut.hand.has(at), walled: cut.wall.has(at) };
  });
  const servers = state.servers.map(({ id, up, paused, step_ms, disk, clock }): ServerNow => {
    const us = (ms: number): number => Math.round(ms * 1000);
    return { id, up, paused: up && paused, stepUs: us(step_ms), disk: { us_min: us(disk.ms_min), us_max: us(disk.ms_max), lies: disk.lies }, ratePpm: clock.rate_ppm };
  });
  const held = state.messages_in_flight.filter((message) => message.held).length;
  return { links, servers, held, walls: state.walls.length, link, disk: { us_min: options.disk_us_min, us_max: options.disk_us_max, lies: false } };
}

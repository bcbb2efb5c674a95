/** A growing recording with the faults that a trace does not show: walls, cuts, link settings, positions and pauses. */

import { type LinkSetting, type Settings, settingsOf } from '../fault-settings';
import type { Frame } from '../frame';
import { RecordedRun } from '../recording/recorded-run';
import type { Recording } from '../recording/types';
import { Refusal } from '../refusal';
import type { Standing } from '../run';
import type { ClusterState, WorldOptions } from '../types';
import type { Action, Wiring, WiringView } from './types';

/** A list of inputs, and the number of them that are in force. Lists share the objects of their common beginning. */
export type WiredInputs = readonly [inputs: readonly { readonly input: Action }[], count: number];

const encoder = new TextEncoder();

export abstract class WiredRun extends RecordedRun {
  override readonly endUs = Infinity;
  /** The inputs that the wiring has taken, and its state then. */
  private wired: { readonly inputs: WiredInputs[0]; readonly count: number; readonly view: WiringView } | undefined;

  /** `link` is the initial setting of all links. */
  constructor(
    engine: Recording,
    memory: { readonly buffer: ArrayBuffer },
    protected wiring: Wiring,
    protected link: LinkSetting,
  ) {
    super(engine, memory);
  }

  override look(): Frame {
    this.wiringView();
    return super.look();
  }

  override state(): ClusterState {
    return this.withFaults(() => super.state());
  }

  override standing(): Standing {
    return this.withFaults(() => super.standing());
  }

  override settings(state: Standing): Settings {
    const options = { ...this.link, disk_us_min: 0, disk_us_max: 0 } as WorldOptions;
    return { ...settingsOf(state, options, this.wiringView().links), networkOnly: true };
  }

  /** The inputs of the viewed moment. */
  protected abstract wiredInputs(): WiredInputs;

  protected wire(input: Action): void {
    this.wiring.apply(input);
  }

  /** Call it when the recording has lost its picture of the faults. */
  protected rewire(): void {
    this.wired = undefined;
  }

  /** The faults at this moment. Also updates the recording's picture of them. */
  private wiringView(): WiringView {
    const [inputs, count] = this.wiredInputs();
    const { wired, wiring } = this;
    const taken = wired?.count ?? 0;
    const continues = wired !== undefined && taken <= count && wired.inputs[taken - 1] === inputs[taken - 1];
    if (continues && taken === count) return wired.view;
    if (!continues) wiring.reset();
    for (const { input } of inputs.slice(continues ? taken : 0, count)) this.wire(input);
    this.changing().show_wiring(wiring);
    this.wired = { inputs, count, view: JSON.parse(wiring.view()) as WiringView };
    return this.wired.view;
  }

  private withFaults<T extends Standing>(read: () => T): T {
    const { walls, links_cut, paused } = structuredClone(this.wiringView());
    const state = read();
    const servers = state.servers.map((server) => ({ ...server, paused: server.up && paused.includes(server.id) }));
    return { ...state, servers, walls, links_cut };
  }
}

/** Returns false if the recording rejects the line as impossible for any Raft. */
export function push(recording: Recording, line: string): boolean {
  try {
    recording.push(encoder.encode(`${line}\n`));
    return true;
  } catch (error) {
    if (error instanceof Refusal) return false;
    throw error;
  }
}

/** The run that an element's plain attributes make, and what they say once a run has begun. */

import { shown, wholeNumber } from '../engine/argument-checks';
import { LIMITS } from '../engine/frame-layout';
import { refuse } from '../engine/refusal';
import type { Scenario, WorldOptions } from '../engine/types';
import { WRONG } from '../i18n/en/argument-errors';
import { isOn, setSwitch } from '../ui/switch-attribute';

const SNAPSHOT_EVERY_MAX = 1_000_000;

/** Servers, seed and options. */
export function scenarioFromAttributes(element: HTMLElement): Scenario {
  const attribute = (name: string, min: number, max: number, otherwise: number): number => {
    const text = element.getAttribute(name);
    if (Number.isNaN(Number(text))) throw refuse(RangeError, WRONG.wholeNumber(name, shown(text), min, max));
    return text === null ? otherwise : wholeNumber(name, Number(text), min, max);
  };
  const options = {
    pre_vote: isOn(element, 'pre-vote'),
    check_quorum: isOn(element, 'check-quorum'),
    lease_reads: isOn(element, 'lease-reads'),
    snapshot_every: attribute('snapshot-every', 0, SNAPSHOT_EVERY_MAX, 0),
  };
  return { servers: attribute('servers', 1, LIMITS.servers, 5), seed: attribute('seed', 0, LIMITS.seed, 1), options };
}

/** What the attributes say of the rules follows the run. */
export function tellOptions(element: HTMLElement, { pre_vote = false, check_quorum = false, lease_reads = false, snapshot_every = 0 }: Partial<WorldOptions>): void {
  setSwitch(element, 'pre-vote', pre_vote);
  setSwitch(element, 'check-quorum', check_quorum);
  setSwitch(element, 'lease-reads', lease_reads);
  if (snapshot_every > 0) element.setAttribute('snapshot-every', String(snapshot_every));
  else element.removeAttribute('snapshot-every');
}

/** The run of a figure's tag as lines of text. They hold what happens, and nothing of how it is drawn. */

import type { Attributes, FigureGlue, InputControl, Picture, Server } from '../src/figure/data';
import { Playback } from '../src/figure/playback';

export interface UsedTag {
  readonly attributes: Attributes;
  /** The reader's inputs, each with its server or its place of the wall. */
  readonly inputs?: readonly (readonly [InputControl, number])[];
}

/** The virtual time after each input, and before the first. */
const PAUSE_US = 1_000_000;

/** For example `leader 2 [1:x=1 2:x=2?]`, where the second entry is not committed. */
function serverText({ role, term, snapshot, log }: Server): string {
  const entries = log.map((entry) => `${entry.term}:${entry.text}${entry.committed ? '' : '?'}`);
  if (snapshot > 0) entries.unshift(`snapshot:${snapshot}`);
  return `${role ?? 'down'} ${term} [${entries.join(' ')}]`;
}

function pictureText({ servers, cuts, acknowledged, violated, harm }: Picture): string {
  const facts = [
    servers.map(serverText).join(', '),
    cuts.length > 0 && `cut ${cuts.map((link) => link.join('-')).join(' ')}`,
    acknowledged.length > 0 && `acknowledged ${acknowledged.join(' ')}`,
    violated,
    harm?.kind,
  ];
  return facts.filter(Boolean).join('; ');
}

/** The state at the start, at each step, at the end, and after each input. */
export function runOf(glue: FigureGlue, { attributes, inputs = [] }: UsedTag): string[] {
  const playback = new Playback(glue, attributes);
  const { view, steps, controls, quorums, is_live, first_us, last_us } = playback.outline;
  const lines = [quorums ? `${view}, quorums ${quorums.write} and ${quorums.election}` : view];
  const note = (name: string): void => {
    const { at_us, pictures } = playback.moment;
    lines.push(`${name} at ${at_us}: ${pictures.map(pictureText).join(' | ')}`);
  };
  note('start');
  for (const step of controls.steps ? steps.keys() : []) {
    playback.goToStep(step);
    note(`step ${step + 1}`);
  }
  playback.goTo(is_live ? first_us + PAUSE_US : last_us);
  note('end');
  for (const [control, number] of inputs) {
    playback.act(control, number);
    playback.goTo(playback.moment.at_us + PAUSE_US);
    note(control);
  }
  playback.free();
  return lines;
}

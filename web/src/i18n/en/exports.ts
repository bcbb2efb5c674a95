/** The texts of what is taken from the page into notes and slides. */

import { timeText } from '../format';
import { plural } from './grammar';
import { spoken } from '../registry';

export const EXPORTS = spoken('exports', {
  head: 'For notes and slides',
  stage: { png: 'Stage as PNG', svg: 'Stage as SVG' },
  diagram: { png: 'Diagram as PNG', svg: 'Diagram as SVG' },
  picturesTell: 'Saves the current view: PNG at double resolution, or scalable SVG.',
  noStage: 'The cluster is still loading.',
  noDiagram: 'Open the Diagram tab first: the picture shows its visible range.',
  printTells: 'Ctrl P prints the stage, logs and diagram, in light colours and without buttons.',
  presentTells: 'A large stage with few controls, for stepping through bookmarks.',
  mermaid: {
    copy: 'Copy as Mermaid',
    save: 'Save as Mermaid',
    tells: 'Mermaid: a sequence diagram as text. It covers the diagram’s visible range, or the latest events up to this moment.',
    copied: 'The sequence diagram is copied.',
    notCopied: 'The browser did not allow copying: save it instead.',
    message: (name: string, term: number) => `${name} term ${term}`,
    lost: ', lost',
    blocked: ', blocked',
    leftOut: (rows: number) => `${plural(rows, 'earlier row is', 'earlier rows are')} left out`,
  },
  noCanvas: 'the browser provides no canvas',
  noPicture: 'the browser could not make the picture',
  film: {
    head: 'Animation',
    from: 'From',
    to: 'To',
    speed: 'Speed',
    begin: 'the beginning',
    now: 'this moment',
    before: (us: number) => (us < 1_000_000 ? `${us / 1_000} ms before` : `${us / 1_000_000} s before`),
    save: 'Save as GIF',
    stop: 'Stop export',
    tells: 'The stage as a looping GIF, 960 by 600, for slides, notes and chats.',
    long: (seconds: number, pictures: number) => `${Number(seconds.toFixed(1))} s in ${plural(pictures, 'frame', 'frames')}.`,
    empty: 'The range is empty: choose a start before the end.',
    tooLong: (seconds: number, most: number, fits: string) =>
      `The GIF would last ${Math.round(seconds)} s; expected at most ${most} s. ${fits ? `It fits at ${fits}, or choose a shorter range.` : 'Choose a shorter range.'}`,
    making: (percent: number) => `Creating the GIF: ${percent} %.`,
    tooLarge: (megabytes: number, seconds: number) => `The GIF would be larger than ${megabytes} MB: its first ${seconds} s reach that limit. Choose a shorter range or a higher speed.`,
    notMade: (why: string) => `Could not create the GIF: ${why}.`,
    stopped: 'GIF export stopped.',
    caption: (seed: number, time: string) => `Raft, seed ${seed} · ${time}`,
  },
  trace: {
    save: 'Save trace',
    tells: 'Trace: all events up to this moment, one per line, for raft-sim check. The first export loads an extra module.',
    writes: 'Replaying the run to write the trace …',
    busy: 'A trace is being written.',
    tooLong: (megabytes: number) => `The trace is longer than ${megabytes} MB: raft-sim run --trace writes one of any length from the saved run.`,
    notSaved: (why: string) => `Could not save the trace: ${why}.`,
  },
  saved: (name: string) => `${name} is saved.`,
  notSaved: (why: string) => `Could not save the picture: ${why}.`,
  stageAt: (seed: number, us: number) => `Raft, seed ${seed}: the stage at ${timeText(us)}`,
  diagramAt: (seed: number, from: number, to: number) => `Raft, seed ${seed}: space-time diagram from ${timeText(from)} to ${timeText(to)}`,
});

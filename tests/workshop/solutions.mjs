// Correct solutions of "Build your own Raft". None of them ships in the site.
import { readFileSync, readdirSync } from 'node:fs';

const folder = new URL('solutions/', import.meta.url);

export const SOLUTIONS = readdirSync(folder).filter((name) => /\.(js|py)$/.test(name));

export const solution = (name) => readFileSync(new URL(name, folder), 'utf8').replaceAll('\r\n', '\n');

/** reference.js as it stands after a stage. */
export function atStage(source, stage) {
  const kept = source.split('\n').flatMap((line) => {
    const [mark = '', from = 1, to = Infinity] = / \/\/(\d+)(?:-(\d+))?$/.exec(line) ?? [];
    return stage >= from && stage <= to ? [line.slice(0, line.length - mark.length)] : [];
  });
  return kept.join('\n').replace(/\n{3,}/g, '\n\n');
}

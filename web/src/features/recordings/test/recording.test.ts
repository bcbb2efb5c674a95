import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Format } from '../../../engine-data';
import { EventFeed } from '../../../engine/event-feed';
import { nextSpeed } from '../../../engine/player';
import { sliderToSpeed } from '../../../shell/speed-slider';
import type { FORMATS } from '../../../engine/recording/types';
import { isScenario } from '../../../storage/file';
import { Model } from '../../../views/diagram/model';
import { SourceText } from '../source-text';

function read(bytes: Uint8Array, chunk: number): SourceText {
  const text = new SourceText();
  text.startFile('a.log');
  for (let at = 0; at < bytes.length; at += chunk)
    text.push(bytes.subarray(at, at + chunk), at + chunk >= bytes.length);
  return text;
}

test('lines keep their numbers in every encoding, line ending and chunk size', () => {
  const lines = ['first', '', 'Vote 领导者 (a.*)', 'last vote'];
  for (const ending of ['\n', '\r\n']) {
    for (const whole of [lines.join(ending), lines.join(ending) + ending]) {
      const wide = Buffer.from(`\ufeff${whole}`, 'utf16le');
      for (const bytes of [Buffer.from(whole), Buffer.from(`\ufeff${whole}`), wide, Buffer.from(wide).swap16()]) {
        for (const chunk of [2, 3, 7, 1_000]) {
          const text = read(bytes, chunk);
          assert.deepEqual(
            [1, 2, 3, 4, 5].map((line) => text.line({ file: 0, line })),
            [...lines, undefined],
          );
          assert.deepEqual(
            [...text.search('VOTE')].flat().map(({ line }) => line),
            [3, 4],
          );
          assert.deepEqual([...text.search('.*')].flat(), [{ file: 0, line: 3 }]);
        }
      }
    }
  }
});

test('scenarios, broken ones included, are told from traces and logs by content', async () => {
  for (const text of [
    '{"version":1}\n',
    '{\n  "options": {}\n}\n',
    '{"version":1',
    '```json\n{"version":1}\n```\n',
    '// Three servers\n{"servers":3}',
    '[]',
    '{"version":1,"options":{}\n}',
    '{"options":{}\n,"version":1}',
    '{"inputs":[\n{"at_us":1}\n]}',
  ]) {
    assert.equal(await isScenario(new Blob([text])), true, text);
  }
  for (const text of [
    '{"raft_trace":1}',
    '{"us":1}\r\n{"us":2}',
    '{"us":1}\nPASS',
    '```\n{"us":1}\n{"us":2}\n```',
    '=== RUN\n{"raft_trace":1}',
    '[INFO] raft',
    '[1] up',
    '[\n  {\n    "line": "up"',
    '{\n  "events": [',
    '{S1} up',
  ]) {
    assert.equal(await isScenario(new Blob([text])), false, text);
  }
});

test('the slider and the keys reach the lower speed limit of a recording', () => {
  assert.equal(sliderToSpeed(0, 1e-5), 1e-5);
  assert.equal(nextSpeed(0.001, false, 1e-5), 0.0005);
  assert.equal(nextSpeed(0.001, false), 0.001);
});

/** Compiles only while the page lists every format of the engine. */
export const UNLISTED_FORMATS: Record<Exclude<Format, (typeof FORMATS)[number]>, never> = {};

test('the diagram shows text lines and unreceived messages, and drops them for the next recording', () => {
  const records = [
    { number: 1, time_us: 1, kind: 'recorded', trace: 'note', server: 2 },
    { number: 2, time_us: 2, kind: 'sent', message: 2, from: 1, to: 2, unreceived: true },
  ];
  const feed = new EventFeed((after) => new Model(after));
  const run = { count: 2, timeUs: 2, livedUs: 9, branch: 0, generation: 1, runs: 1, playing: false };
  feed.catchUp(run, () => records);
  assert.deepEqual([feed.model.marks[0]?.kind, feed.model.messages[0]?.fate], ['note', 'unreceived']);
  feed.catchUp({ ...run, count: 0, timeUs: 0, generation: 2, runs: 2 }, () => []);
  assert.deepEqual([feed.model.marks, feed.model.messages], [[], []]);
});

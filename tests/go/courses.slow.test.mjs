// Each course's Raft at every stage, and its planted bugs. own-raft-check.mjs has the long searches.
import { test } from 'node:test';
import { FIXTURES, checkPlanted, checkStage } from './courses.mjs';
import { ONLY_LONG } from './support.mjs';

for (const { course, STAGES, PLANTED } of FIXTURES) {
  for (const stage of STAGES) test(`${course} passes: ${stage.name}`, () => checkStage(stage, 1));
  for (const bug of PLANTED) test(`${course} is found: ${bug.name}`, bug.isLong ? ONLY_LONG : {}, () => checkPlanted(bug));
}

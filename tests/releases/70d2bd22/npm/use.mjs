// Uses what this release added to `render` and the plugins. It throws at the first fault.
// The test copies this folder into a project that has the packages raft-playground and markdown-it, and runs it there.
import assert from 'node:assert/strict';
import markdownIt from 'markdown-it';
import markdownItPlugin from 'raft-playground/markdown-it';
import { render } from 'raft-playground/render';

const BLOCK = 'logs: (1, x=7) leader term 1 / - / ?\nS1 <-> S2 append after 0\nmark S2 1: copied\n';

assert.match(render(BLOCK).svg, /x=7.*copied/s);

const PANELS = 'servers: 3\nview: logs\nstep: all\nelect S1; write x=1; write x=2; write x=3; write x=4\n';
const shapeOf = ({ width, height }) => height / width;
assert.ok(shapeOf(render(PANELS, { width: 400, height: 150 })) < shapeOf(render(PANELS, { width: 400 })), 'height');

const md = markdownIt().use(markdownItPlugin);
const hasFigure = (words) => md.render(`\`\`\`${words}\n${BLOCK}\`\`\`\n`).includes('<raft-figure ');
for (const words of ['Raft', 'raft,ignore', '{raft}', '{#vote .raft}']) assert.ok(hasFigure(words), words);
assert.ok(!hasFigure('text raft'));

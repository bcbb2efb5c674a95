// Uses `render` and the plugins of the npm package. It throws at the first fault.
// The test copies this folder into a project that has the packages raft-playground and markdown-it, and runs it there.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import markdownIt from 'markdown-it';
import markdownItPlugin from 'raft-playground/markdown-it';
import marpEngine from 'raft-playground/marp';
import remarkPlugin from 'raft-playground/remark';
import { render } from 'raft-playground/render';

const BLOCK = 'servers: 3\ncaption: One write.\n\nelect S1; write x=1\n';
const WRONG = 'servers: 3\ncrash S9\n';
const WITH_FILE = 'src: run.json\nview: logs\n';
const OPTIONS = { width: 400, lang: 'zh-Hans', playground: 'https://raft.example/' };
const CHINESE = /\p{Script=Han}/u;

const fenced = (block) => `\`\`\`raft\n${block}\`\`\`\n`;
const fileOf = (name) => new URL(import.meta.resolve(`raft-playground/${name}`));

function checkRender() {
  const { html, svg, alt, caption, attributes, width, height, link } = render(BLOCK, OPTIONS);
  assert.match(html, /^<div[^>]*><raft-figure [ -~]*<svg[^>]* slot="still"[ -~]*One write\.<\/raft-figure><\/div>$/);
  assert.match(svg, /<svg[^>]* xmlns="http:\/\/www\.w3\.org\/2000\/svg"/);
  assert.match(alt, CHINESE);
  assert.deepEqual([caption, attributes.servers], ['One write.', '3']);
  assert.ok(width > 0 && width <= 400 && height > 0);
  assert.ok(link.startsWith('https://raft.example/#r='));

  const { mistake, line } = render(WRONG);
  assert.deepEqual([mistake.includes('S9'), line], [true, 2]);
  assert.equal(render(WITH_FILE).src, 'run.json');
  assert.equal(render(WITH_FILE, { source: readFileSync('run.json', 'utf8') }).attributes.servers, '4');
  assert.throws(() => render(7));
}

function checkMarkdownIt() {
  const md = markdownIt().use(markdownItPlugin, OPTIONS);
  const html = md.render(`${fenced(BLOCK)}\n\`\`\`js\nlet other;\n\`\`\`\n`);
  assert.match(html, /<raft-figure .*slot="still".*One write\./);
  assert.match(html, / lang="zh-Hans"/);
  assert.match(html, / playground="https[^"]*raft\.example/);
  assert.match(html, /<code class="language-js">let other;/);
  assert.match(md.render(fenced(WITH_FILE), { path: 'notes.md' }), /<raft-figure [^>]*servers="4"/);
  assert.throws(() => md.render(`Text.\n\n${fenced(WRONG)}`, { path: 'notes.md' }), /notes\.md:5: /);
}

/** The tree and the file have the members that remark gives a plugin. */
function checkRemark() {
  const file = { path: 'notes.md', fail: (reason) => assert.fail(reason) };
  const transformed = (lang, value) => {
    const code = { type: 'code', lang, value, position: { start: { line: 3, column: 1 } } };
    const tree = { type: 'root', children: [{ type: 'blockquote', children: [code] }] };
    remarkPlugin(OPTIONS)(tree, file);
    return tree.children[0].children[0];
  };
  const { hName, hProperties, hChildren } = transformed('raft', BLOCK).data;
  assert.deepEqual([hName, hProperties.lang, hProperties.playground], ['raft-figure', 'zh-Hans', OPTIONS.playground]);
  assert.ok(hChildren.some(({ properties }) => properties?.slot === 'still'));
  assert.ok(hChildren.some(({ value }) => value === 'One write.'));
  assert.equal(transformed('raft', WITH_FILE).data.hProperties.servers, '4');
  assert.equal(transformed('js', BLOCK).type, 'code');
  assert.throws(() => transformed('raft', WRONG), /notes\.md:5: /);
}

/** `core` has the members of Marp Core that an engine gets. Marp CLI passes it only to a function without a prototype. */
function checkMarp() {
  const md = markdownIt();
  const core = { use: md.use.bind(md), render: (text, env) => ({ html: md.render(text, env) }) };
  assert.equal(marpEngine.prototype, undefined);
  const { html } = marpEngine({ marp: core }, OPTIONS).render(fenced(BLOCK));
  assert.match(html, /<raft-figure [^>]*lang="zh-Hans"/);
  assert.ok(html.includes(readFileSync(fileOf('figure/iife'), 'utf8')), 'the deck contains the script');
}

checkRender();
checkMarkdownIt();
checkRemark();
checkMarp();
for (const name of ['render', 'markdown-it', 'remark', 'marp'])
  assert.ok(existsSync(fileOf(`raft-figure.${name}.d.ts`)), `the types of ${name}`);
// Running this script takes seconds. The Python package does that.
assert.match(readFileSync(fileOf('raft-figure.render.iife.js'), 'utf8'), /\bRaftFigure\s*=/);

// Uses what this release added to the element, and <raft-figure> in each of its forms, and reports each check to the test.
// The test provides `reportResult` and `reduceMotion`.
const place = document.querySelector('#place');

function same(found, expected, what) {
  const [one, other] = [found, expected].map((value) => JSON.stringify(value));
  if (one !== other) throw new Error(`${what} is ${one}; expected ${other}`);
}

/** Waits for a truthy result. An error counts as "not yet". */
async function until(what, find) {
  for (const end = Date.now() + 60_000; Date.now() < end; await new Promise((resolve) => setTimeout(resolve, 20))) {
    const found = await Promise.resolve().then(find).catch(() => undefined);
    if (found) return found;
  }
  throw new Error(`not within 60 s: ${what}`);
}

async function check(name, act) {
  const why = await act().then(() => undefined, (error) => String(error));
  await window.reportResult({ name, why });
}

async function element(attributes = {}) {
  const made = document.createElement('raft-playground');
  for (const [name, value] of Object.entries({ loading: 'eager', ...attributes })) made.setAttribute(name, value);
  place.firstElementChild?.dispose?.();
  place.replaceChildren(made);
  await made.ready;
  return made;
}

function frame(attributes) {
  const made = Object.assign(document.createElement('iframe'), { width: 900, height: 700, ...attributes });
  place.replaceChildren(made);
  return made;
}

await window.reduceMotion();

const partOf = (host, name) => host.shadowRoot.querySelector(`[part~="${name}"]`);
/** index.html gives this style to each new part. */
const styledPart = (host, name) => until(`the part ${name}`, () => getComputedStyle(partOf(host, name)).outlineOffset === '91px');
const lostWrite = await (await fetch('/release/scenarios/lost-write.json')).json();

await check('change', async () => {
  const cluster = await element({ change: 'always-truncate' });
  same(cluster.change, 'always-truncate', 'the property');
  await until('the changed line', () => cluster.shadowRoot.textContent.includes('this.log.length ='));
  cluster.change = 'fixed-timeout';
  same(cluster.getAttribute('change'), 'fixed-timeout', 'the attribute');
});

await check('the frame: change', async () => {
  place.firstElementChild?.dispose?.();
  const made = frame({ src: '/dist/embed.html?change=always-truncate' });
  const text = () => made.contentDocument.querySelector('raft-playground').shadowRoot.textContent;
  await until('the changed line', () => text().includes('this.log.length ='));
});

await check('the part play', async () => {
  const cluster = await element({ controls: 'none', autoplay: '' });
  await styledPart(cluster, 'play');
});

await check('the part violation', async () => {
  const cluster = await element();
  cluster.reset(lostWrite);
  cluster.advance(60_000);
  await styledPart(cluster, 'violation');
});

await check('readonly allows reset and setState, also with a scenario of version 2', async () => {
  const [run] = await (await fetch('/release/runs.json')).json();
  const cluster = await element({ readonly: '' });
  cluster.reset({ version: 2, servers: 4 });
  same(cluster.state().servers.length, 4, 'the servers');
  await cluster.setState(run.state);
  same(cluster.state().fingerprint, run.fingerprint, 'the fingerprint');
});

await check('theme="auto" follows the colour of the text', async () => {
  for (const [color, scheme] of [['white', 'dark'], ['black', 'light']]) {
    place.style.color = color;
    const cluster = await element({ theme: 'auto' });
    await until(scheme, () => getComputedStyle(cluster).colorScheme === scheme);
  }
  place.firstElementChild.dispose();
});

const SCRIPT = 'elect S1; write x=1';
const STEPS = `<raft-figure servers="3" view="logs" controls="steps" step="1" do="${SCRIPT}">A caption</raft-figure>`;

async function figure(tag) {
  place.innerHTML = tag;
  await place.firstElementChild.ready;
  return place.firstElementChild;
}

/** `find` returns a figure like `STEPS`. */
async function checkSteps(find) {
  await until('the figure', () => find().ready.then(() => true));
  const made = find();
  same(made.textContent, 'A caption', 'the caption');
  const moves = ['previous', 'next', 'next', 'next', 'previous'].map((method) => made[method]());
  same(moves, [false, true, true, false, true], 'the results of previous() and next()');
}

await check('a figure: ready, next and previous', async () => {
  const made = await figure(STEPS);
  await checkSteps(() => made);
});

await check('a figure: parts, playground and lang', async () => {
  const made = await figure('<raft-figure controls="crash-leader" playground="/elsewhere/" lang="zh-Hans">A caption</raft-figure>');
  for (const name of ['drawing', 'controls', 'button', 'tools', 'link', 'caption']) await styledPart(made, name);
  same(new URL(partOf(made, 'link').href).pathname, '/elsewhere/', 'the link');
  same(/\p{Script=Han}/u.test(partOf(made, 'button').textContent), true, 'whether the button is Chinese');
  await styledPart(await figure('<raft-figure do="dance S1"></raft-figure>'), 'mistake');
});

await check('a figure: src, and the slot still', async () => {
  place.innerHTML = '<raft-figure src="/release/scenarios/version-2.json"><svg slot="still" width="9" height="9"></svg></raft-figure>';
  const [made, still] = place.querySelectorAll('*');
  same(still.checkVisibility(), true, 'whether the still shows at first');
  await made.ready;
  await styledPart(made, 'drawing');
  same(still.checkVisibility(), false, 'whether the still shows afterwards');
});

const TRAITS = { servers: 3, view: 'logs', controls: 'steps', step: 1, do: SCRIPT, caption: 'A caption' };
const figureIn = (made) => () => made.contentDocument.querySelector('raft-figure');

await check('a figure: the frame', () => checkSteps(figureIn(frame({ src: `/dist/figure.html?theme=dark&${new URLSearchParams(TRAITS)}` }))));

await check('a figure: the classic script', () => checkSteps(figureIn(frame({ srcdoc: `<script src="/dist/raft-figure.iife.js" defer></script>${STEPS}` }))));

await check('a figure: the widget', async () => {
  const { default: widget } = await import('/dist/raft-figure.widget.js');
  const traits = { ...TRAITS, next_index: true };
  place.replaceChildren();
  widget.render({ el: place, model: { get: (name) => traits[name], on() {}, off() {} } });
  await checkSteps(() => place.querySelector('raft-figure[next-index]'));
});

await check('file names', async () => {
  for (const name of ['figures.html', 'raft-figure.d.ts', 'invent-raft.html', 'invent-raft.zh-Hans.html'])
    same((await fetch(`/dist/${name}`)).status, 200, `the status of ${name}`);
});

await window.reportResult({ done: true });

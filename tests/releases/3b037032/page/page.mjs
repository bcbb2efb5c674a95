// Uses what this release added to <raft-figure>, its classic script and the element, and reports each check to the test.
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

/** Resolves to the figure that this HTML is or becomes. */
async function figure(html) {
  place.innerHTML = html;
  const made = await until('the figure', () => place.querySelector('raft-figure'));
  await made.ready;
  return made;
}

const partOf = (host, name) => host.shadowRoot.querySelector(`[part~="${name}"]`);
/** Several elements can have the same part. */
const textsOf = (host, name) => [...host.shadowRoot.querySelectorAll(`[part~="${name}"]`)].map((part) => part.textContent);
const shows = (host, name, text) => until(`${text} in the part ${name}`, () => textsOf(host, name).join().includes(text));

await window.reduceMotion();

await check('the classic script turns code blocks into figures', async () => {
  const block = 'servers: 3\ncontrols: steps\ncaption: A caption\nelect S1';
  const blocks = [
    `<pre><code class="language-raft">${block}</code></pre>`,
    `<div class="highlight-raft"><pre>${block}</pre></div>`,
    `<pre class="raft"><code>${block}</code></pre>`,
  ];
  for (const html of blocks) {
    const made = await figure(html);
    same([made.next(), made.next()], [true, false], `the results of next() in ${html}`);
    same(place.querySelector('pre').checkVisibility(), false, `whether the block shows in ${html}`);
  }
});

await check('names, caption and panels', async () => {
  const made = await figure('<raft-figure names="Ann Bob Cy" caption="A caption" step="all" do="elect Ann: first; crash Cy: second"></raft-figure>');
  await shows(made, 'caption', 'A caption');
  for (const text of ['Bob', 'first', 'second']) await shows(made, 'drawing', text);
});

await check('labels', async () => {
  await shows(await figure('<raft-figure view="overlap" labels="for Ann | for Bob"></raft-figure>'), 'drawing', 'for Bob');
});

await check('the part notice', async () => {
  const made = await figure('<raft-figure serrvers="3" do="elect S1"></raft-figure>');
  await until('the style of index.html', () => getComputedStyle(partOf(made, 'notice')).outlineOffset === '91px');
});

await check('the meta element gives the link, and an empty playground removes it', async () => {
  const made = await figure('<raft-figure do="elect S1"></raft-figure>');
  await until('the link', () => partOf(made, 'link').href.startsWith('https://raft.example/#r='));
  const plain = await figure('<raft-figure do="elect S1" playground=""></raft-figure>');
  same(Boolean(partOf(plain, 'link')?.checkVisibility()), false, 'whether the link shows');
});

await check('the element takes a scenario of version 3', async () => {
  const [run] = await (await fetch('/release/runs.json')).json();
  place.innerHTML = '<raft-playground loading="eager"></raft-playground>';
  const cluster = place.firstElementChild;
  await cluster.ready;
  cluster.reset(await (await fetch('/release/scenarios/version-3.json')).json());
  cluster.advance(run.time_ms);
  same(cluster.state().fingerprint, run.fingerprint, 'the fingerprint');
  cluster.dispose();
});

await check('file names', async () => {
  const names = ['raft-figure.render.js', 'raft-figure.render.iife.js', 'raft-figure.render.d.ts'];
  for (const name of [...names, 'keep-raft-running.html', 'keep-raft-running.zh-Hans.html', 'manual/index.html'])
    same((await fetch(`/dist/${name}`)).status, 200, `the status of ${name}`);
});

await window.reportResult({ done: true });

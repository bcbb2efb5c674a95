// Uses what this release added to the element and to <raft-figure>, and reports each check to the test.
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

/** Like `same`, but a later build may add fields to an object. */
function has(found, expected, what) {
  if (expected === null || typeof expected !== 'object') return same(found, expected, what);
  if (Array.isArray(expected)) same(found?.length, expected.length, `the length of ${what}`);
  for (const [name, value] of Object.entries(expected)) has(found?.[name], value, `${what}.${name}`);
}

const json = async (path) => (await fetch(path)).json();

async function clusterOf(scenario) {
  place.innerHTML = '<raft-playground loading="eager"></raft-playground>';
  const cluster = place.firstElementChild;
  await cluster.ready;
  cluster.pause();
  cluster.reset(scenario);
  return cluster;
}

await window.reduceMotion();
const { messages, violation } = await json('state.json');

await check('each kind of message has its fields', async () => {
  const cluster = await clusterOf(await json('/release/scenarios/every-message.json'));
  for (const { time_ms, message } of messages) {
    cluster.advance(time_ms - cluster.state().time_ms);
    has(cluster.state().messages_in_flight.find(({ id }) => id === message.id), message, message.name);
  }
  cluster.dispose();
});

await check('a violation has details', async () => {
  const cluster = await clusterOf(violation.scenario);
  cluster.advance(1000);
  has(cluster.state().violation.details, violation.details, 'details');
  cluster.dispose();
});

await check('the classic script draws a block with arrows and marks', async () => {
  const block = 'logs: (1, x=7) leader term 1 / - / ?\ncontrols: steps\nS1 &lt;-> S2 append after 0\nmark S2 1: copied';
  place.innerHTML = `<pre><code class="language-raft">${block}</code></pre>`;
  const figure = await until('the figure', () => place.querySelector('raft-figure'));
  await figure.ready;
  while (figure.next());
  const drawn = () => [...figure.shadowRoot.querySelectorAll('[part~="drawing"]')].map((part) => part.textContent).join();
  for (const text of ['x=7', 'copied']) await until(`${text} in the drawing`, () => drawn().includes(text));
});

await check('file names', async () => {
  for (const name of ['summary.html', 'summary.zh-Hans.html'])
    same((await fetch(`/dist/${name}`)).status, 200, `the status of ${name}`);
});

await window.reportResult({ done: true });

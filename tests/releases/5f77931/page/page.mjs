// Uses what this release added to the element, the frame and the site, and reports each check to the test.
// The test provides `reportResult`, `reduceMotion`, and `pressInLesson` for an answer's number or "next".
const place = document.querySelector('#place');
const TRACE = '/release/traces/hashicorp.violated.jsonl';
const LESSON = '/release/lessons/mine.lesson.md';

function same(found, expected, what) {
  const [one, other] = [found, expected].map((value) => JSON.stringify(value));
  if (one !== other) throw new Error(`${what} is ${one}; expected ${other}`);
}

/** Waits for a truthy result. An error counts as "not yet". */
async function until(what, find) {
  for (const end = Date.now() + 20_000; Date.now() < end; await new Promise((resolve) => setTimeout(resolve, 20))) {
    const found = await Promise.resolve().then(find).catch(() => undefined);
    if (found) return found;
  }
  throw new Error(`not within 20 s: ${what}`);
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

const elementIn = (parent) => until('the element', () => parent.contentDocument.querySelector('raft-playground'));
const partOf = (cluster, name) => cluster.shadowRoot.querySelector(`[part~="${name}"]`);
const shows = (cluster, text) => until(text, () => partOf(cluster, 'lesson').textContent.includes(text));
const opened = (cluster) => until('a lesson', () => partOf(cluster, 'lesson'));
const violated = (cluster) => until('the violation', () => cluster.state().violation.property === 'Election Safety');

async function styled(cluster, name, blue) {
  const part = await until(`the part ${name}`, () => partOf(cluster, name));
  same(getComputedStyle(part).outlineColor, `rgb(9, 9, ${blue})`, `the colour of ${name}`);
}

await window.reduceMotion();

await check('holds, and the expectations of a scenario', async () => {
  const cluster = await element();
  const expect = [{ at_us: 1_000_000, holds: 'leaders = 1' }, { holds: 'unanswered = 0' }];
  cluster.reset({ servers: 3, seed: 1, expect });
  same([cluster.scenario().expect, JSON.parse(cluster.exportScenario()).expect], [expect, expect], 'expect');
  cluster.advance(1000);
  cluster.propose('x=1');
  cluster.advance(1000);
  same(await cluster.holds("unanswered = 0 and all(S: S.value('x') = '1')"), true, 'a true expression');
  same(await cluster.holds('leaders = 2'), false, 'a false expression');
  same(await cluster.holds('leaders =').catch((error) => error.name), 'TypeError', 'an invalid expression');
});

await check('captions', async () => {
  const cluster = await element({ captions: 'small' });
  await styled(cluster, 'caption', 1);
  cluster.captions = 'off';
  await until('no caption', () => !partOf(cluster, 'caption'));
  cluster.captions = 'large';
  await styled(cluster, 'caption', 1);
  same(cluster.getAttribute('captions'), 'large', 'the attribute');
});

await check('first-screen', async () => styled(await element({ 'first-screen': '' }), 'first-screen', 2));

await check('story, the new scenes, and assigning to scenario', async () => {
  const cluster = await element({ scenario: 'introduction', story: '', controls: 'full' });
  await styled(cluster, 'scene', 3);
  for (const name of ['leader-dies', 'two-leaders', 'split-vote', 'majority-dies', 'cut-off-leader', 'ask-follower']) {
    const { title } = cluster.scenario();
    cluster.scenario = name;
    same(cluster.getAttribute('scenario'), name, 'the attribute');
    await until(name, () => cluster.scenario().title !== title);
  }
});

await check('lesson, question and steps', async () => {
  const cluster = await element({ lesson: 'figure-8', steps: '3-5' });
  await styled(cluster, 'lesson', 4);
  await styled(cluster, 'lesson-actions', 5);
  same([cluster.lesson, cluster.steps], ['figure-8', '3-5'], 'the properties');
  Object.assign(cluster, { lesson: '', steps: '' });
  await until('no lesson', () => !partOf(cluster, 'lesson'));
  cluster.question = 'two-of-three-died';
  await opened(cluster);
});

await check('lesson-src, and the events answer, stepdone and lessondone', async () => {
  const heard = [];
  for (const type of ['answer', 'stepdone', 'lessondone'])
    document.addEventListener(type, ({ detail }) => heard.push({ type, ...detail }));
  const cluster = await element({ 'lesson-src': LESSON });
  same(cluster.lessonSrc, LESSON, 'lessonSrc');
  await shows(cluster, 'Crash S1.');
  cluster.crash(1);
  await window.pressInLesson('next');
  await window.pressInLesson(2);
  cluster.timeout(2);
  await window.pressInLesson('next');
  await until('four events', () => heard.length === 4);
  const expected = [
    { type: 'stepdone', step: 1, shown: false },
    { type: 'answer', step: 2, answer: 2, correct: true, attempt: 1 },
    { type: 'stepdone', step: 2, shown: false },
    { type: 'lessondone' },
  ];
  for (const [at, event] of expected.entries())
    for (const [name, value] of Object.entries({ lesson: 'mine', ...event })) same(heard[at][name], value, name);
  same(/^raft\d+-[\w-]+$/.test(heard[3].code), true, 'whether the code is one word');
});

await check('src opens a trace', async () => violated(await element({ src: TRACE })));

await check('the frame: lesson parameters, holds and lesson events', async () => {
  const made = frame({ src: `/dist/embed.html?lesson-src=${LESSON}&steps=2&lang=zh-Hans&captions=off` });
  const messages = [];
  addEventListener('message', ({ data, source }) => source === made.contentWindow && messages.push(data));
  async function ask(command, ...values) {
    made.contentWindow.postMessage({ raftPlayground: 1, id: command, command, arguments: values }, '*');
    return (await until(`the reply to ${command}`, () => messages.find(({ reply }) => reply === command))).result;
  }
  await until('ready', () => messages.some(({ event }) => event === 'ready'));
  await shows(await elementIn(made), '三台中的两台');
  same(await ask('holds', 'servers = 3'), true, 'holds');
  await ask('listen', 'answer', 'stepdone', 'lessondone');
  await window.pressInLesson(2);
  await ask('timeout', 2);
  await window.pressInLesson('next');
  await until('lessondone', () => messages.some(({ event }) => event === 'lessondone'));
  const events = messages.filter(({ detail }) => detail?.lesson === 'mine').map(({ event }) => event);
  same(events, ['answer', 'stepdone', 'lessondone'], 'the events');
});

await check('the page: ?trace=', async () => violated(await elementIn(frame({ src: `/dist/index.html?trace=${TRACE}` }))));

await check('the page: ?trace, PING, PONG and raftTrace', async () => {
  const made = frame({ src: '/dist/index.html?trace' });
  let answered = false;
  addEventListener('message', ({ data }) => (answered ||= data === 'PONG'));
  await until('PONG', () => (made.contentWindow.postMessage('PING', '*'), answered));
  const buffer = await (await fetch(TRACE)).arrayBuffer();
  made.contentWindow.postMessage({ raftTrace: { buffer, title: 'A report' } }, origin);
  await violated(await elementIn(made));
});

await check('the classic script loads its lessons', async () => {
  const script = '<script src="/dist/raft-playground.iife.js"></script>';
  const srcdoc = `<!doctype html>${script}<raft-playground lesson="terms" loading="eager"></raft-playground>`;
  await opened(await elementIn(frame({ srcdoc })));
});

await check('the single file with lessons', async () => {
  await opened(await elementIn(frame({ src: '/dist/raft-playground.lessons.html?question=odd-number' })));
});

await check('the widget with lessons', async () => {
  const made = frame({ srcdoc: '<!doctype html><div></div>' });
  const el = await until('the frame', () => made.contentDocument.querySelector('div'));
  // The widget defines the element itself, so it needs a document without the module.
  const { default: widget } = await made.contentWindow.eval('import("/dist/raft-playground.lessons.widget.js")');
  const traits = { lesson_src: LESSON, steps: '2' };
  const model = { get: (name) => traits[name], set() {}, on() {}, off() {}, save_changes() {}, send() {} };
  const end = widget.render({ model, el, signal: new AbortController().signal });
  await shows(await elementIn(made), 'Two of three');
  end();
});

await check('the new files of the site', async () => {
  const names = ['html', 'iife.js', 'widget.js'].map((ending) => `raft-playground.lessons.${ending}`);
  for (const name of [...names, 'go/manifest.json'])
    same((await fetch(`/dist/${name}`)).status, 200, `the status of ${name}`);
});

await window.reportResult({ done: true });

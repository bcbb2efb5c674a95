import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { ACTION_HELP } from '../src/i18n/en/action-help';
import type { PaletteItem } from '../src/commands/palette/items';
import { learningItems, withKeywords, worksheetItem } from '../src/commands/palette/learning-items';
import { matching } from '../src/commands/palette/rank';
import type { LessonIndex } from '../src/controller/course';
import type { Scenario } from '../src/engine/types';
import { ACTION_NAMES } from '../src/i18n/en/actions';
import { FEATURES } from '../src/i18n/en/features';
import { OWN_OFFER } from '../src/i18n/en/own-raft-offer';
import { RULES } from '../src/i18n/en/rules';
import { type SceneName, STORIES } from '../src/i18n/en/stories';
import { SWITCHES } from '../src/i18n/en/setup';
import { WORDS } from '../src/i18n/format';
import { firstOf, speakLanguage } from '../src/i18n/languages';

type Row = readonly [expected: string, english: string, chinese: string];

/** The 25 most frequent questions about Raft, and the result that answers each. */
const QUESTIONS: readonly Row[] = [
  ['question:odd-number', 'Why an odd number of nodes? Why not two?', '为什么节点数要是奇数？两个不行吗？'],
  [
    'question:two-of-three-died',
    'Two of three died: why does the last one not carry on alone?',
    '三个节点挂了两个，最后一个为什么不能独自继续？',
  ],
  ['question:nobody-takes-over', 'The leader died and nobody takes over. Why?', '主节点挂了却没有节点接管，为什么？'],
  [
    'question:old-term-entry',
    'Why is an old-term entry on a majority not yet committed (Figure 8)?',
    '为什么旧任期的日志项在大多数节点上还不算提交？',
  ],
  [
    'question:commit-then-crash',
    'The leader commits and crashes before telling anyone. Is the entry lost?',
    '领导人提交后没来得及通知就宕机，日志项会丢失吗？',
  ],
  [
    'question:inherited-entries',
    'Can a new leader hold uncommitted entries, and what becomes of them?',
    '新领导人会有未提交的条目吗？',
  ],
  [
    'scene:cut-off-leader',
    'What happens to writes taken by the cut-off old leader?',
    '被隔开的旧领导者收到的写请求会怎样？',
  ],
  [
    'question:huge-term',
    'A node comes back with a huge term: why does it upset the leader?',
    '节点带着很大的任期号回来，为什么干扰主节点？',
  ],
  [
    'question:pre-vote-or-check-quorum',
    'Pre-Vote or CheckQuorum: which helps with what?',
    'Pre-Vote 和 CheckQuorum 有什么用？',
  ],
  ['scene:ask-follower', 'The client asks a follower. What then?', '客户端把请求发给从节点怎么办？'],
  ['question:no-leader', 'What happens to requests while there is no leader?', '没有主节点时请求怎么办？'],
  ['question:write-timed-out', 'My write timed out. Was it done? May I retry?', '写请求超时了，能重试吗？'],
  ['question:stale-read', 'Can I read stale data from an old leader or a follower?', '从节点会读到旧数据吗？'],
  ['question:empty-entry', 'Why does a new leader write an empty entry?', '为什么新 leader 要写空日志？'],
  [
    'question:four-indexes',
    'commitIndex, lastApplied, matchIndex, nextIndex: what is the difference?',
    'matchIndex 和 nextIndex 的区别',
  ],
  ['question:late-reply', 'A reply arrives late or twice. What breaks?', '回复迟到或者重复会有什么问题？'],
  ['question:who-can-win', 'Given these logs, who can win?', '这些日志里谁能获胜？'],
  ['question:vote-twice', 'May a node vote twice in one term? What is votedFor for?', '节点在一个任期可以投票两次吗？'],
  [
    'question:candidate-meets-leader',
    'A candidate hears from a leader of its own term, but the logs differ. What now?',
    '候选者收到同任期领导人的消息但日志不同怎么办？',
  ],
  [
    'question:which-timeouts',
    'Which timeouts should I choose? Why does my leader keep changing?',
    '超时时间如何设置？主节点为什么频繁切换？',
  ],
  ['question:split-for-ever', 'Can votes split for ever?', '会永远平票吗？'],
  [
    'question:removed-server',
    'Why does a removed or re-added node disturb the cluster?',
    '移除的节点为什么会干扰集群？',
  ],
  ['question:wiped-disk', "I wiped a node's disk and let it rejoin. Is that safe?", '清空磁盘后重新加入安全吗？'],
  [
    'question:after-restart',
    'After a restart, what is replayed, and what must be on disk?',
    '重启后回放什么？哪些必须持久化？',
  ],
  ['question:flaky-lab', 'Why does my lab fail one run in a hundred?', '为什么我的实验跑一百次会失败一次？'],
];

const EVERYDAY_WORDS: readonly Row[] = [
  ['action:part', 'partition', '分区'],
  ['scene:two-leaders', 'network partition', '网络分区'],
  ['action:crash', 'kill', '杀死'],
  ['action:add-server', 'node', '节点'],
  ['scene:leader-dies', 'die', '挂了'],
  ['scene:leader-dies', 'leader dies', '主节点宕机'],
  ['scene:majority-dies', 'quorum lost', '失去法定人数'],
  ['scene:split-vote', 'split', '分裂'],
  ['scene:two-leaders', 'two leaders', '两个领导者'],
  ['scene:two-leaders', 'split brain', '脑裂'],
  ['action:slower', 'slow motion', '慢动作'],
  ['action:present', 'full screen', '全屏'],
  ['action:present', 'slides', '幻灯片'],
  ['scene:leader-dies', 'how long does an election take?', '选举要多久？'],
];

const TOPICS: readonly Row[] = [
  ['lesson:figure-8', 'figure 8', '图 8'],
  ['lesson:asked-twice', 'exactly once', '幂等'],
  ['lesson:lease', 'slow clock', '慢时钟'],
  ['lesson:joint-consensus', 'joint consensus', '联合共识'],
];

/** Queries whose first result matters. */
const FIRST_RESULTS: readonly Row[] = [
  ['action:own-raft', 'raft.go', 'raft.go'],
  ['action:own-raft', '6.824', '6.824'],
  ['action:own-raft', '6.5840', '6.5840'],
  ['action:own-raft', 'debug', '调试'],
  ['action:own-raft', 'test my implementation', '测试我的实现'],
  ['action:own-raft', 'MIT lab', 'MIT 实验'],
  ['action:own-raft', 'my code', '我的代码'],
  ['action:worksheet', 'worksheet', '练习题'],
  ['scene:leader-dies', 'leader fails', '领导者故障'],
];

const speak = (tag: string): Promise<unknown> => speakLanguage(firstOf([tag]), true);

function shippedIndex(): LessonIndex {
  const read = (path: string): string => readFileSync(`../lessons/${path}`, 'utf8');
  const title = (path: string): string => /^# (.*)/m.exec(read(`${path}.lesson.md`))?.[1] ?? '';
  const summaries = (folder: string, names: readonly string[]): LessonIndex['lessons'] =>
    Object.fromEntries(
      names.map((name) => [
        name,
        {
          title: { en: title(`${folder}/${name}/${name}`), 'zh-Hans': title(`${folder}/${name}/${name}.zh-Hans`) },
          minutes: 1,
        },
      ]),
    );
  const course = JSON.parse(read('course.json')) as LessonIndex['course'];
  const questionList = JSON.parse(read('questions.json')) as LessonIndex['questionList'];
  return {
    course,
    questionList,
    lessons: summaries(
      '.',
      course.chapters.flatMap(({ lessons }) => lessons),
    ),
    questions: summaries('questions', questionList.questions),
  };
}

/** The page's actions, settings, scenes and lessons in the current language. `opened` collects what they open. */
function pageItems(hasLessons = true, opened: string[] = []): PaletteItem[] {
  const item = (kind: PaletteItem['kind'], id: string, name: string, about = ''): PaletteItem => ({
    id: `${kind}:${id}`,
    kind,
    name,
    about,
    keys: [],
    refusal: null,
    run: () => undefined,
  });
  const scenes = (Object.keys(STORIES) as SceneName[]).map((name) => ({
    name,
    scenario: JSON.parse(readFileSync(`../scenarios/${name}.json`, 'utf8')) as Scenario,
  }));
  return withKeywords([
    ...(Object.keys(ACTION_NAMES) as (keyof typeof ACTION_NAMES)[]).map((id) =>
      item('action', id, ACTION_NAMES[id], ACTION_HELP[id]),
    ),
    ...Object.entries(RULES.list).map(([id, [name, about]]) => item('setting', id, name, about)),
    ...Object.entries(SWITCHES.list).map(([id, { tells }]) => item('setting', id, id, tells)),
    ...Object.entries({ ...FEATURES.switches, ...FEATURES.sizes }).flatMap(([id, it]) =>
      typeof it === 'string' ? [] : item('setting', id, it.name, it.tells),
    ),
    item('action', 'own-raft', OWN_OFFER.head, OWN_OFFER.about),
    worksheetItem(false, () => undefined),
    item('view', 'tab-server', WORDS.panels.server),
    ...learningItems(scenes, hasLessons ? shippedIndex() : undefined, (event, name) => opened.push(`${event} ${name}`)),
  ]);
}

function misses(rows: readonly Row[], column: 1 | 2, top: number): string[] {
  const items = pageItems();
  return rows.flatMap((row) => {
    const found = matching(row[column], items)
      .slice(0, top)
      .map(({ id }) => id);
    return found.includes(row[0]) ? [] : `${row[column]} finds ${found.join()}`;
  });
}

for (const [language, tag, column] of [
  ['English', 'en', 1],
  ['Chinese', 'zh-Hans', 2],
  ['English on the Chinese page', 'zh-Hans', 1],
] as const) {
  test(`each of the 25 frequent questions finds its answer first, in ${language}`, async () => {
    await speak(tag);
    assert.deepEqual(misses(QUESTIONS, column, 1), []);
  });

  test(`own code, the worksheet and a failing leader are found first, in ${language}`, async () => {
    await speak(tag);
    assert.deepEqual(misses(FIRST_RESULTS, column, 1), []);
  });

  test(`the scenes of Figure 8 have distinct descriptions, and the plain one leads, in ${language}`, async () => {
    await speak(tag);
    const scenes = matching(column === 1 ? 'figure 8' : '图 8', pageItems()).filter(({ id }) =>
      id?.startsWith('scene:figure-8'),
    );
    assert.equal(scenes[0]?.id, 'scene:figure-8');
    assert.equal(new Set(scenes.map(({ about }) => about)).size, 3);
  });

  test(`everyday words find their lesson, scene or action among the first three results, in ${language}`, async () => {
    await speak(tag);
    assert.deepEqual(misses([...EVERYDAY_WORDS, ...TOPICS], column, 3), []);
  });
}

test('a question that is also a scene is listed once, and opens its lesson or, in a build without lessons, its story', async () => {
  await speak('en');
  const opened: string[] = [];
  for (const hasLessons of [true, false]) {
    for (const { name, run } of pageItems(hasLessons, opened)) if (name === 'What if the vote is split?') run();
  }
  assert.deepEqual(opened, ['openLesson vote-is-split', 'openScene split-vote']);
});

test('an unrelated question finds nothing', async () => {
  await speak('zh-Hans');
  for (const query of [
    'what is the weather like today?',
    'no such thing',
    '今天天气怎么样',
    'constructor',
    'zq '.repeat(100_000),
  ])
    assert.deepEqual(matching(query, pageItems()), []);
});

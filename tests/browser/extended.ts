/**
 * The browser tests that CI has no time for: spec files, each with patterns for the titles of its tests.
 * They run with their feature, and under `RAFT_TEST_LONG=1`. A test that no longer matches is back in the slow tier.
 *
 * List no test of tests/releases/ or of security, and leave each feature a test that opens and uses it.
 */
type Table = Record<string, readonly RegExp[]>;

/** The slow tier makes the same check on other lessons, views, devices, browsers or files. */
const REPEATS: Table = {
  accessibility: [/axe finds nothing with learners/, /at the side at (640|768|1920)/],
  'course-notes': [/prints its moment: classic script/],
  documents: [/figures.html shares the section/],
  'essay-page': [
    /laptop axe finds nothing/,
    /axe finds nothing in the second essay/,
    /laptop no block of the text moves/,
  ],
  'feature-list': [/raft-playground\.(lessons|widget)\./],
  'first-minute': [/1280 px, zh-CN/, /390 px, en-GB/],
  'front-page': [
    /(laptop|sideways), zh-CN/,
    /(phone|sideways), en-GB (every step|a lesson)/,
    /laptop, en-GB every step/,
  ],
  guides: [/(?<!a lesson): every item/],
  lessons: [/keep their room: (?!Elections)/],
  'lessons-manual': [/completes figure-8/, /by keyboard .*partition/, /by touch .*split-vote/],
  'lessons-phone': [/are in view: (?!Elections)/],
  'lessons-random': [/unannounced violation/],
  'not-loaded': [/host dropped, a link from code/],
  pointing: [/picked by click/],
  'recorded-leaderships': [/durations for logs\/(cases|etcd.|nats-debug|nomad|kraft-3)/],
  story: [/when the wall is: by finger/],
  tour: [/in WebKit (typing four lines|a change of Raft)/, /in Firefox the gallery saves/, /in Firefox a lesson opens/],
  views: [
    /has room \(at 200 %\)/,
    /axe finds nothing: the (menu of|checks|evidence|clients|faults|help|rules|lessons|search)/,
    /axe finds nothing: (a story on two stages|two branches side by side|sharing|what else|where to go)/,
    /axe finds nothing: (a server’s state|the bookmarks|two branches on two stages)/,
  ],
};

/** Tests without a browser check their verdicts. These add how the page shows them. */
const SEARCHES: Table = {
  'change-raft': [/errors in the code end/, /a harmless edit is searched on/],
  'exhaustive-search': [/the shortest story is the command’s/],
  'own-raft': [/"Find a bug" names the property/, /a finding says whether it loses a write/],
  student: [/Figure 8: an entry/],
  'violation-search': [/a stale read is found/, /the search behind Break Raft/],
  workshop: [
    /the solution, cut down to a stage/,
    /a violation leads to the run/,
    /a stall opens at a typical step/,
    /a random schedule that fails/,
  ],
};

/** Long walks through the site, waits in real time, and builds of their own. */
const LONG_WAYS: Table = {
  'fault-walk': [/each screen has a way on/],
  'first-minute': [/each of the six questions/],
  frameworks: [/in development and in production/],
  guides: [/the same places in all guides/],
  'host-page': [/in a tab behind another/],
  'navigation-walk': [/random walk/],
  practise: [/a test begins with the missed line/],
  'site-header': [/two clicks from every other/],
  'site-links': [/the preview lacks only/],
  views: [/has room \(320 pixels wide\)/],
};

/** Costly side paths of a feature. CI has no other browser test for most of them. */
const SIDE_PATHS: Table = {
  accessibility: [
    /every shortcut works/,
    /axe finds nothing in (sharing|the past)/,
    /axe finds nothing when a property/,
  ],
  'break-raft-list': [/a rule without a story/],
  calm: [/the numbers of an explanation/],
  'change-raft': [
    /a story is copied as text/,
    /the numbers of a quorum/,
    /Back and a reload return to the code/,
    /who has passed the course/,
    /without the file of the full code/,
    /a question in a host page/,
    /the editor completes/,
  ],
  'course-notes': [/has the caption that its author saw/],
  depth: [/the bar with Play cuts no control/, /a lesson shows the view/],
  documents: [/theme and language hold/],
  'exhaustive-search': [/axe finds nothing/, /it ends where nothing is left/],
  exports: [/whatever the window/],
  'figure-command': [/random notes have the same figures/],
  'front-page': [/a later visit plays on/],
  grid: [/once scrolling rests/],
  guides: [/a link to a moment of a lesson/],
  laboratory: [/without workers/, /a lesson hides the form/],
  language: [
    /whatever is open is of the other language/,
    /a broken property is told/,
    /what is looked for is found in Chinese/,
  ],
  learn: [/a scene that was seen to its end/, /an embedded element opens Learn/],
  lessons: [/missed questions return/],
  'lessons-help': [/the tour ends with/, /a learner who waits/],
  'offline-use': [
    /after opening (a stage|a recording|a chapter)/,
    /an update reaches an essay/,
    /answers 503/,
    /after opening a lesson/,
    /with a full cache/,
    /a chapter that is not cached/,
  ],
  'own-raft': [/other code replaces edits/],
  'playback-painting': [/after each kind of change/],
  pointing: [/each kind of point/],
  practise: [/a reload in a story/, /offered for review/],
  'practise-server': [/a mistake leads to its story/],
  presenter: [/an address presents a scene/],
  progress: [/missed lines are listed/, /a full storage stays/],
  recordings: [/a trace too long to view/],
  search: [/panels, scenes and settings/],
  'site-header': [/the keyboard opens each page/],
  slides: [/a frame that stays stands still/],
  'small-element': [/a story leaves the stage/],
  solver: [/the quiz explains a mistake/],
  'solver-reads': [/the answer is accessible/],
  strokes: [/by mouse loops, arcs/, /with one finger each label/],
  student: [/deposed unknowingly/],
  time: [/with whatever view is open/],
  'violation-search': [
    /axe finds nothing/,
    /with one worker and with three/,
    /a story is copied as a link/,
    /in another language the search goes on/,
  ],
  workshop: [
    /an edit replays/,
    /a laptop shows 17 lines/,
    /a stall opens at the step/,
    /a pass has a note/,
    /Code and the search lead here/,
  ],
  'workshop-code': [
    /a notice outlasts the runs/,
    /another tab and a full storage/,
    /unfinished work that an edit removes/,
  ],
};

export const EXTENDED = [REPEATS, SEARCHES, LONG_WAYS, SIDE_PATHS].flatMap((table) => Object.entries(table));

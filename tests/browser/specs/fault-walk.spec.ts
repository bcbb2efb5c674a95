/** Random walks through the places, with typing, while the storage, the cache and the host fail. */
import { DIST } from '../dist';
import { EDITORS, Learner } from '../fault-walk';
import { withFaultyHost } from '../faulty-host';
import { test } from '../page';
import { type Pick, picker } from '../picker';
import { PLACES } from '../places';

const WALKS = Number(process.env['RAFT_TEST_WALKS'] ?? 1);
/** The link to typed logs would replace the solver's notes, as the user has asked. */
const STOPS = [...Object.values(PLACES).filter((place) => place !== PLACES.logs), ...EDITORS];

test.use({
  serviceWorkers: 'allow',
  contextOptions: { reducedMotion: 'reduce' },
  expected: [/^request failed|^HTTP (404|503)|Failed to load resource|bad HTTP response|fetching the script/],
});

type Move = [name: string, act: () => unknown];

/** Each walk has every fault once, and types into every editor. */
function movesOf(learner: Learner, pick: Pick): Move[] {
  const times = (count: number, move: Move): Move[] => Array.from({ length: count }, () => move);
  return [
    ['full storage', () => learner.fillStorages()],
    ['full cache', () => learner.fillCache()],
    ['dropped network', () => learner.breakHost('dropped')],
    ['503', () => learner.breakHost('unavailable')],
    ['update', () => learner.breakHost('updated')],
    ['browser repaired', () => learner.repairBrowser()],
    ['host repaired', () => learner.repairHost()],
    ...EDITORS.map((editor): Move => ['type', () => learner.type(editor)]),
    ...times(2, ['type and reload', () => learner.type(pick(EDITORS)).then(() => learner.reload())]),
    ...times(6, ['link', () => learner.visit(pick(STOPS))]),
    ['reload', () => learner.reload()],
  ];
}

for (let seed = 1; seed <= WALKS; seed += 1) {
  test(`no typed text is lost without a question, and each screen has a way on: walk ${seed}`, ({ page }) =>
    withFaultyHost(DIST, async (host) => {
      const pick = picker(seed);
      const learner = new Learner(page, host, pick);
      const moves = movesOf(learner, pick);
      await learner.begin(pick(STOPS), seed % 2 === 1);
      while (moves.length > 0) {
        const move = pick(moves);
        moves.splice(moves.indexOf(move), 1);
        learner.log.push(move[0]);
        await move[1]();
      }
      await learner.end();
      if (WALKS > 1) console.log(`walk ${seed}: ${learner.log.join(', ')}`);
    }));
}

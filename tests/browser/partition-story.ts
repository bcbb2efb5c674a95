/**
 * The README's first step: elect, cut off the leader, write to both sides, see only the majority commit, and heal.
 * Every action is real input on a visible control. The element's methods only read the state and advance the time.
 */
import type { Locator } from '@playwright/test';
import { committedOf, expect, leaderOf, type Playground, type Point, test, valuesOf } from './page';
import { loopRound } from './strokes.mjs';

/** In virtual time. It allows for many split votes. */
const WITHIN_MS = 10_000;
/** "Write" numbers its values. */
const MINORITY_WRITE = 'x=1';
const MAJORITY_WRITE = 'x=2';

export interface Pointer {
  press(control: Locator): Promise<void>;
  draw(path: readonly Point[]): Promise<void>;
}

export const mouse = (playground: Playground): Pointer => ({
  press: (control) => control.click().then(() => playground.settled()),
  draw: (path) => playground.drawByMouse(path),
});

export const finger = (playground: Playground): Pointer => ({
  press: (control) => control.tap().then(() => playground.settled()),
  draw: (path) => playground.drawByTouch(path),
});

const labelOf = ({ host }: Playground, server: number): Locator =>
  host.locator(`.group-label[aria-label*="S${server}"]`);

/** The loop starts sideways, below the server: in notes, a finger that starts up or down scrolls. */
async function circle(playground: Playground, pointer: Pointer, server: number): Promise<void> {
  await playground.settled();
  const centre = await playground.serverCentre(server);
  const diameter = await playground.server(server).evaluate((disc) => disc.getBoundingClientRect().width);
  await pointer.draw(loopRound(centre, centre, 0.8 * diameter, { from: 0.25, steps: 12 }));
}

/** A side's label has a button where there is room. Otherwise, the bar below the stage writes to the selected server. */
async function writeTo(playground: Playground, pointer: Pointer, leader: number): Promise<void> {
  const writeHere = labelOf(playground, leader).getByRole('button');
  if (await writeHere.isVisible()) return pointer.press(writeHere);
  await pointer.press(playground.server(leader));
  await pointer.press(playground.host.locator('.deck').getByRole('button', { name: /^Write/ }));
}

/** Plays the story on five servers that have started by themselves, and leaves the run paused. */
export async function playPartitionStory(playground: Playground, pointer: Pointer): Promise<void> {
  const button = (name: string): Locator => playground.host.getByRole('button', { name, exact: true });

  const oldLeader = await test.step('the cluster elects a leader', async () => {
    await expect.poll(() => playground.time(), 'the run starts by itself').toBeGreaterThan(0);
    await pointer.press(button('Pause'));
    return (await playground.elect()).id;
  });

  await test.step('a loop cuts off the leader', async () => {
    await circle(playground, pointer, oldLeader);
    await expect(labelOf(playground, oldLeader)).toContainText('1 of 5');
  });

  const newLeader = await test.step('the majority elects another leader', async () => {
    const state = await playground.advanceUntil(
      ({ servers }, cutOff) => {
        const majority = servers.filter(({ id }) => id !== cutOff);
        return majority.some(({ id }) => majority.every(({ leader }) => leader === id));
      },
      WITHIN_MS,
      { argument: oldLeader },
    );
    await playground.settled();
    return leaderOf(state)?.id ?? 0;
  });

  await test.step('both sides accept a write, and only the majority commits', async () => {
    await writeTo(playground, pointer, oldLeader);
    await writeTo(playground, pointer, newLeader);
    await playground.advance(300);
    for (const server of (await playground.state()).servers) {
      const expected =
        server.id === oldLeader
          ? { log: [MINORITY_WRITE], committed: [] }
          : { log: [MAJORITY_WRITE], committed: [MAJORITY_WRITE] };
      expect({ log: valuesOf(server), committed: committedOf(server) }, `S${server.id}`).toEqual(expected);
    }
    await expect(labelOf(playground, oldLeader)).toContainText('1 of 5: waits');
    await expect(labelOf(playground, newLeader)).toContainText('4 of 5: commits');
  });

  await test.step('after Heal, all logs are equal and the minority’s write is gone', async () => {
    await pointer.press(button('Heal'));
    const { servers, violation } = await playground.advanceUntil(
      ({ servers }) => new Set(servers.map(({ commit_index }) => commit_index)).size === 1,
      WITHIN_MS,
    );
    for (const server of servers) {
      expect(server.log, `S${server.id}`).toEqual(servers[0]?.log);
      expect(valuesOf(server)).toEqual([MAJORITY_WRITE]);
      expect(committedOf(server)).toEqual([MAJORITY_WRITE]);
    }
    expect(violation).toBeNull();
    await expect(labelOf(playground, oldLeader)).toBeHidden();
  });
}

// Paths for a pointer: shared by the tests, the benchmark and the README's animation.

/** @typedef {import('./geometry').Point} Point */

/**
 * An oval that keeps `margin` pixels from two points, which may be the same. `turns` below 1 leave it open.
 * @param {Point} one
 * @param {Point} other
 * @param {number} margin
 * @returns {Point[]}
 */
export function loopRound(one, other, margin, { turns = 1, from = 0, steps = 20 } = {}) {
  const tilt = Math.atan2(other.y - one.y, other.x - one.x);
  const distance = Math.hypot(other.x - one.x, other.y - one.y);
  return Array.from({ length: steps + 1 }, (_, step) => {
    const angle = 2 * Math.PI * (from + (turns * step) / steps);
    const along = (distance / 2 + margin) * Math.cos(angle);
    const across = (distance / 8 + margin) * Math.sin(angle);
    return {
      x: (one.x + other.x) / 2 + along * Math.cos(tilt) - across * Math.sin(tilt),
      y: (one.y + other.y) / 2 + along * Math.sin(tilt) + across * Math.cos(tilt),
    };
  });
}

/**
 * @param {import('@playwright/test').Locator} thing
 * @returns {Promise<Point>}
 */
export async function centreOf(thing) {
  const box = await thing.boundingBox();
  if (!box) throw new Error(`${thing} is not visible`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

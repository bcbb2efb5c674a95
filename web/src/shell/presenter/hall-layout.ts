/** The sizes of the stage in presenter mode. They follow from the smallest text that the last row can read. */

import { clamp, type Layout, layoutFor } from '../../stage/geometry';

/** As in presenter.css, the text grows on a large screen. */
const TEXT_PX = { min: 20, max: 28 } as const;
/** A disc's radius, in text sizes. Below `min`, its three lines would overlap. */
const RADIUS = { min: 1.8, max: 2.6 } as const;
/** The text size for which `Layout.unit` is 1. */
const UNIT_TEXT_PX = 13;
const SERVERS_MAX = 7;
/** Only this share of the width counts, so that the outlines of two groups fit between neighbours. */
const WIDTH_SHARE = 0.75;

/** A cluster whose discs have no room for such text keeps the usual sizes. */
export function hallLayoutFor(width: number, height: number, servers: number): Layout {
  const usual = layoutFor(width, height, servers);
  const room = Math.min(usual.floor, width * WIDTH_SHARE) * Math.min(0.11, 0.6 / servers);
  if (servers > SERVERS_MAX || room < TEXT_PX.min) return usual;
  const textMin = Math.round(clamp(Math.min(width / 30, room / RADIUS.max), TEXT_PX.min, TEXT_PX.max));
  const radius = Math.max(usual.radius, clamp(room, RADIUS.min * textMin, RADIUS.max * textMin));
  return {
    ...layoutFor(width, height, servers, radius),
    textMin,
    nameSize: Math.max(textMin, Math.round(radius * 0.46)),
    termSize: Math.max(textMin, usual.termSize),
    unit: Math.max(usual.unit, textMin / UNIT_TEXT_PX),
  };
}

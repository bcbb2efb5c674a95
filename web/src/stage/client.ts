/** Draws the client's messages, between a corner of the stage and a server. The table of logs has their results. */

import type { Run } from '../engine/run';
import type { UserRequest } from '../engine/types';
import { HARM } from '../i18n/en/harm';
import { WORDS } from '../i18n/format';
import type { Colours } from '../ui/theme';
import { clientRoute, pointsOf } from './client-route';
import { requestText, valueText, wrongReadOf } from './client-rows';
import { type Box, inBox, type Layout, type Point, squareAround } from './geometry';
import { type Anchor, clears, disc, placeLabels } from './label-places';
import { SIGNS } from './message-signs';
import { labelHeight, labelWidths, paintLabel, paintTie, stageObstacles } from './paint-labels';
import { paintSign } from './paint-messages';
import { paintedPlates, paintPlate, plateBox } from './paint-signs';
import type { Scene } from './scene';

/** A direct request and its answer take no time. They are drawn at their receiver for this long, since their effect is already there. */
const DIRECT_US = 8_000;
/** A burst of requests would hide the servers. */
const REQUESTS_MAX = 4;
/** Half the target of a sign. */
const SIGN_PX = 12;
/** Among more messages, no place is free of their signs. */
const SIGNS_AVOIDED_MAX = 50;

/** A request's latest message, where it is now. */
interface Travelling extends Anchor {
  readonly request: UserRequest;
  readonly isWrong?: boolean;
}

/** A part of the latest picture. */
interface Target {
  readonly box: Box;
  readonly request: UserRequest;
}

/** The outline of each server's group. Its `field` is negative inside it, and elsewhere the distance to it. */
export type GroupRegions = ReadonlyMap<number, { readonly field: (x: number, y: number) => number }>;

export class Client {
  private requests: readonly UserRequest[] = [];
  private wrongRead: UserRequest | undefined;
  private version = '';
  private targets: Target[] = [];

  read(run: Run, generation: number): void {
    const version = [generation, run.frame.events, run.playsOn].join();
    if (version === this.version) return;
    this.version = version;
    this.requests = run.userRequests?.().slice(-REQUESTS_MAX) ?? [];
    this.wrongRead = wrongReadOf(run, this.requests);
  }

  paint(ctx: CanvasRenderingContext2D, scene: Scene, layout: Layout, colours: Colours, regions?: GroupRegions): void {
    this.targets = [];
    if (this.requests.length === 0 || scene.withoutClient) return;
    ctx.save();
    const corner = freeCorner(ctx, layout, regions);
    const messages: Travelling[] = [];
    for (const request of this.requests) {
      const message = paintRoute(ctx, request, corner, scene, layout, colours, messages);
      if (message) messages.push({ ...message, isWrong: request === this.wrongRead });
    }
    if (messages.length > 0) {
      paintPlate(ctx, HARM.client.name, corner.x, corner.y, layout, colours);
      // The latest request is the news, so its label gets a place first.
      this.targets = paintMessages(ctx, messages.reverse(), scene, layout, colours, regions);
    }
    ctx.restore();
  }

  /** The signs and the labels. */
  get boxes(): Box[] {
    return this.targets.map(({ box }) => box);
  }

  requestAt(x: number, y: number): UserRequest | undefined {
    return this.targets.find(({ box }) => inBox(box, x, y))?.request;
  }
}

/** The place of the client's name. Within an outline, it would seem to belong to that group. Buttons have the upper right corner. */
function freeCorner(ctx: CanvasRenderingContext2D, layout: Layout, regions?: GroupRegions): Point {
  const { width, height, foot, termSize } = layout;
  const usual = { x: 2 * termSize, y: termSize };
  const low = height - foot - termSize;
  const isFree = ({ x, y }: Point): boolean =>
    !isInOtherGroup(plateBox(ctx, HARM.client.name, x, y, layout), 0, regions);
  return [usual, { x: usual.x, y: low }, { x: width - usual.x, y: low }].find(isFree) ?? usual;
}

/** Whether a sign at this place would lie on one of the plates. */
const covers = ({ x, y }: Point, plates: readonly Box[]): boolean =>
  plates.some((plate) => !clears(plate, disc(x, y, SIGN_PX)));

/** A dotted line joins the client and a server while a message travels. Returns that message. */
function paintRoute(
  ctx: CanvasRenderingContext2D,
  request: UserRequest,
  corner: Point,
  scene: Scene,
  layout: Layout,
  colours: Colours,
  placed: readonly Point[],
): Travelling | undefined {
  const server = scene.server(request.server);
  const share = (scene.timeUs - request.sent_us) / (request.arrives_us - request.sent_us || DIRECT_US);
  if (!server || share >= 1) return undefined;
  const from = { x: corner.x, y: corner.y + 0.8 * layout.termSize * Math.sign(server.y - corner.y) };
  const at = clientRoute(from, server, scene.servers.items.slice(0, scene.servers.count), layout);
  ctx.save();
  ctx.setLineDash([2, 4]);
  ctx.beginPath();
  for (const { x, y } of pointsOf(at)) ctx.lineTo(x, y);
  ctx.lineWidth = 1.5;
  ctx.strokeStyle = colours.soft;
  ctx.stroke();
  ctx.restore();

  // The sign keeps clear of the client's name and of the server.
  const margin = Math.min(0.4, SIGN_PX / Math.hypot(at(1).x - from.x, at(1).y - from.y));
  const name = plateBox(ctx, HARM.client.name, corner.x, corner.y, layout);
  let start = margin;
  while (start < 0.5 && covers(at(start), [name])) start += 0.01;
  const pointAt = (part: number): Point =>
    at(start + (1 - margin - start) * (request.message === 'request' ? part : 1 - part));
  let travelled = request.arrives_us === request.sent_us ? 1 : share;
  const taken = [...(paintedPlates.get(ctx) ?? []), ...placed.map((sign) => squareAround(sign, SIGN_PX / 2))];
  while (travelled > 0 && covers(pointAt(travelled), taken)) travelled -= 0.02;
  const [{ x, y }, ahead] = [pointAt(travelled), pointAt(travelled + 0.01)];
  const angle = Math.atan2(ahead.y - y, ahead.x - x);
  return { request, x, y, dx: Math.cos(angle), dy: Math.sin(angle) };
}

/** The full text of a message's label, then a shorter one. */
function textsOf(request: UserRequest): string[] {
  const words = HARM.client;
  const asked = requestText(request);
  if (request.message === 'request') return request.reads ? [asked] : [words.write(asked), asked];
  const result = request.reads ? valueText(request.value) : words.ok;
  const answer = request.message === 'answer' ? result : words.refusal(request.leader);
  return [asked + WORDS.sign.colon + answer, answer];
}

/** There, the label of a request to `server` would seem to be that other group's. */
export function isInOtherGroup([left, top, width, height]: Box, server: number, regions?: GroupRegions): boolean {
  const others = [...new Set(regions?.values())].filter((region) => region !== regions?.get(server));
  // A row of discs covers the label.
  const centres = [0, 0.25, 0.5, 0.75, 1].map((share) => left + height / 2 + share * (width - height));
  return others.some(({ field }) => centres.some((x) => field(x, top + height / 2) < height / 2));
}

/** The client's messages belong to no term, so they are drawn in ink. Each has a label where there is room. */
function paintMessages(
  ctx: CanvasRenderingContext2D,
  messages: readonly Travelling[],
  scene: Scene,
  layout: Layout,
  colours: Colours,
  regions: GroupRegions | undefined,
): Target[] {
  const inFlight = scene.messages.count > SIGNS_AVOIDED_MAX ? [] : scene.messages.items.slice(0, scene.messages.count);
  const places = placeLabels(
    messages.map((message) => ({
      ...message,
      urgent: false,
      avoids: (box: Box) => isInOtherGroup(box, message.request.server, regions),
      widths: labelWidths(ctx, textsOf(message.request), layout),
    })),
    {
      width: layout.width,
      height: layout.height - layout.foot,
      labelHeight: labelHeight(layout),
      obstacles: stageObstacles(ctx, scene, layout),
      signs: [...messages, ...inFlight].map(({ x, y }) => disc(x, y, SIGN_PX - 2)),
    },
  );
  const targets: Target[] = [];
  const inkOf = ({ request, isWrong }: Travelling): string =>
    isWrong ? colours.warning : request.message === 'answer' ? colours.good : colours.ink;
  for (const [at, message] of messages.entries()) {
    const { request } = message;
    const place = places[at];
    if (!place) continue;
    const ink = inkOf(message);
    paintTie(ctx, place.box, message, colours);
    paintLabel(ctx, place.box, textsOf(request)[place.text] ?? '', { fill: colours.panel, edge: ink, ink });
    targets.push({ box: place.box, request });
  }
  ctx.textAlign = 'center';
  for (const message of messages) {
    const { request, x, y } = message;
    const sign = { request: SIGNS.heartbeat, answer: SIGNS.yes, refusal: SIGNS.no }[request.message];
    paintSign(ctx, message, sign, inkOf(message), layout, colours);
    targets.push({ box: [x - SIGN_PX, y - SIGN_PX, 2 * SIGN_PX, 2 * SIGN_PX], request });
  }
  return targets;
}

import type { Point } from '../engine-data';
import type { Frame } from '../engine/frame';
import type { Session } from '../engine/session';
import type { Input, MessageRef, UserRequest } from '../engine/types';
import { type Colours, termHatch } from '../ui/theme';
import { WORDS } from '../i18n/format';
import { spokenVersion } from '../i18n/registry';
import { Client, type GroupRegions } from './client';
import { EntryValues, READABLE } from './entry-values';
import { type Box, type Layout, layoutFor } from './geometry';
import { type Gesture, PointerInput, type Target, targetAt } from './pointer-input';
import { messageAt } from './message-at';
import { MessageLabels } from './message-labels';
import { Overlay } from './overlay';
import { type Marks, paint } from './paint';
import { type Plates, paintPlates } from './paint-plates';
import { Scene } from './scene';
import { StoreValues } from './store-values';

/** The part of `UiController` that the stage calls. The controller owns the stage, so the stage cannot import it. */
export interface StageHost {
  readonly lesson: { readonly ownsRun: boolean; readonly wantsWall?: boolean } | undefined;
  /** One finger was dragged across the stage, and drew nothing. */
  swiped(): void;
  emit(name: 'gesture', gesture: Gesture): void;
  emit(name: 'readMessage', message: MessageRef): void;
  tryDispatch(input: Input): void;
  choose(server: number, add: boolean): void;
  chooseWall(wall: number): void;
  chooseNothing(): void;
  clearNotice(): void;
  removeWall(wall: number): void;
  invalidate(soon: boolean): void;
  repaint(): void;
}

/** The groups of a partition and the stroke that makes them; see views/partition/. */
export interface StagePartition {
  readonly regions: GroupRegions | undefined;
  read(): void;
  painter(colours: Colours): Marks['paintGroups'];
  paintAbove(ctx: CanvasRenderingContext2D, colours: Colours): void;
}

/** Something that is pointed at or picked, and the name of its colour. */
export interface Pointed {
  readonly point: Point;
  readonly tone: 'pointer' | 'ink' | 'warning' | 'accent';
}

/** A painter lists the boxes of its latest labels and arrows, so that no other label covers them, and what the table of logs has to mark. */
export type Painter = typeof paint & { readonly labels?: readonly Box[]; readonly arrows?: readonly Box[]; readonly pointed?: readonly Pointed[] };

/** A moving message stops at so many places on its way when motion is to be reduced. */
const REDUCED_STEPS = 5;
/** More messages than this cannot be read. Their details return at half the number, so that they do not flicker. */
const DETAILED_MAX = 100;

/** The stage: a canvas that is painted, buttons over it, and the hands that act on it. */
export class Stage {
  readonly scene = new Scene();
  readonly hands: PointerInput;
  readonly overlay: Overlay;
  layout: Layout = layoutFor(800, 600, 5);
  chosen: ReadonlySet<number> = new Set();
  chosenWall = 0;
  /** The message that has a ring, and the first claim to a label; 0 for none. */
  chosenMessage = 0;
  /** Whether more messages move than anybody can follow. */
  crowded = false;
  /** A recording replaces it, to draw what is unknown. */
  painter: Painter = paint;
  evidence: ReadonlySet<number> = new Set();
  /** The steps of an explanation that happened at each server, by their places in it. */
  explained: Plates = new Map();
  /** Plates beside servers that something else is said of. Where a server has both, the explanation's is shown. */
  plates: Plates = new Map();
  /** Set with the first gesture or cut. */
  declare partition?: StagePartition;
  readonly labels = new MessageLabels();
  private readonly client = new Client();
  private readonly stores = new StoreValues();
  /** What is pointed at elsewhere: a message's number, a server's, or 0. */
  lit = { message: 0, server: 0 };
  /** The servers whose row in the table of logs is under the pointer. */
  litRow: readonly number[] = [];
  /** Says what it is, in the language that is spoken. */
  readonly name: () => void;
  private readonly canvas: HTMLCanvasElement;
  private readonly ctx: CanvasRenderingContext2D | null;
  private readonly sizes: ResizeObserver;
  private readonly motion = matchMedia('(prefers-reduced-motion: reduce)');
  private readonly values = new EntryValues();
  private width = 800;
  private height = 600;
  private density = 1;
  private servers = 5;
  private layoutFor = layoutFor;

  constructor(
    readonly root: HTMLElement,
    readonly host: StageHost,
  ) {
    this.canvas = document.createElement('canvas');
    this.canvas.setAttribute('aria-hidden', 'true');
    const buttons = document.createElement('div');
    buttons.className = 'overlay';
    buttons.setAttribute('role', 'group');
    root.prepend(this.canvas, buttons);
    // An opaque canvas takes half the time to composite.
    this.ctx = this.canvas.getContext('2d', { alpha: false });
    this.hands = new PointerInput(root, this);
    this.overlay = new Overlay(buttons, this);
    this.name = () => buttons.setAttribute('aria-label', WORDS.stage);
    this.name();
    this.sizes = new ResizeObserver(() => {
      this.width = Math.max(1, root.clientWidth);
      this.height = Math.max(1, root.clientHeight);
      this.servers = 0;
      host.invalidate(true);
    });
    this.sizes.observe(root);
  }

  /** Replaces the function that sizes the servers and their texts. */
  useLayout(sizes: typeof layoutFor): void {
    if (sizes === this.layoutFor) return;
    this.layoutFor = sizes;
    this.servers = 0;
    this.host.invalidate(true);
  }

  /** Looks at a frame: what is drawn and what hands find is as of now. */
  look(frame: Frame): void {
    const density = devicePixelRatio || 1;
    if (this.servers !== frame.serverCount || this.density !== density) {
      this.servers = frame.serverCount;
      this.density = density;
      this.layout = this.layoutFor(this.width, this.height, frame.serverCount);
      this.canvas.width = Math.round(this.width * density);
      this.canvas.height = Math.round(this.height * density);
    }
    this.scene.guided = !!this.host.lesson?.ownsRun;
    this.scene.build(frame, this.layout, this.motion.matches ? REDUCED_STEPS : 0);
    this.overlay.place(this.scene, this.layout, this.chosenWall);
  }

  /** Labels servers and appends with their values, unless the run is too fast to read them. */
  readValues({ cluster, player, generation }: Session): void {
    // While paused, each event empties the cache: editing a disk can change a value without changing its term.
    const version = (generation + spokenVersion()) * 2 ** 32 + (player.playing ? 0 : cluster.frame.events);
    this.partition?.read();
    this.client.read(cluster, generation);
    if (!player.playing || player.speed <= READABLE.speedMax) {
      this.values.fill(this.scene, cluster, version);
      this.stores.fill(this.scene, cluster, version);
    }
  }

  paint(colours: Colours, playing: boolean): void {
    const { ctx } = this;
    if (!ctx) return;
    // The browser decides whether a finger scrolls before the page hears of it.
    this.root.classList.toggle('wants-wall', this.host.lesson?.wantsWall ?? false);
    const { hovered } = this.hands;
    const title = !colours.forced && hovered.kind === 'server' && termHatch(this.scene.server(hovered.id)?.term ?? 0) ? WORDS.server.stripes : '';
    if (this.root.title !== title) this.root.title = title;
    this.crowded = this.scene.messages.count > DETAILED_MAX / (this.crowded && playing ? 2 : 1);
    const [chosen, pointed, all] = [this.chosenMessage, this.hands.hoveredMessage || this.lit.message, !playing && !this.crowded];
    const isLabelled = (id: number): boolean => all || id === chosen || id === pointed;
    ctx.setTransform(this.density, 0, 0, this.density, 0, 0);
    this.paintOn(ctx, colours, isLabelled);
    const buttons = all ? this.buttonBoxes() : [];
    // The client's labels avoid the signs, so each painting may move them.
    const fixed = (): Box[] => [...this.client.boxes, ...(this.painter.labels ?? []), ...buttons];
    // The plates are known only once they are painted, and marks on a message have to follow its sign.
    if (all && this.labels.spread(ctx, this.scene, this.layout, fixed())) this.paintOn(ctx, colours, isLabelled);
    this.partition?.paintAbove(ctx, colours);
    this.labels.paint(ctx, this.scene, this.layout, colours, { chosen, pointed, all, lit: this.litRow, taken: [...fixed(), ...(this.painter.arrows ?? [])] });
  }

  /** The buttons that an element without a deck has in the ring's corner. */
  private buttonBoxes(): Box[] {
    return [...(this.root.closest('.page')?.querySelectorAll(':scope > :is(.lone-more, .lone-play)') ?? [])].map((button) => {
      const [stage, { x, y, width, height }] = [this.root.getBoundingClientRect(), button.getBoundingClientRect()];
      const scale = this.width / stage.width;
      return [(x - stage.x) * scale, (y - stage.y) * scale, width * scale, height * scale];
    });
  }

  /** As it is seen, on any ground. An export has no labels, and every message in detail. */
  paintOn(ctx: CanvasRenderingContext2D, colours: Colours, isLabelled?: Marks['isLabelled']): void {
    const { hands } = this;
    const over = hands.hovered;
    const marks: Marks = {
      litRow: this.litRow,
      crowded: this.crowded && ctx === this.ctx,
      selected: this.chosen,
      selectedWall: this.chosenWall,
      hovered: over.kind === 'server' ? over.id : this.lit.server,
      isLabelled,
      hoveredWall: over.kind === 'wall' || over.kind === 'end' ? over.wall : 0,
      draft: hands.gesture?.server === 0,
      paintGroups: this.partition?.painter(colours),
      evidence: this.evidence,
      isCornerTaken: this.evidence.size > 0 && ctx === this.ctx && this.buttonBoxes().length > 0,
    };
    this.painter(ctx, this.scene, this.layout, colours, marks);
    this.client.paint(ctx, this.scene, this.layout, colours, this.partition?.regions);
    paintPlates(ctx, this.scene, this.layout, colours, new Map([...this.plates, ...this.explained]));
  }

  /** The servers that the pointer means: by their row, their disc, or a message between them. */
  get litServers(): readonly number[] {
    const { hovered, hoveredMessage } = this.hands;
    const message = this.scene.message(hoveredMessage || this.lit.message || this.chosenMessage);
    return [...this.litRow, hovered.kind === 'server' ? hovered.id : this.lit.server, message?.from ?? 0, message?.to ?? 0];
  }

  /** What lies under a pixel of the stage. */
  at(x: number, y: number): Target {
    return targetAt(this.scene, this.layout, x, y);
  }

  /** The message whose label or sign lies under a pixel, or 0. Lost and blocked ones count while they are seen. */
  messageAt(x: number, y: number, touch: boolean): number {
    return messageAt(this, x, y, touch);
  }

  /** The user's request whose message lies under a pixel. */
  requestAt(x: number, y: number): UserRequest | undefined {
    return this.client.requestAt(x, y);
  }

  /** Writes the labels of the buttons over the canvas. */
  describe(pointed: readonly number[] = []): void {
    this.overlay.describe(this.scene, this.chosen, this.chosenWall, pointed);
  }

  dispose(): void {
    this.sizes.disconnect();
    this.hands.cancel();
  }
}

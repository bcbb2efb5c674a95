import { nothing, type TemplateResult } from 'lit';
import type { Session } from '../../engine/session';
import type { Lazy } from '../../ui/lazy';
import type { LazyRegistry } from '../../ui/lazy-registry';
import type { TimeLine } from './timeline';
import type { TimelineState } from './timeline-layout';
import type { UiController } from '../../controller/ui-controller';

type Past = typeof import('./timeline-views');

/** What was lived: its time line, and the list of its branches. */
export class TimelineSection {
  private timeLine: TimeLine | undefined;
  view: TimelineState | undefined;

  constructor(
    private readonly ui: UiController,
    private readonly parts: LazyRegistry,
    private readonly past: Lazy<Past>,
  ) {}

  /** How many events led to the present. */
  get number(): number {
    return this.view?.number ?? 0;
  }

  read({ cluster, marks }: Session): void {
    const { branch, firstUs = 0 } = cluster;
    const leaderships = cluster.isLog ? undefined : marks.leaderships;
    this.view = { firstUs, nowUs: cluster.timeUs, livedUs: cluster.livedUs, number: cluster.eventCount, marks: marks.all, leaderships, present: branch, branches: cluster.branches() };
  }

  /** The time line, once something was lived: until then there is nothing to go to. */
  line(): TemplateResult | typeof nothing {
    const { view } = this;
    const past = view && view.livedUs > 0 ? this.parts.unasked(this.past) : undefined;
    if (!view || !past) return nothing;
    this.timeLine ??= new past.TimeLine(this.ui, this.parts);
    return this.timeLine.render(view);
  }

  branches(): unknown {
    return this.timeLine?.branches(this.view);
  }

  /** Adopts the styles, and starts measuring the track. */
  afterRender(root: ParentNode): void {
    if (this.timeLine) this.parts.unasked(this.past)?.adoptStyles(root);
    this.timeLine?.observeTrack(root);
  }
}

import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { spokenVersion } from '../../i18n/registry';
import type { Session } from '../../engine/session';
import type { Lazy } from '../../ui/lazy';
import type { Owner } from '../../shell/host';
import type { LazyRegistry } from '../../ui/lazy-registry';
import type { PastHost, TimelineState, TimeLine } from './timeline';

type Past = typeof import('./timeline-views');

/** What was lived: its time line, and the list of its branches. */
export class TimelineSection {
  private timeLine: TimeLine | undefined;
  private view: TimelineState | undefined;
  private host: PastHost | undefined;

  constructor(
    private readonly owner: Owner,
    private readonly parts: LazyRegistry,
    private readonly past: Lazy<Past>,
  ) {}

  /** How many events led to the present. */
  get number(): number {
    return this.view?.number ?? 0;
  }

  read({ cluster, marks }: Session): void {
    const { branch } = cluster;
    this.view = { nowUs: cluster.timeUs, livedUs: cluster.livedUs, number: cluster.eventCount, marks: marks.of(branch), present: branch, branches: cluster.branches() };
  }

  /** The time line, once something was lived: until then there is nothing to go to. */
  line(): TemplateResult | typeof nothing {
    const { view } = this;
    const { ui } = this.owner;
    const past = view && view.livedUs > 0 ? this.parts.unasked(this.past) : undefined;
    if (!view || !past) return nothing;
    this.host ??= past.pastHost(this.owner);
    this.timeLine ??= new past.TimeLine(this.host);
    const { timeLine } = this;
    return html`${guard([spokenVersion(), view, ui.choice], () => timeLine.render(ui, view))}`;
  }

  branches(): TemplateResult | typeof nothing {
    const { view, host } = this;
    // The time line comes first.
    if (!view || !host || view.branches.length < 2) return nothing;
    return html`${guard([spokenVersion(), view], () => this.past.part?.branchesSheet(view, host) ?? nothing)}`;
  }

  /** After rendering. */
  adoptStyles(root: ParentNode): void {
    if (this.timeLine) this.parts.unasked(this.past)?.adoptStyles(root);
  }
}

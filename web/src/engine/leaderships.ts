import type { LeadChange } from '../engine-data';
import type { Run } from './run';

/** The time in which one server acts as the leader of one term. */
export interface Leadership {
  readonly server: number;
  readonly term: number;
  readonly start: LeadChange;
  /** Missing if the server still leads at the end of the branch. */
  end?: LeadChange;
}

/** The leaderships of one branch, in the order of their starts. The engine only appends changes, so each is read once. */
export class Leaderships {
  private readonly list: Leadership[] = [];
  private readonly latestOf: Leadership[] = [];
  private readCount = 0;

  read(run: Pick<Run, 'leadChange'>): readonly Leadership[] {
    for (let change; (change = run.leadChange(this.readCount)); this.readCount += 1) {
      const { server, term } = change;
      const latest = this.latestOf[server];
      if (latest) latest.end ??= change;
      if (term !== null) this.list.push((this.latestOf[server] = { server, term, start: change }));
    }
    return this.list;
  }
}

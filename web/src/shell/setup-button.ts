import { html, type TemplateResult } from 'lit';
import { popoverButton } from '../commands/action-buttons';
import type { Options } from '../engine/raft-options';
import { WORDS } from '../i18n/format';

/** More names than this are counted instead. */
const NAMES_MAX = 2;

/** Extensions and choices that a run may have. */
export const OFF_BY_DEFAULT = ['pre_vote', 'check_quorum', 'lease_reads', 'eager_commit'] as const;

/** Opens Setup. It names the number of servers, disabled rules and enabled options. */
export function setupButton(options: Options, servers: number): TemplateResult {
  const words = WORDS.rules;
  const on = OFF_BY_DEFAULT.filter((option) => options[option] === true).map((option) => words.names[option]);
  if (options.snapshot_every) on.push(words.snapshotsOn(options.snapshot_every));
  const off = options.rules_off?.length ?? 0;
  const changes = [...(off > 0 ? [words.off(off)] : []), ...(on.length > NAMES_MAX ? [words.on(on.length)] : on)];
  const summary = changes.join(WORDS.sign.comma);
  const label = html`${words.head} <small>${summary || WORDS.deck.servers(servers)}</small>`;
  return popoverButton('rules', off > 0 ? 'warned' : '', label, summary || words.about);
}

/**
 * Everything that a person can do to the run, once: buttons, shortcuts and the help sheet are all made from this list.
 * An action that would change nothing says why instead of running.
 */

import { BOOKMARKS_MAX } from '../engine/bookmarks';
import { LIMITS } from '../engine/frame-layout';
import { ACTION_TEXTS, REFUSALS } from '../i18n/en/actions';
import type { Membership, ServerItem } from '../stage/scene';
import { serverNames } from '../i18n/format';
import { nextSpeed } from '../engine/player';
import type { UiController } from '../controller/ui-controller';

export type Group = 'time' | 'server' | 'members' | 'network' | 'run' | 'page';

export interface Action {
  readonly id: string;
  readonly group: Group;
  readonly label: (context: UiController) => string;
  /** Values of KeyboardEvent.key; letters in lower case, capitals need Shift. `Mod+` before one is Ctrl, or Command on a Mac. */
  readonly keys: readonly string[];
  /** For the help sheet. */
  readonly tells: string;
  /** Why it would change nothing now, or null. */
  readonly refusal: (context: UiController) => string | null;
  readonly run: (context: UiController) => void;
}

const valueField = (context: UiController): HTMLInputElement | null => context.renderRoot.querySelector('.propose input');

const always = (): null => null;
const ended = (context: UiController): string | null => (context.ended ? REFUSALS.ended : null);

/** Refuses without a choice, or when no chosen server passes `would`. */
const forTargets =
  (would: (server: ServerItem) => boolean, why: (names: string, many: boolean) => string) =>
  (context: UiController): string | null => {
    if (context.ended) return ended(context);
    if (context.targets.length === 0) return REFUSALS.chooseServer;
    if (context.targets.some(would)) return null;
    return why(serverNames(context.targets.map((server) => server.id)), context.targets.length > 1);
  };

const each = (would: (server: ServerItem) => boolean, kind: 'crash' | 'restart' | 'time_out' | 'compact') => (context: UiController): void => {
  for (const id of context.targets.filter(would).map((server) => server.id)) context.dispatch({ kind, server: id });
};

const isUp = (server: ServerItem): boolean => server.up;
const isDown = (server: ServerItem): boolean => !server.up;
const hasNews = (server: ServerItem): boolean => server.up && server.lastApplied > server.snapshotIndex;
const hasTimer = (server: ServerItem): boolean => server.up && server.role !== 'leader';
/** From whom to whom the leadership would go: from the leader that the chosen server follows. Or why it cannot. */
function handOverOf(context: UiController): { from: number; to: number } | string {
  const [to, ...others] = context.targets;
  if (context.ended || !to) return ended(context) ?? REFUSALS.chooseNextLeader;
  if (others.length > 0) return REFUSALS.chooseOneLeader;
  if (!to.up) return REFUSALS.down(`S${to.id}`, false);
  if (to.role === 'leader') return REFUSALS.leadsAlready(to.id);
  const from = context.everyServer.find((server) => server.id === to.leader);
  if (!from) return REFUSALS.followsNobody(to.id);
  if (!from.up || from.role !== 'leader') return REFUSALS.leadsNoMore(from.id, to.id);
  return { from: from.id, to: to.id };
}

/** Why no one of the chosen servers can be asked for something, or null; without a choice a client asks. */
function oneOrNone(context: UiController): string | null {
  const [first, ...others] = context.targets;
  if (context.ended) return ended(context);
  if (others.length > 0) return REFUSALS.chooseOneOrNone;
  return first && !first.up ? REFUSALS.down(`S${first.id}`, false) : null;
}

/** Why the chosen servers cannot be handed a value, or null. */
export function proposalRefusal(context: UiController): string | null {
  const [first] = context.targets;
  const refusal = oneOrNone(context);
  if (refusal !== null || !first || first.role === 'leader') return refusal;
  return REFUSALS.onlyLeaderAppends(first.id);
}

/** The leader that would be asked to change the members. */
export function leaderOf(context: UiController): ServerItem | undefined {
  return context.everyServer.filter((server) => server.up && server.role === 'leader').sort((a, b) => b.term - a.term)[0];
}

/** Why no change of members could begin, or null. */
function changeRefusal(context: UiController): string | null {
  if (context.ended) return ended(context);
  const leader = leaderOf(context);
  if (!leader) return REFUSALS.nobodyLeads;
  return leader.changing ? REFUSALS.changing : null;
}

/** Who would be in the cluster if the chosen servers were this to it. */
function membersWith(context: UiController, membership: Membership): { voters: number[]; learners: number[] } {
  const all = (kind: Membership): number[] =>
    context.everyServer.filter((server) => (context.targets.includes(server) ? membership : server.membership) === kind).map((server) => server.id);
  return { voters: all('voter'), learners: all('learner') };
}

/** An action that makes the chosen servers something else to the cluster. */
function memberAction(id: 'join' | 'learn' | 'leave', membership: Membership, key: string): Defined {
  return {
    id,
    group: 'members',
    ...(id === 'learn' ? { label: (context) => (context.targets.length > 1 ? REFUSALS.learnMany : ACTION_TEXTS.learn[0]) } : {}),
    keys: [key],
    refusal: (context) =>
      forTargets((server) => server.membership !== membership, (names, many) => REFUSALS.memberAlready[id](names, many))(context) ??
      changeRefusal(context) ??
      (membersWith(context, membership).voters.length === 0 ? REFUSALS.noVoterLeft : null),
    run: (context) => {
      const { voters, learners } = membersWith(context, membership);
      context.setMembers(voters, learners);
    },
  };
}

/** Goes back to the last event of a kind. */
function backTo(name: 'election' | 'commit' | 'input', kind: keyof typeof REFUSALS.noneBehind, key: string): Defined {
  return {
    id: `previous-${name}`,
    group: 'time',
    keys: [key],
    refusal: (context) => (context.passed(kind, false) ? null : REFUSALS.noneBehind[kind]),
    run: (context) => context.jump(kind, false),
  };
}

/** Goes to another bookmark. */
function toBookmark(name: 'previous' | 'next', key: string): Defined {
  const where = name === 'next' ? 'after' : 'before';
  return {
    id: `${name}-bookmark`,
    group: 'time',
    keys: [key],
    refusal: (context) => (context.bookmark(where) ? null : REFUSALS.noBookmark[where]),
    run: (context) => {
      const there = context.bookmark(where);
      if (there) context.visit(there);
    },
  };
}

/** An action as it is listed here: what it is called and tells is in its language's texts, under its id. */
type Defined = Omit<Action, 'id' | 'label' | 'tells'> & { readonly id: keyof typeof ACTION_TEXTS; readonly label?: Action['label'] };

const DEFINED: readonly Defined[] = [
  {
    id: 'play',
    group: 'time',
    label: (context) => (context.playing ? REFUSALS.pause : ACTION_TEXTS.play[0]),
    keys: [' ', 'k'],
    refusal: ended,
    run: (context) => (context.playing ? context.pause() : context.play()),
  },
  { id: 'step', group: 'time', keys: ['.'], refusal: ended, run: (context) => context.paused().step(1) },
  { id: 'step-back', group: 'time', keys: [','], refusal: (context) => (context.atBeginning ? REFUSALS.beginning : null), run: (context) => context.paused().stepBack() },
  {
    id: 'next-election',
    group: 'time',
    keys: ['e'],
    refusal: ended,
    run: (context) => context.jump('leader', true),
  },
  {
    id: 'next-commit',
    group: 'time',
    keys: ['m'],
    refusal: ended,
    run: (context) => context.jump('commit', true),
  },
  backTo('election', 'leader', 'E'),
  backTo('commit', 'commit', 'M'),
  backTo('input', 'input', 'I'),
  {
    id: 'next-input',
    group: 'time',
    keys: ['i'],
    refusal: (context) => (context.passed('input', true) ? null : REFUSALS.noneAhead.input),
    run: (context) => context.jump('input', true),
  },
  {
    id: 'undo',
    group: 'time',
    keys: ['u'],
    refusal: ({ lastDone }) =>
      lastDone === 'something' ? null : lastDone === 'nothing' ? REFUSALS.nothingDone : REFUSALS.doneAtBeginning,
    run: (context) => context.paused().undo(),
  },
  {
    id: 'bookmark',
    group: 'time',
    keys: ['b'],
    refusal: (context) => {
      const here = context.bookmark('here');
      if (here) return REFUSALS.marked(here.name);
      return context.bookmarked.length < BOOKMARKS_MAX ? null : REFUSALS.bookmarksMax(BOOKMARKS_MAX);
    },
    run: (context) => context.mark(),
  },
  toBookmark('previous', 'V'),
  toBookmark('next', 'v'),
  { id: 'pair', group: 'time', keys: ['D'], refusal: (context) => (context.branchCount > 1 ? null : REFUSALS.oneBranch), run: (context) => context.emit('compareBranches') },
  { id: 'slower', group: 'time', keys: ['-'], refusal: always, run: (context) => (context.speed = nextSpeed(context.speed, false)) },
  { id: 'faster', group: 'time', keys: ['+', '='], refusal: always, run: (context) => (context.speed = nextSpeed(context.speed, true)) },
  {
    id: 'crash',
    group: 'server',
    keys: ['c'],
    refusal: forTargets(isUp, (names, many) => REFUSALS.downAlready(names, many)),
    run: each(isUp, 'crash'),
  },
  {
    id: 'restart',
    group: 'server',
    keys: ['r'],
    refusal: forTargets(isDown, (names, many) => REFUSALS.running(names, many)),
    run: each(isDown, 'restart'),
  },
  {
    id: 'timeout',
    group: 'server',
    keys: ['t'],
    refusal: forTargets(hasTimer, (names, many) => REFUSALS.noTimer(names, many)),
    run: each(hasTimer, 'time_out'),
  },
  {
    id: 'transfer',
    group: 'server',
    keys: ['l'],
    refusal: (context) => {
      const handOver = handOverOf(context);
      return typeof handOver === 'string' ? handOver : null;
    },
    run: (context) => {
      const handOver = handOverOf(context);
      if (typeof handOver !== 'string') context.dispatch({ kind: 'transfer', server: handOver.from, to: handOver.to });
    },
  },
  {
    id: 'propose',
    group: 'server',
    keys: ['p'],
    refusal: always,
    run: (context) => valueField(context)?.focus(),
  },
  {
    id: 'read',
    group: 'server',
    keys: ['g'],
    refusal: (context) => {
      const [server] = context.targets;
      const refusal = oneOrNone(context);
      if (refusal !== null || !server) return refusal;
      return server.role === 'leader' || server.leader > 0 ? null : REFUSALS.asksNobody(server.id);
    },
    run: (context) => context.read(valueField(context)?.value.split('=')[0]?.trim() || 'x', context.targets[0]?.id),
  },
  {
    id: 'snapshot',
    group: 'server',
    keys: ['s'],
    refusal: (context) =>
      forTargets(isUp, (names, many) => REFUSALS.down(names, many))(context) ??
      forTargets(hasNews, (names, many) => REFUSALS.nothingNew(names, many))(context),
    run: each(hasNews, 'compact'),
  },
  {
    id: 'add-server',
    group: 'members',
    keys: ['a'],
    refusal: (context) =>
      changeRefusal(context) ?? (context.everyServer.length >= LIMITS.servers ? REFUSALS.serversMax(LIMITS.servers) : null),
    run: (context) => context.addServer(),
  },
  memberAction('join', 'voter', 'j'),
  memberAction('learn', 'learner', 'n'),
  memberAction('leave', 'none', 'x'),
  {
    id: 'part',
    group: 'network',
    keys: ['w'],
    refusal: (context) =>
      context.targets.length === 0
        ? REFUSALS.choosePart
        : context.targets.length === context.everyServer.length
          ? REFUSALS.allChosen
          : null,
    run: (context) => context.partTargets(),
  },
  {
    id: 'remove-wall',
    group: 'network',
    keys: ['Delete', 'Backspace'],
    refusal: (context) => (context.wallChosen === 0 ? REFUSALS.chooseWall : null),
    run: (context) => context.removeWall(context.wallChosen),
  },
  {
    id: 'heal',
    group: 'network',
    keys: ['h'],
    refusal: (context) => (context.anyCut ? null : REFUSALS.nothingCut),
    run: (context) => context.heal(),
  },
  { id: 'reset', group: 'run', keys: ['R'], refusal: always, run: (context) => context.reset() },
  {
    id: 'fresh-seed',
    group: 'run',
    keys: ['f'],
    refusal: always,
    run: (context) => context.reset({ seed: context.running().cluster.freshSeed() }),
  },
  { id: 'hunt', group: 'run', keys: ['B'], refusal: always, run: (context) => context.emit('openViolationSearch') },
  {
    id: 'copy-link',
    group: 'page',
    keys: ['y'],
    refusal: (context) => (context.hasAddress ? null : REFUSALS.notOurs),
    run: (context) => context.emit('copyLink'),
  },
  { id: 'share', group: 'page', keys: ['o'], refusal: always, run: (context) => context.toggle('share') },
  { id: 'print', group: 'page', keys: ['Mod+p'], refusal: always, run: (context) => context.emit('print') },
  { id: 'search', group: 'page', keys: ['/', 'Mod+k'], refusal: always, run: (context) => context.toggle('search') },
  {
    id: 'present',
    group: 'page',
    label: (context) => (context.presenting ? REFUSALS.leavePresenting : ACTION_TEXTS.present[0]),
    keys: ['P'],
    refusal: always,
    run: (context) => context.present(),
  },
  { id: 'menu', group: 'page', keys: ['d'], refusal: always, run: (context) => context.emit('openMenu') },
  { id: 'faults', group: 'page', keys: ['F'], refusal: always, run: (context) => context.emit('openFaults', 0, 0) },
  { id: 'clear', group: 'page', keys: ['Escape'], refusal: always, run: (context) => context.clearChoice() },
  { id: 'help', group: 'page', keys: ['?'], refusal: always, run: (context) => context.toggle('help') },
];

export const ACTIONS: readonly Action[] = DEFINED.map((it) => ({
  label: () => ACTION_TEXTS[it.id][0],
  ...it,
  get tells() {
    return ACTION_TEXTS[it.id][1];
  },
}));

const BY_ID = new Map(ACTIONS.map((action) => [action.id, action]));

/** The action with this id; the ids are those of the list above. */
export function action(id: string): Action {
  const found = BY_ID.get(id);
  if (!found) throw new Error(`no action is called ${id}`);
  return found;
}

/** What a key press asks for. Keys with Ctrl, Alt or Meta belong to the browser, but for those that are listed with them. */
export function actionForKey(event: { key: string; ctrlKey: boolean; altKey: boolean; metaKey: boolean }): Action | undefined {
  if (event.altKey) return undefined;
  const key = event.ctrlKey || event.metaKey ? `Mod+${event.key}` : event.key;
  return ACTIONS.find((candidate) => candidate.keys.includes(key));
}

/** How a key is written on the help sheet. */
export function keyText(key: string): string {
  if (key === ' ') return REFUSALS.space;
  if (key === 'Escape') return 'Esc';
  if (key.startsWith('Mod+')) return `Ctrl ${keyText(key.slice(4))}`;
  return /^[A-Z]$/.test(key) ? `Shift ${key}` : key.length === 1 ? key.toUpperCase() : key;
}

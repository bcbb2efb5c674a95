/** Names the controls, gestures or keys that make an input, on the device in use. */

import { action } from '../../../commands/actions';
import { ACTION_NAMES } from '../../../i18n/en/actions';
import { MENU } from '../../../i18n/en/faults';
import { WORDS } from '../../../i18n/format';
import type { Input } from '../../../raft-playground';
import type { ServerItem } from '../../../stage/scene';
import { ADVICE } from '../texts/en/advice';
import { targetOf } from './sentences';

export type Device = 'mouse' | 'touch' | 'keys';

export interface Hands {
  readonly device: Device;
  readonly servers: readonly Pick<ServerItem, 'id' | 'membership'>[];
  /** Whether to say "a server" instead of its name. */
  readonly hidesServers: boolean;
}

type ActionId = keyof typeof ACTION_NAMES;

const BUTTONS: Partial<Record<Input['kind'], ActionId>> = {
  crash: 'crash',
  restart: 'restart',
  time_out: 'timeout',
  transfer: 'transfer',
  heal: 'heal',
  new_server: 'add-server',
};
/** Servers above this number have no key. */
const KEY_MAX = 9;

export function playInstruction(device: Device): string {
  return device === 'keys' ? ADVICE.how.playKeys : ADVICE.how.play(ACTION_NAMES.play, ACTION_NAMES.step);
}

export function instruction(input: Input, hands: Hands): string {
  const steps = stepsOf(input, hands);
  const last = steps.pop() ?? '';
  return steps.length > 0 ? ADVICE.then(steps.join(WORDS.sign.comma), last) : last;
}

function stepsOf(input: Input, hands: Hands): string[] {
  const { how } = ADVICE;
  const { device } = hands;
  const server = targetOf(input);
  const selected = server === null ? [] : select([server], hands);
  const button = BUTTONS[input.kind];
  if (button) return [...selected, press(button, device)];
  const addressed = server === null ? [device === 'keys' ? how.deselectKey : point(how.emptySpace, device)] : selected;
  switch (input.kind) {
    case 'propose':
      if (device === 'keys') return [...addressed, how.typeKeys(input.value)];
      return [...addressed, how.type(input.value), how.press(WORDS.deck.propose.seen)];
    case 'read':
      return [...addressed, (server === null ? press : pressInMore)('read', device)];
    case 'compact':
      return [...selected, pressInMore('snapshot', device)];
    case 'set_members': {
      const { change, ids } = memberChange(input, hands.servers);
      return [...select(ids, hands), pressInMore(change, device)];
    }
    case 'wall':
    case 'cut':
    case 'partition':
      return [
        { mouse: how.drag, touch: how.dragFinger, keys: how.wallKeys(ACTION_NAMES.part, MENU.server.links) }[device],
      ];
    case 'remove_wall':
      return device === 'keys'
        ? [how.tabToWall, press('remove-wall', device)]
        : [point(how.theWall, device), how.press('×')];
    default:
      return inMenu(input, server, hands);
  }
}

function inMenu(input: Input, server: number | null, hands: Hands): string[] {
  const { how } = ADVICE;
  const { kind } = input;
  const { device, hidesServers } = hands;
  const { messageDo, server: items } = MENU;
  const open = (what: string): string[] =>
    device === 'keys'
      ? [...(server === null ? [how.anyKey] : select([server], hands)), how.menuKey]
      : [(device === 'touch' ? how.longPress : how.rightClick)(what)];
  const ofMessage: Partial<Record<Input['kind'], string>> = {
    hold: messageDo.hold,
    hold_latest: messageDo.hold,
    release: messageDo.release,
    release_all: messageDo.release,
    drop: messageDo.drop,
    duplicate: messageDo.duplicate,
    deliver: messageDo.deliver,
    set_delay: messageDo.delay,
  };
  const ofServer: Partial<Record<Input['kind'], string>> = {
    pause: items.pause,
    resume: items.resume,
    slow: items.slow,
    set_disk: items.disk,
    edit_disk: items.editDisk,
    set_clock: items.clock,
    heartbeat: items.heartbeat,
    leave_joint: items.members,
  };
  const label = ofMessage[kind];
  if (label)
    return [...open(how.theMessage), device === 'keys' ? how.chooseUnder(label, items.messages) : how.choose(label)];
  const menu = ofServer[kind] ?? items.links;
  const item =
    input.kind === 'set_clock' ? items.rate(input.rate_ppm) : input.kind === 'set_disk' && input.lies && items.lies;
  const what = server === null || hidesServers ? how.aServer : `S${server}`;
  return [...open(what), item ? how.chooseUnder(item, menu) : how.choose(menu)];
}

/** The action and the servers that lead from the present members to those of the input. */
export function memberChange(
  { voters, learners = [] }: Input & { kind: 'set_members' },
  servers: Hands['servers'],
): { change: ActionId; ids: number[] } {
  const actionFor = ({ id, membership }: Hands['servers'][number]): ActionId | false => {
    if (voters.includes(id)) return membership !== 'voter' && 'join';
    return learners.includes(id) ? membership !== 'learner' && 'learn' : membership !== 'none' && 'leave';
  };
  const change = servers.map(actionFor).find(Boolean) || 'join';
  return { change, ids: servers.filter((server) => actionFor(server) === change).map(({ id }) => id) };
}

function select([first, ...others]: readonly number[], { device, hidesServers }: Hands): string[] {
  const { how } = ADVICE;
  if (first === undefined || hidesServers) return [device === 'keys' ? how.anyKey : point(how.aServer, device)];
  if (device === 'keys' && Math.max(first, ...others) <= KEY_MAX)
    return [how.selectKey(first), ...others.map(how.addKey)];
  return [point(`S${first}`, device), ...others.map((id) => (device === 'touch' ? how.tap : how.shiftClick)(`S${id}`))];
}

const point = (what: string, device: Device): string => (device === 'touch' ? ADVICE.how.tap : ADVICE.how.click)(what);

const labelOf = (id: ActionId): string => (id === 'timeout' ? WORDS.deck.timeOut.seen : ACTION_NAMES[id]);

function press(id: ActionId, device: Device): string {
  const [key = ''] = action(id).keys;
  return device === 'keys'
    ? ADVICE.how.key(key.length === 1 ? key.toUpperCase() : key, labelOf(id))
    : ADVICE.how.press(labelOf(id));
}

const pressInMore = (id: ActionId, device: Device): string =>
  device === 'keys' ? press(id, device) : ADVICE.how.chooseUnder(labelOf(id), WORDS.deck.more);

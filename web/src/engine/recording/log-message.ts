/** Finds the message in a line of a log, for display. The tab File shows the whole line. */

// eslint-disable-next-line no-control-regex
const COLOURS = /\u001b(?:\[[0-?]*[ -/]*[@-~]|\(B)/g;
const MESSAGE_FIELDS = ['msg', '@message', 'message', 'MESSAGE', 'log', 'line', 'textPayload'];
/** Log collectors write these. Their other fields describe the host. */
const WRAPPER_FIELDS = ['MESSAGE', 'log', 'line', 'textPayload'];
const ROUTINE_FIELD = /^@?(ts|time|timestamp|level|caller|logger|module|stacktrace|local-member-id)$/;
const TIME = /\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-]\d\d:?\d\d| UTC| GMT)?\]?\s+/g;
/** A time further to the right is part of the message. */
const PREFIX_CHARACTERS_MAX = 100;
const LEVEL = /^(?:\[?(?:TRACE|DEBUG|INFO|WARN|DBG|INF|WRN)\]?:?|[DINW] \|)\s+/i;

export const withoutColours = (text: string): string => text.replace(COLOURS, '');

function objectIn(line: string): Record<string, unknown> | undefined {
  const start = line.indexOf('{');
  try {
    return start < 0 ? undefined : (JSON.parse(line.slice(start)) as Record<string, unknown>);
  } catch {
    return undefined;
  }
}

function withoutPrefix(line: string): string {
  const times = [...line.matchAll(TIME)].filter(({ index }) => index < PREFIX_CHARACTERS_MAX);
  // A collector's time may stand before the line's own. Text with a sentence's start between them is the message.
  const ends = times.filter(({ index }, at) => at === 0 || !/[="]/.test(line.slice(0, index)));
  const last = ends[Math.min(1, ends.length - 1)];
  return line.slice(last ? last.index + last[0].length : 0).replace(LEVEL, '') || line;
}

/** The message without time, level and JSON, followed by its values as `name=value`. */
export function messageIn(line: string): string {
  const plain = withoutColours(line).trim();
  const object = objectIn(plain);
  const field = MESSAGE_FIELDS.find((name) => typeof object?.[name] === 'string');
  if (!object || !field) return withoutPrefix(plain);
  const message = String(object[field]);
  if (WRAPPER_FIELDS.includes(field) || message.startsWith('{"')) return messageIn(message);
  const values = Object.entries(object)
    .filter(([name]) => name !== field && !ROUTINE_FIELD.test(name))
    .map(([name, value]) => `${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`)
    .filter((pair) => !/=(\{\})?$/.test(pair));
  return [message, ...values].join(' ');
}

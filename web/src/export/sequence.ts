/** Selects the arrows and notes of a sequence diagram, in the order of time. No reply is shown without its request. */

import type { EventRecord, Input } from '../engine/types';
import { EXPORTS } from '../i18n/en/exports';
import { sentence } from '../i18n/event-text';

/** The start of the name of a client's lane. */
export const CLIENT = 'C';
const REPLY = ' reply';

export interface Row {
  /** An arrow or the place of a note, in Mermaid's language. */
  readonly place: string;
  readonly text: string;
  readonly timeUs: number;
  readonly client?: number;
  /** For a reply, its request; null if that is not among the records. */
  readonly request?: Row | null;
  /** An append or its reply that has changed nothing. Most are heartbeats. */
  idle?: boolean;
}

export function sequence(records: readonly EventRecord[], servers: number): Row[] {
  const builder = new Builder(servers);
  for (const record of records) builder.add(record);
  for (const { request, idle } of builder.rows) if (request && !idle) request.idle = false;
  return withoutLoneReplies(builder.rows.filter(({ idle }) => !idle));
}

export function withoutLoneReplies(rows: readonly Row[]): Row[] {
  const shown = new Set<Row | null>(rows);
  return rows.filter(({ request }) => request === undefined || shown.has(request));
}

class Builder {
  readonly rows: Row[] = [];
  /** The arrival that each record follows from, by the record's number. */
  private readonly arrivals = new Map<unknown, Row>();
  /** The requests that have no reply yet, by sender, receiver and name. */
  private readonly open = new Map<string, Row[]>();
  /** The request of each reply that was sent, by the reply's number. */
  private readonly answered = new Map<unknown, Row | null>();
  /** The latest message that each server has received. */
  private readonly received = new Map<unknown, Row>();

  constructor(private readonly servers: number) {}

  add(record: EventRecord): void {
    const arrival = this.arrivals.get(record['cause']);
    if (arrival) this.arrivals.set(record.number, arrival);
    switch (record.kind) {
      case 'sent':
        if (isReply(record)) this.answered.set(record['message'], this.takeRequest(record, arrival));
        return;
      case 'duplicated':
        return void this.answered.set(record['message'], this.answered.get(record['copy_of']) ?? null);
      case 'delivered':
      case 'lost':
      case 'blocked':
        return this.message(record, record.kind);
      default:
        if (!this.clientArrow(record)) this.note(record);
    }
  }

  private message(record: EventRecord, end: 'delivered' | 'lost' | 'blocked'): void {
    const [from, to, name] = [Number(record['from']), Number(record['to']), String(record['name'])];
    const arrives = end === 'delivered';
    const request = (): Row | null =>
      this.answered.has(record['message']) ? (this.answered.get(record['message']) ?? null) : this.takeRequest(record);
    const row: Row = {
      place: `S${from}${arrives ? '->>' : '-x'}S${to}`,
      text: EXPORTS.mermaid.message(name, Number(record['term'])) + (arrives ? '' : EXPORTS.mermaid[end]),
      timeUs: record.time_us,
      idle: arrives && /^(AppendEntries|Heartbeat)/.test(name),
      ...(isReply(record) && { request: request() }),
    };
    this.rows.push(row);
    if (!arrives) return;
    this.arrivals.set(record.number, row);
    this.received.set(to, row);
    if (!isReply(record)) this.requests(from, to, name).push(row);
  }

  private requests(...key: unknown[]): Row[] {
    const requests = this.open.get(key.join()) ?? [];
    this.open.set(key.join(), requests);
    return requests;
  }

  /** The request that has caused a reply, or else the latest open one: a recording may have no causes. */
  private takeRequest(reply: EventRecord, cause?: Row): Row | null {
    const open = this.requests(reply['to'], reply['from'], String(reply['name']).slice(0, -REPLY.length));
    return open.splice(cause ? open.lastIndexOf(cause) : -1, 1)[0] ?? null;
  }

  private note(record: EventRecord): void {
    const { text, section, quiet } = sentence(record);
    const { kind, match_index } = (record['event'] ?? {}) as { kind?: string; match_index?: number };
    const message = this.received.get(record['server']);
    const hasEffect = !quiet || (kind === 'follower_matches' && match_index !== 0);
    if (hasEffect && message?.timeUs === record.time_us) message.idle = false;
    if (quiet) return;
    const all = this.servers > 1 ? `S1,S${this.servers}` : 'S1';
    const over = Number(record['server']) > 0 ? `S${Number(record['server'])}` : all;
    this.rows.push({ place: `Note over ${over}`, text: section ? `${text} ${section}` : text, timeUs: record.time_us });
  }

  /** Returns false if the record is neither a client's request nor an answer. */
  private clientArrow(record: EventRecord): boolean {
    const text = clientText(record);
    if (text === undefined) return false;
    const { server } = (record.kind === 'input_applied' ? record['input'] : record) as { server?: number };
    // An input for the whole cluster reaches a server as a request of client 1, which has its own record.
    if (!server) return true;
    const client = Math.max(1, Number(record['client'] ?? 1));
    const [lane, timeUs, open] = [CLIENT + client, record.time_us, this.requests(record['client'], server)];
    if (record.kind === 'client_answered') {
      this.rows.push({ place: `S${server}->>${lane}`, text, timeUs, client, request: open.pop() ?? null });
      return true;
    }
    const row = { place: `${lane}->>S${server}`, text, timeUs, client };
    this.rows.push(row);
    open.push(row);
    return true;
  }
}

const isReply = (record: EventRecord): boolean => String(record['name']).endsWith(REPLY);

function clientText(record: EventRecord): string | undefined {
  const texts = EXPORTS.mermaid;
  const value = record['value'];
  switch (record.kind) {
    case 'client_requested':
      // A read is recorded as its key and a question mark.
      return record['reads'] ? texts.read(String(value).slice(0, -1)) : texts.write(String(value));
    case 'client_retries':
      return texts.retry;
    case 'client_answered':
      return typeof value === 'string' ? texts.value(value) : texts.written;
    case 'input_applied': {
      const input = record['input'] as Input;
      if (input.kind === 'read') return texts.read(input.key ?? 'x');
      return input.kind === 'propose' ? texts.write(input.value) : undefined;
    }
    default:
      return undefined;
  }
}

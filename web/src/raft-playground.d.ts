// The public API of the element. It is one long file because it is published unchanged, next to raft-playground.js,
// and users copy the two files together.

/**
 * `<raft-playground>`: an interactive Raft cluster in a page.
 *
 * ```html
 * <script type="module" src="raft-playground.js"></script>
 * <raft-playground servers="5" seed="1" speed="0.02" theme="auto"></raft-playground>
 * ```
 *
 * Attributes (see docs/embed/attributes.md):
 * - run: `scenario` or `src`, otherwise `servers` and `seed`;
 * - lesson: `lesson`, `lesson-src` or `question`, and `steps`;
 * - playback: `speed`, `start-at`, `autoplay`, `range`, `pause-on`;
 * - interaction: `readonly`, `controls`, `first-screen`, `story`, `captions`;
 * - appearance: `loading`, `poster`, `theme`, `lang`. All elements of a page use the language that was set last;
 * - Raft options: `pre-vote`, `check-quorum`, `lease-reads` (boolean) and `snapshot-every` (entries). They set the
 *   `WorldOptions` of the first run, and afterwards reflect the current ones;
 * - `measure` records each frame's script time as a `performance.measure` named `raft-frame`.
 *
 * All times are virtual milliseconds since the start of the run. An argument outside its limits throws a `TypeError` or
 * `RangeError` whose message names it and the expected value; the run is unchanged. Before `ready` has
 * resolved, every method but `play` and `pause` throws.
 */
export declare class RaftPlayground extends HTMLElement {
  /** The current number of servers. Setting it starts a new run. */
  servers: number;
  /** The seed of the run. Setting it starts another run. */
  seed: number;
  /** Resolves when methods can be called; rejects if the wasm module cannot be loaded. */
  readonly ready: Promise<void>;
  /** Virtual milliseconds since the start of the run. */
  readonly time: number;
  /** Whether playback is running. */
  readonly playing: boolean;
  /** Virtual seconds per real second, 0.001 to 100. */
  speed: number;
  /** The virtual millisecond up to which the current branch has been simulated. */
  readonly livedMs: number;

  /** Starts playback. It is suspended while the page is hidden or the element is out of view, and stops at a violation. */
  play(): void;
  /** Pauses playback. */
  pause(): void;
  /** Steps forward by `count` events (1 to 10,000) and pauses. Returns the number of events processed. */
  step(count?: number): number;
  /**
   * Steps back by one event and pauses. Returns false at the start of the run. An input at an earlier moment starts a new branch, which
   * `scenario()` then describes.
   */
  stepBack(): boolean;
  /**
   * Goes to a time of the current branch (0 to `livedMs`, whole microseconds) and pauses. `events` is the number of events of
   * that microsecond to include; by default, all. Continuing replays the same future, unless an input starts a new branch.
   */
  seek(time_ms: number, events?: number): void;
  /**
   * Goes to the next or previous election, commit, violation or input, and pauses. A forward jump simulates at most ten more
   * virtual seconds, except for `input`. Returns whether one was found. A failed backward jump changes nothing.
   */
  jump(kind: JumpKind, forward?: boolean): boolean;
  /**
   * Goes to just before the latest user input and pauses; a drag counts as one input. Continuing replays that input, unless
   * another input comes first. Returns false if there is none, or if it was made at the very start.
   */
  undo(): boolean;
  /** All branches of the run, numbered from 0, and the number of the current one. */
  branches(): { present: number; all: Branch[] };
  /** Switches to another branch and pauses. Keeps the current time, or goes to the branch's end if that is earlier. */
  switchBranch(branch: number): void;
  /** Gives a branch a name of 1 to 64 characters. */
  renameBranch(branch: number, name: string): void;
  /**
   * Explains an event, given its `number` (from 1). Returns the event followed by its causes, or null if the current branch
   * has no such event up to this moment.
   */
  why(event: number): Reason[] | null;
  /** Explains the latest election that server `id` won up to this moment. Null if it won none. */
  whyLeader(id: number): Reason[] | null;
  /** Explains why the entry at `index` is committed. Null if it is not committed at this moment. */
  whyCommitted(index: number): Reason[] | null;
  /** Advances by exactly `ms` virtual milliseconds (0 to 3,600,000, whole microseconds) while paused. */
  advance(ms: number): void;
  /**
   * Starts a new run. Omitted fields keep their values; `options` is replaced as a whole. The old inputs are discarded, unless
   * the run has an `initial` state. Such a scene is kept until the number of servers changes.
   */
  reset(scenario?: Partial<Scenario>): void;

  /** Crashes server `id`, which loses its volatile state. */
  crash(id: number): void;
  /** Restarts server `id` from its disk. */
  restart(id: number): void;
  /** Fires the election timer of server `id`. */
  timeout(id: number): void;
  /**
   * Transfers leadership from `id` to `to`, which is brought up to date and then starts an election. Refused if `id` is not
   * leader, is already transferring, or equals `to`.
   */
  transfer(id: number, to: number): void;
  /** Cuts all links between different groups; servers not named form one further group. `partition([[1, 2], [3, 4, 5]])` */
  partition(groups: readonly (readonly number[])[]): void;
  /** Removes all walls and restores all links. */
  heal(): void;
  /**
   * Proposes a value of 1 to 64 characters: `key=value` sets a key, and `key+=value` appends to it. With `id`, it goes
   * directly to that server and is refused unless that is a running leader. Otherwise a client finds the leader and retries.
   */
  propose(value: string, id?: number): void;
  /**
   * Reads a key, by default `x`. With `id`, the read goes directly to that server, which refuses it if it knows no leader.
   * Otherwise a client finds the leader. The answer is an event of the run.
   */
  read(key?: string, id?: number): void;
  /** Starts a server with an empty disk, outside the configuration, and returns its id. A run has at most 50 servers. */
  newServer(): number;
  /**
   * Requests a membership change from server `id`, by default the running leader of the highest term. Refused if that server
   * is not leader, another change is in progress, or nothing would change.
   */
  setMembers(members: MembersWanted, id?: number): void;
  /** Leaves a joint configuration that was entered with `stays_joint`. */
  leaveJoint(id?: number): void;
  /** Compacts the applied entries of server `id` into a snapshot. */
  compact(id: number): void;
  /** Moves server `id` on the stage. Coordinates range from 0 to 10,000. */
  move(id: number, x: number, y: number): void;
  /** Adds a wall, or moves the existing wall with the number `wall`. Returns its number. */
  wall(line: WallLine, wall?: number): number;
  /** Removes a wall. */
  removeWall(wall: number): void;

  /** The whole cluster as a plain object. */
  state(): ClusterState;
  /**
   * Whether an expression of docs/goals.md (at most 500 characters) is true at the moment of the call. The run is not affected.
   * The first call fetches a module. Rejects with a TypeError if the expression is invalid, or an Error if the fetch fails.
   */
  holds(expression: string): Promise<boolean>;
  /** The run so far, with all inputs, as a scenario that `reset` accepts. */
  scenario(): Scenario;
  /** The current branch, moment and playback settings, for `setState`. */
  getState(): PlaygroundState;
  /** Restores a result of `getState`, which holds only one branch. Rejects with the reason if the state is invalid. */
  setState(state: PlaygroundState): Promise<void>;
  /** The trace of the run up to this moment (docs/trace.md). Fetches an additional module. */
  exportTrace(): Promise<Blob>;
  /** `scenario()` as the text of a file. */
  exportScenario(): string;
  /** Stops playback and frees the run. The element cannot be used afterwards. */
  dispose(): void;

  addEventListener<K extends keyof RaftPlaygroundEventMap>(
    type: K,
    listener: (this: RaftPlayground, event: RaftPlaygroundEventMap[K]) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(type: string, listener: EventListenerOrEventListenerObject, options?: boolean | AddEventListenerOptions): void;
}

export interface RaftPlayground extends Reflected {}

/** Attributes reflected as properties; empty or false if unset. See docs/embed/attributes.md. */
export interface Reflected {
  src: string;
  lesson: string;
  lessonSrc: string;
  question: string;
  steps: string;
  startAt: string;
  range: string;
  pauseOn: string;
  loading: string;
  controls: string;
  captions: string;
  theme: string;
  poster: string;
  fullPage: string;
  autoplay: boolean;
  readonly: boolean;
}

/** The result of `getState`. It can be stored as JSON. */
export interface PlaygroundState {
  version: 1;
  /** The current branch and moment, as a link fragment. */
  link: string;
  speed: number;
  playing: boolean;
}

/** A message to a frame. docs/embed/messages.md lists the commands. */
export interface FrameCommand {
  raftPlayground: 1;
  command: string;
  arguments?: readonly unknown[];
  /** If set, the frame replies with this id. */
  id?: number | string;
}

/** A frame's reply to a command. */
export interface FrameAnswer {
  raftPlayground: 1;
  reply: number | string;
  result?: unknown;
  error?: { name: string; message: string };
}

/** An event from a frame: one of the element's events, `resize` with `width` and `height`, or `busy`. */
export interface FrameEvent {
  raftPlayground: 1;
  event: string;
  detail: unknown;
}

/** All bubble and cross shadow roots. */
export interface RaftPlaygroundEventMap extends Omit<HTMLElementEventMap, 'error' | 'play' | 'pause' | 'ended' | 'timeupdate'> {
  /** Methods can now be called. */
  ready: CustomEvent<{ time_ms: number }>;
  /** Playback started. */
  play: CustomEvent<{ time_ms: number }>;
  /** Playback stopped. */
  pause: CustomEvent<{ time_ms: number }>;
  /** Playback reached a violation or the end of `range`. */
  ended: CustomEvent<{ time_ms: number }>;
  /** The time changed; at most four times per second during playback. */
  timeupdate: CustomEvent<{ time_ms: number }>;
  /** The state changed; at most once per frame. */
  statechange: CustomEvent<{ time_ms: number }>;
  /** A server became leader. */
  leaderchange: CustomEvent<{ time_ms: number; leader: number; term: number }>;
  /** The highest commit index of the cluster rose. */
  commit: CustomEvent<{ time_ms: number; index: number; server: number }>;
  /** A property is violated, and playback has stopped. */
  violation: CustomEvent<Violation>;
  /** The learner chose an answer. `step` and `answer` count from 1 in the lesson's file, and `attempt` from 1 in each visit of the step. */
  answer: CustomEvent<{ lesson: string; step: number; answer: number; correct: boolean; attempt: number }>;
  /** A step is finished; `shown` means by "Show me". */
  stepdone: CustomEvent<{ lesson: string; step: number; shown: boolean }>;
  /** The lesson has reached its end. `code` is the completion code for `raft-sim lesson grade`. */
  lessondone: CustomEvent<{ lesson: string; code: string }>;
  /**
   * Loading failed, the page hit a bug, or wasm panicked. `report` is the text that the page offers to copy. After a panic,
   * all branches are rebuilt and the moment is restored. If that fails too, a new run starts.
   */
  error: CustomEvent<{ message: string; report: string }>;
}

/** The targets of `jump`. */
export type JumpKind = 'leader' | 'commit' | 'violation' | 'input';

/** A position in a run: a microsecond, and the number of its events that have been processed. */
export interface Moment {
  time_us: number;
  events: number;
}

/** A branch of the history. An input at an earlier moment starts a new one. */
export interface Branch {
  branch: number;
  name: string;
  /** The parent branch and the fork position; null for the first branch. */
  parent: number | null;
  forked_at: Moment | null;
  /** The position up to which it has been simulated. */
  lived: Moment;
}

/** An event of the run. The other fields depend on `kind`. */
export interface EventRecord {
  /** Counted from 1, along its branch from the beginning of the run. */
  readonly number: number;
  readonly time_us: number;
  /** The number of the event that caused it. */
  readonly cause?: number | null;
  readonly kind: string;
  readonly [field: string]: unknown;
}

/** One event of an explanation. The first is the event being explained. */
export interface Reason {
  readonly record: EventRecord;
  /** The index, in the explanation, of the event that this one helped to cause. */
  readonly explains: number | null;
  /** Whether this was the last of the required causes. */
  readonly main: boolean;
}

/** The starting conditions and inputs of a run: see docs/scenario.md. */
export interface Scenario {
  /** The location of docs/scenario.schema.json, for editors. It does not affect the run. */
  $schema?: string;
  version?: 1;
  /** 0 to 2^53 - 1. */
  seed?: number;
  /** 1 to 50. */
  servers?: number;
  /** The name: 1 to 64 characters. */
  title?: string;
  /** The description: 1 to 1,000 characters. */
  text?: string;
  /** The initial state. By default, all servers start empty. */
  initial?: Initial;
  options?: Partial<WorldOptions>;
  inputs?: readonly TimedInput[];
  /** At most 100 expectations for `raft-sim run`. `scenario()` and saved files keep them; links and `getState()` do not. */
  expect?: readonly Expectation[];
  /** Data that the page stores with the run. It does not affect the run. */
  page?: {
    /** At most 100 moments, each with a name of 1 to 64 characters. */
    bookmarks?: readonly { at_us: number; after_events?: number; name: string }[];
  };
}

/** An expression that must be true at a moment or at the end of the run: see docs/scenario.md. */
export interface Expectation {
  /** The moment in microseconds, after all its events and inputs. If left out, the end of the run. */
  at_us?: number;
  /** An expression of docs/goals.md: 1 to 500 characters. */
  holds: string;
}

/** The state that a run begins with: see docs/scenario-initial.md. */
export interface Initial {
  /** The configuration before the first entry. By default, all servers are voters. */
  configuration?: InitialMembers;
  servers?: readonly InitialServer[];
  /** At most 1,000. */
  messages?: readonly InitialMessage[];
}

export interface InitialMembers {
  voters: readonly number[];
  /** The old voters, in joint consensus. */
  old?: readonly number[];
  learners?: readonly number[];
}

/** The initial state of one server. */
export interface InitialServer {
  server: number;
  /** Default: the highest term in the initial state. */
  term?: number;
  /** 0 for no vote. Default: itself for a leader or candidate, otherwise inferred from the other servers. */
  voted_for?: number;
  log?: readonly InitialRun[];
  snapshot?: {
    last_included_index: number;
    last_included_term: number;
    configuration?: InitialMembers;
    /** `key=value` each. */
    values?: readonly string[];
  };
  commit_index?: number;
  role?: 'follower' | 'candidate' | 'leader';
  /** A follower's leader; 0 for none. Default: the leader of its term. */
  leader?: number;
  /** A candidate's votes, other than its own. */
  votes?: readonly number[];
  down?: boolean;
}

/** A log segment: a term (one no-op), or a term followed by counts of no-ops, commands and configurations. */
export type InitialRun = number | readonly [number, ...(number | string | InitialMembers)[]];

/** A message in flight at time 0. */
export interface InitialMessage {
  from: number;
  to: number;
  kind: 'request_vote' | 'request_vote_reply' | 'append_entries' | 'append_entries_reply' | 'timeout_now';
  term?: number;
  refused?: boolean;
  prev_log_index?: number;
  entries?: number;
  match_index?: number;
  arrives_us?: number;
}

/** An input and its time. */
export interface TimedInput {
  at_us: number;
  /** The number of events of that microsecond that precede the input. Default: 0. */
  after_events?: number;
  input: Input;
}

/** Times are in microseconds, probabilities in parts per million. */
export interface WorldOptions {
  election_timeout_us_min: number;
  election_timeout_us_max: number;
  heartbeat_us: number;
  entries_per_append_max: number;
  /** The maximum number of unacknowledged entries per follower (thesis §10.2.2). */
  entries_in_flight_max: number;
  /** The leader sends each new commit index immediately, instead of with the next append or heartbeat. */
  eager_commit: boolean;
  /** The maximum number of snapshot bytes per message. */
  snapshot_chunk_bytes: number;
  /** The number of applied entries between automatic snapshots; 0 disables them. */
  snapshot_every: number;
  noop_on_election: boolean;
  /** A server asks whether it could win before it enters a new term (thesis §9.6). Set `check_quorum` too, or a partial partition can block all commits. */
  pre_vote: boolean;
  /** A leader without a quorum steps down, and servers in contact with a leader grant no votes (thesis §6.2). */
  check_quorum: boolean;
  /** The leader answers reads without confirmation while its lease is valid (thesis §6.4.1). Requires `check_quorum`. */
  lease_reads: boolean;
  clock_drift_ppm_max: number;
  delay_us_min: number;
  delay_us_max: number;
  loss_ppm: number;
  duplicate_ppm: number;
  /** The mean of an additional, exponentially distributed delay; 0 for none. */
  delay_tail_us: number;
  /** Messages in one direction of a link never overtake each other. */
  in_order: boolean;
  disk_us_min: number;
  disk_us_max: number;
  /** The number of background clients, 0 to 200. Each has one request at a time. */
  clients: number;
  /** `closed`: the next request follows an answer. `open`: requests arise at random times. */
  client_loop: 'closed' | 'open';
  /** The pause after an answer; in an open loop, the mean time between requests. */
  client_pause_us: number;
  /** The share of background requests that are reads. */
  client_reads_ppm: number;
  /** The share of the other requests that append to a value instead of setting it. */
  client_appends_ppm: number;
  /** The number of shared keys, 1 to 100; 0 gives each client its own key. */
  client_keys: number;
  /**
   * The read method: ReadIndex (thesis §6.4), a log entry, or a leader's local state without confirmation. Local reads can be
   * stale, because that leader may have been replaced.
   */
  client_reads_by: 'read_index' | 'log' | 'local';
  /** Clients retry until they get an answer. Otherwise they abandon the request with an unknown outcome. */
  client_retries: boolean;
  /** The state machine uses each client's sequence numbers to skip requests that it has already applied (thesis §6.3). */
  sessions: boolean;
  /** The share of refusals that name a wrong leader. */
  wrong_hints_ppm: number;
  /** The names of disabled rules, such as `commit_only_own_term_by_count`. */
  rules_off: readonly string[];
}

/** The target of a membership change: at least one voter, and any learners. */
export interface MembersWanted {
  voters: readonly number[];
  learners?: readonly number[];
  /** New voters catch up as learners first. Default: true. */
  catch_up?: boolean;
  /** Joint consensus lasts until `leaveJoint`. Default: false. */
  stays_joint?: boolean;
}

/** The direction that a wall blocks, looking from its end a to its end b. */
export type WallStops = 'both' | 'rightward' | 'leftward';

/** The end points of a wall. Coordinates range from 0 to 10,000. */
export interface WallLine {
  ax: number;
  ay: number;
  bx: number;
  by: number;
}

/** An input to a run: see docs/faults.md. */
export type Input =
  | { kind: 'restart' | 'time_out' | 'heartbeat' | 'compact' | 'pause' | 'resume'; server: number }
  /** Sets the processing delay per event; 0 is normal. */
  | { kind: 'slow'; server: number; step_us: number }
  /** Sets the duration of saves. With `lies` (default: false), saves are reported before they are durable. */
  | { kind: 'set_disk'; server: number; us_min: number; us_max: number; lies?: boolean }
  /** Edits the disk of a crashed server. Omitted values stay unchanged. */
  | { kind: 'edit_disk'; server: number; term?: number; voted_for?: number; keep?: number; log?: readonly InitialRun[] }
  /** Sets the clock rate (500,000 to 2,000,000 microseconds per second) and moves the clock forward by `ahead_us`. */
  | { kind: 'set_clock'; server: number; rate_ppm: number; ahead_us?: number }
  /** `written` is the number of pending pieces that reach the disk. Per save: term and vote, the snapshot, then each entry. */
  | { kind: 'crash'; server: number; written?: number }
  | { kind: 'transfer'; server: number; to: number }
  /** Starts a server with the next id, an empty disk and no configuration. */
  | { kind: 'new_server' }
  /** Asks a leader to change the members: `server`, or the running leader of the highest term. */
  | {
      kind: 'set_members';
      voters: readonly number[];
      learners?: readonly number[];
      server?: number;
      /** New voters catch up as learners first. Default: true. */
      catch_up?: boolean;
      /** Joint consensus lasts until `leave_joint`. Default: false. */
      stays_joint?: boolean;
    }
  | { kind: 'leave_joint'; server?: number }
  | { kind: 'propose'; value: string; server?: number }
  /** Reads a key (default: `x`) without a log entry. */
  | { kind: 'read'; key?: string; server?: number }
  | { kind: 'cut' | 'uncut'; from: number; to: number }
  | { kind: 'partition'; groups: readonly (readonly number[])[] }
  | { kind: 'heal' }
  /** Alternately cuts and restores one direction, until another input does either. Each phase lasts 1 ms to an hour. */
  | { kind: 'flap'; from: number; to: number; up_us: number; down_us: number }
  /** Acts on one message in flight, selected by number. */
  | { kind: 'hold' | 'release' | 'drop' | 'duplicate' | 'deliver'; message: number }
  /** Sets the remaining delay of a message. */
  | { kind: 'set_delay'; message: number; us: number }
  /** Holds the most recently sent message in flight in one direction. */
  | { kind: 'hold_latest'; from: number; to: number }
  | { kind: 'release_all' }
  | {
      kind: 'set_link';
      from: number;
      to: number;
      delay_us_min: number;
      delay_us_max: number;
      loss_ppm: number;
      duplicate_ppm: number;
      /** As in `WorldOptions`. Defaults: 0 and false. */
      delay_tail_us?: number;
      in_order?: boolean;
    }
  | { kind: 'move'; server: number; x: number; y: number }
  | ({ kind: 'wall'; wall: number } & WallLine)
  /** Sets the direction and the share of messages that a wall blocks. Default: both directions, all messages. */
  | { kind: 'set_wall'; wall: number; stops?: WallStops; loss_ppm?: number }
  | { kind: 'remove_wall'; wall: number };

export type Role = 'follower' | 'pre_candidate' | 'candidate' | 'leader';

/** The whole cluster at one moment. */
export interface ClusterState {
  time_ms: number;
  /** 16 hexadecimal digits over the whole state of the world. */
  fingerprint: string;
  servers: ServerState[];
  messages_in_flight: MessageState[];
  links_cut: { from: number; to: number; by: 'hand' | 'wall' }[];
  walls: ({ wall: number; stops: WallStops; loss_ppm: number } & WallLine)[];
  clients: { waiting: string[]; linearizability: Linearizability };
  violation: Violation | null;
}

/** The status of the linearizability check of the client history. */
export interface Linearizability {
  asked: number;
  answered: number;
  /** The number of operations that ended without an answer. */
  unknown: number;
  /** The number of times the check exceeded its limits. If 0, the history is linearizable unless `violation` reports otherwise. */
  undecided: number;
  undecided_since_us: number | null;
}

/** One server. For a crashed server, the state on its disk. */
export interface ServerState {
  id: number;
  up: boolean;
  /** Whether it is frozen. Its inputs are queued until it resumes. */
  paused: boolean;
  /** The processing delay per event; 0 is normal. */
  step_ms: number;
  /** The number of queued inputs. */
  backlog: number;
  /** The local clock: its rate in microseconds per second, and its current time. */
  clock: { rate_ppm: number; shows_ms: number };
  /** The duration of saves, and whether they are reported before they are durable. */
  disk: { ms_min: number; ms_max: number; lies: boolean };
  role: Role;
  current_term: number;
  voted_for: number | null;
  leader: number | null;
  commit_index: number;
  last_applied: number;
  durable_index: number;
  election_timer: { started_ms: number; deadline_ms: number } | null;
  /** A candidate's votes, or a pre-candidate's pre-votes. */
  votes: { granted: number[]; refused: number[]; needed: number };
  log: EntryState[];
  next_index: Record<string, number> | null;
  match_index: Record<string, number> | null;
  /** A leader's replication mode for each other member. */
  flow: Record<string, 'probe' | 'replicate' | 'snapshot'> | null;
  /** The active configuration; null for a crashed server. */
  configuration: Members | null;
  /** The snapshot, which covers the log up to `index`. */
  snapshot: { index: number; term: number; bytes: number } | null;
  store: Record<string, string>;
  x: number;
  y: number;
}

/** One entry of a log. A no-op carries neither a command nor a configuration. */
export interface EntryState {
  index: number;
  term: number;
  command: string | null;
  configuration: Members | null;
}

/** A configuration: voters and learners. */
export interface Members {
  voters: number[];
  /** The old voters, in joint consensus. */
  old_voters: number[] | null;
  learners: number[];
  /** Whether joint consensus ends only on request. */
  stays_joint: boolean;
}

export interface MessageState {
  id: number;
  from: number;
  to: number;
  name: string;
  term: number;
  sent_ms: number;
  arrives_ms: number;
  /** Whether it is held until a `release` input. */
  held: boolean;
}

/** A violated property (docs/checks.md) and the evidence. */
export interface Violation {
  property: string;
  section: string;
  time_ms: number;
  text: string;
  servers: number[];
  indexes: number[];
  terms: number[];
  /** The client operations involved. The last one is not linearizable. */
  operations: ClientOperation[];
}

/** An operation as its client saw it. */
export interface ClientOperation {
  /** 0 is a user's direct request to a server; 1 is the user's client. */
  client: number;
  sequence: number;
  kind: 'write' | 'append' | 'read';
  key: string;
  /** The value to write or append, or the result of a read; null if the key was unset. */
  value: string | null;
  asked_us: number;
  answered_us: number | null;
}

declare global {
  interface HTMLElementTagNameMap {
    'raft-playground': RaftPlayground;
  }
}

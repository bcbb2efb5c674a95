//! Simulates a run, writes its trace, and plays that trace back as a recording. After every event, the run and the
//! recording must produce the same frame (the data that the page draws).
//!
//! These fields are not compared, because no trace contains them:
//!
//! - header: the event count, memory addresses, link states, and walls (lines that the user draws to block messages);
//! - servers: timers, `saving`, `snapshot_bytes`, `faults`, pauses and Pre-Vote answers. Screen positions are skipped
//!   too, if the scenario moves a server or adds a wall;
//! - followers: `flow`, `in_flight`, and `next_index` (sending entries advances it, but the trace does not record that);
//! - messages: `entries`, `until_end`, `flags`, and whether a Pre-Vote or ReadIndex reply grants the request.
//!
//! Messages that are never received are skipped. So are duplicated ones: a trace does not show which copy arrives.
//!
//! Some other fields reach the trace later than they change in the run. Each is skipped until the trace has it.
#![allow(clippy::unwrap_used)]

use std::collections::{BTreeMap, BTreeSet};

use raft_core::Time;
use raft_sim::recording::{Options, Recorder};
use raft_sim::soak::profiles::Plan;
use raft_sim::trace::{Line, TraceEvent};
use raft_sim::{EventKind, Input, Moment, Node, Scenario, World};
use wasm_bindgen_test::{console_log, wasm_bindgen_test};

use super::{ENTRY_SLOTS, Frame, RecordedFrame};

const RUNS: u64 = 100;
const STEPS_MAX: usize = 1_500;
const PRE_CANDIDATE: u32 = 3;

#[derive(Default)]
struct Comparison {
    seed: u64,
    now: Time,
    /// For each field, the first difference found between the run and its recording.
    differences: BTreeMap<&'static str, String>,
    servers: u64,
    servers_in_full: u64,
    messages: u64,
}

macro_rules! same {
    ($comparison:ident, $run:expr, $recorded:expr; $($lane:ident),+) => {$(
        if $run.$lane != $recorded.$lane {
            $comparison.differs(stringify!($lane), &$run, &$recorded);
        }
    )+};
}

/// Facts about a whole trace.
struct Traced {
    steps: Vec<Vec<Line>>,
    /// By message id: the number of its `send` event, and (in `receives`) the time of its `receive` event.
    sends: BTreeMap<u64, u32>,
    receives: BTreeMap<u64, Time>,
    /// The messages that the network has duplicated.
    duplicated: BTreeSet<u64>,
    recorder: Recorder,
}

fn traced(scenario: Scenario) -> Traced {
    let (mut world, header) = World::traced(scenario).unwrap();
    let (mut steps, mut duplicated, mut last_record) = (Vec::new(), BTreeSet::new(), 0);
    while steps.len() < STEPS_MAX && world.step_event() {
        steps.push(world.take_trace());
        for record in world.events_since(last_record) {
            last_record = record.number;
            if let EventKind::Duplicated { copy_of, .. } = record.happening {
                duplicated.insert(copy_of);
            }
        }
    }
    let (mut sends, mut receives, mut text) = (BTreeMap::new(), BTreeMap::new(), header.to_json() + "\n");
    for (number, line) in (1..).zip(steps.iter().flatten()) {
        text += &(line.to_json() + "\n");
        if let TraceEvent::Send { message: Some(message), .. } = line.fact {
            sends.insert(message, number);
        } else if let TraceEvent::Receive(_, message) = line.fact {
            receives.insert(message, line.at);
        }
    }
    let mut recorder = Recorder::new(Options::default());
    recorder.push(text.as_bytes()).unwrap();
    while !recorder.finish().unwrap() {}
    recorder.recording_mut().extend(world.now());
    Traced { steps, sends, receives, duplicated, recorder }
}

impl Comparison {
    fn differs(&mut self, lane: &'static str, run: &dyn std::fmt::Debug, recorded: &dyn std::fmt::Debug) {
        let Self { seed, now, .. } = *self;
        self.differences.entry(lane).or_insert_with(|| format!("seed {seed} at {now}: {run:?}, recorded {recorded:?}"));
    }

    fn run(&mut self, scenario: Scenario) {
        let on_circle = !scenario.inputs.iter().any(|one| matches!(one.input, Input::Move { .. } | Input::Wall { .. }));
        let (mut traced, mut world) = (traced(scenario.clone()), World::new(scenario).unwrap());
        let (mut run, mut recorded) = (Frame::default(), RecordedFrame::default());
        let (mut moment, mut unclear) = (Moment::default(), BTreeSet::new());
        for lines in std::mem::take(&mut traced.steps) {
            world.step_event();
            self.now = world.now();
            if moment.time_us != self.now.0 {
                moment = Moment { time_us: self.now.0, events: 0 };
            }
            moment.events += lines.iter().filter(|line| line.at == self.now).count() as u32;
            traced.recorder.recording_mut().seek(moment);
            run.refresh(&world);
            recorded.refresh(traced.recorder.recording());
            let recorded = &recorded.frame;
            for line in &lines {
                let Some(server) = line.fact.server().map(|id| &run.servers[id.0 as usize - 1]) else { continue };
                // A PreVote can wait for a disk write, and be sent when its sender is no longer a pre-candidate.
                // The recording then infers the wrong role. So skip that server's role and votes in this term.
                let misleads = match &line.fact {
                    TraceEvent::Send { kind: Some(kind), .. } => kind == "PreVote" && server.role != PRE_CANDIDATE,
                    _ => false,
                };
                if misleads {
                    unclear.insert((server.id, server.term));
                }
            }
            same!(self, run.header, recorded.header; version, time_lo, time_hi, flags, server_count, leader_changes, commits, follower_count);
            for (node, server) in world.servers().iter().zip(&run.servers) {
                self.server(node, &run, recorded, on_circle, !unclear.contains(&(server.id, server.term)));
            }
            for (run, recorded) in run.followers.iter().zip(&recorded.followers) {
                same!(self, run, recorded; leader, follower, match_index);
            }
            self.messages(&run, recorded, &traced);
        }
    }

    fn server(&mut self, node: &Node, run: &Frame, recorded: &Frame, on_circle: bool, is_clear: bool) {
        let slot = node.id().0 as usize - 1;
        let tails = [run, recorded].map(|frame| &frame.entries[slot * ENTRY_SLOTS..][..ENTRY_SLOTS]);
        let (run, recorded) = (&run.servers[slot], &recorded.servers[slot]);
        self.servers += 1;
        if (run.up.min(1), run.role == 2) != (recorded.up, recorded.role == 2) {
            self.differs("up, leads", run, recorded);
        }
        same!(self, run, recorded; id, term, commit_index, last_applied, last_index, member, votes_needed, old_needed);
        same!(self, run, recorded; voters_lo, voters_hi, old_voters_lo, old_voters_hi, learners_lo, learners_hi);
        if on_circle {
            same!(self, run, recorded; x, y);
        }
        // A trace shows which snapshot a crashed server had on disk only when that server restarts.
        if node.is_up() || run.snapshot_index == recorded.snapshot_index {
            same!(self, run, recorded; snapshot_index, tail_first, tail_count);
            if tails[0] != tails[1] {
                self.differs("entries", &tails[0], &tails[1]);
            }
        }
        // A vote appears in the trace only after the server has learned that the vote is on disk.
        // So skip the remaining fields while the server has unfinished disk writes or unhandled events.
        if run.saving > 0 || node.backlog() > 0 {
            return;
        }
        same!(self, run, recorded; voted_for, durable_index);
        if is_clear {
            self.servers_in_full += 1;
            same!(self, run, recorded; role);
            // A server without a vote stops naming a silent leader, and a trace has no event for that.
            let is_voter = node.server().is_some_and(|server| server.configuration().is_voter(node.id()));
            if is_voter || run.leader != 0 {
                same!(self, run, recorded; leader);
            }
            if run.role != PRE_CANDIDATE {
                same!(self, run, recorded; counted_lo, counted_hi, votes_counted, old_counted);
            }
        }
    }

    fn messages(&mut self, run: &Frame, recorded: &Frame, traced: &Traced) {
        for run in run.messages.iter().filter(|message| !traced.duplicated.contains(&message.id.into())) {
            let id = u64::from(run.id);
            let (Some(&send), Some(&received)) = (traced.sends.get(&id), traced.receives.get(&id)) else { continue };
            let Ok(at) = recorded.messages.binary_search_by_key(&send, |message| message.id) else {
                self.differs("message", run, &"none");
                continue;
            };
            let recorded = &recorded.messages[at];
            self.messages += 1;
            same!(self, run, recorded; from, to, kind, term, state, wall);
            if !matches!(run.kind, 5 | 10) {
                same!(self, run, recorded; verdict);
            }
            // A message can be held in flight, or wait in its receiver's queue. A trace shows neither delay.
            // So compare the times only if the message was received at its planned arrival time.
            if self.now.0 + u64::from(run.until_arrival) == received.0 + u64::from(run.since_sent)
                && run.since_sent >= recorded.since_sent
            {
                same!(self, run, recorded; since_sent, until_arrival, since_end);
            }
        }
    }
}

#[wasm_bindgen_test]
fn a_recording_has_the_frames_of_its_simulation_after_every_event() {
    let mut comparison = Comparison::default();
    for seed in 0..RUNS {
        comparison.seed = seed;
        let plan = if seed % 4 == 0 { Plan::Swarm } else { Plan::Hunt };
        comparison.run(plan.run(seed, 20_000_000, &[]).scenario);
    }
    let Comparison { differences, servers, servers_in_full, messages, .. } = comparison;
    console_log!("compared {servers} server rows, {servers_in_full} of them in full, and {messages} message rows");
    assert!(differences.is_empty(), "{differences:#?}");
    assert!(servers_in_full > servers / 2 && servers_in_full > 100_000 && messages > 100_000);
}

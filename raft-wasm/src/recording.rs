//! The class `Recording`, which plays back a trace. The page reads it through the same methods as a `Playground`.
//!
//! Arguments of type `f64` must be whole and from 0 to 2^53 - 1; others throw a `RangeError`.
//! An unreadable trace throws a `RangeError` whose `refusal` property is `{kind, source, message}`.
//! Methods without a comment work as in `Playground`.
#![allow(clippy::cast_precision_loss)] // All numbers of a trace are below 2^53.

use js_sys::RangeError;
use raft_core::{Index, Time};
use raft_sim::Moment;
use raft_sim::format::value::{Unwritable, ValueTree};
use raft_sim::recording::{self, Options, Played, Recorder};
use raft_sim::trace::{Clock, LoadError, Source};
use wasm_bindgen::prelude::*;

use crate::arguments::{cell_count, mark_named, server_id, small_number, subject_named, whole_number};
use crate::errors::{range_error, refusal, type_error};
use crate::frame::recorded::{RecordedFrame, push_entries};
use crate::read::tree;
use crate::small_result::small_result;
use crate::state::{findings, recorded as state};
use crate::write::to_js;
use crate::{flags, write};

/// A trace that is read in chunks and played back like a simulated run.
/// All of it is checked, but only part of a long trace is kept for playback: by default, 200,000 events.
#[wasm_bindgen]
pub struct Recording {
    recorder: Recorder,
    frame: RecordedFrame,
}

#[wasm_bindgen]
impl Recording {
    /// An empty recording. Throws a `TypeError` for invalid options.
    #[wasm_bindgen(constructor)]
    pub fn new(options: &JsValue) -> Result<Self, JsValue> {
        let options =
            if options.is_undefined() { Ok(Options::default()) } else { tree(options).and_then(Options::read_from) };
        let start = if cfg!(only_hosted) { Recorder::growing } else { Recorder::new };
        Ok(Self { recorder: start(options.map_err(type_error)?), frame: RecordedFrame::default() })
    }

    /// Reads the next bytes of the trace, and returns the number of violations found so far.
    /// With the option `mode: "file"`, it returns 0, because violations are known only after `finish` returns true.
    pub fn push(&mut self, bytes: &[u8]) -> Result<usize, JsValue> {
        let push = if cfg!(only_hosted) { Recorder::push_ordered } else { Recorder::push };
        push(&mut self.recorder, bytes).map_err(load_error)?;
        Ok(self.view().violations().len())
    }

    /// Moves the recording's end to a later time, without an event.
    pub fn extend(&mut self, time_us: f64) -> Result<(), JsValue> {
        self.view_mut().extend(Time(whole_number(time_us, "time_us")?));
        Ok(())
    }

    /// Keeps only the trace's first `lines` lines. The recording then ends at `time_us`, or at its last event if later.
    /// Requires the option `mode: "growing"`, in which a trace can be played while more lines arrive.
    pub fn cut(&mut self, lines: f64, time_us: f64) -> Result<(), JsValue> {
        let (lines, time_us) = (small_number(lines, "lines")?, whole_number(time_us, "time_us")?);
        self.recorder.cut(lines as usize, Time(time_us)).map_err(load_error)
    }

    /// Sets the walls (lines drawn between servers to block messages) and link states that `frame` reports from now on.
    /// `walls` has the six numbers of a `WallRecord` per wall. `links` has `LINK_*` bits per sender and receiver.
    pub fn set_network(&mut self, walls: &[u32], links: Vec<u32>) {
        self.frame.set_network(walls, links);
    }

    /// Moves a server in the picture.
    pub fn move_server(&mut self, server: f64, x: f64, y: f64) -> Result<(), JsValue> {
        self.view_mut().move_server(server_id(server)?, small_number(x, "x")?, small_number(y, "y")?);
        Ok(())
    }

    /// Describes the input: its format, skipped lines and clock corrections, and which events were kept for playback.
    pub fn info(&self) -> Result<JsValue, JsValue> {
        write::value(&self.recorder.info())
    }

    /// A table of who led when. Null unless the input is servers' text logs, such as etcd's.
    /// In the table, the fields named `position` hold event numbers.
    pub fn leaderships(&self) -> Result<JsValue, JsValue> {
        small_result(&self.recorder.leadership_table())
    }

    /// Formats a duration as text, in the style of the durations that `leaderships` returns.
    #[allow(clippy::unused_self)] // The page keeps only the instance, so a static method would be out of reach.
    pub fn duration_text(&self, us: f64) -> Result<String, JsValue> {
        Ok(Clock::default().measured(whole_number(us, "us")?).text)
    }

    /// The first violation of each property in the whole trace.
    pub fn violations(&self) -> Result<JsValue, JsValue> {
        let view = |found| findings::RecordedViolationView::of(found, self.view());
        small_result(&Vec::from_iter(self.view().violations().iter().map(view)))
    }

    /// The damage to clients that the whole trace shows, such as a lost write.
    /// Null if there is none, or if the trace lacks the information to be certain.
    pub fn harm(&self) -> Result<JsValue, JsValue> {
        small_result(&self.recorder.harm())
    }

    /// The verdict on each property in the whole trace.
    pub fn verdicts(&self) -> Result<JsValue, JsValue> {
        small_result(&Vec::from_iter(self.recorder.verdicts().iter().map(findings::VerdictView::of)))
    }

    /// The file and line that an event came from; null if the event was not kept for playback.
    pub fn source(&self, event: f64) -> Result<JsValue, JsValue> {
        small_result(&self.view().source(small_number(event, "event")?))
    }

    /// The number of the first event that came from this line of an input file, or else from the nearest earlier line.
    /// Of a long trace, only the events kept for playback are searched. 0 if there is none.
    pub fn event_at(&self, file: f64, line: f64) -> Result<u32, JsValue> {
        let source = Source { file: small_number(file, "file")?, line: small_number(line, "line")? };
        Ok(self.view().event_at(source).unwrap_or(0))
    }

    /// Goes to the moment right after an event. If only part of a long trace is playable, goes as close as possible.
    pub fn seek_event(&mut self, event: f64) -> Result<(), JsValue> {
        self.view_mut().seek_event(small_number(event, "event")?);
        Ok(())
    }

    /// The time of the next event; undefined after the last.
    pub fn next_event_us(&self) -> Option<f64> {
        self.view().next_event_at().map(|at| at.0 as f64)
    }

    /// Plays `us` microseconds. Stops early at a violation; the next call continues past it.
    /// Returns a sum of flags, as `Playground.advance` does. The extra flag 32 means that the recording has ended.
    pub fn advance(&mut self, us: f64, max_steps: f64) -> Result<u32, JsValue> {
        let played = self.view_mut().advance(whole_number(us, "us")?, whole_number(max_steps, "max_steps")?);
        Ok(self.flags(played))
    }

    pub fn step(&mut self) -> u32 {
        let played = self.view_mut().step();
        self.flags(played)
    }

    pub fn step_back(&mut self) -> bool {
        self.view_mut().step_back()
    }

    /// Like `Playground.seek`. If only part of a long trace is playable, a time outside it goes to its nearest end.
    pub fn seek(&mut self, time_us: f64, events: Option<f64>) -> Result<(), JsValue> {
        let events = events.map_or(Ok(u32::MAX), |events| small_number(events, "events"))?;
        self.view_mut().seek(Moment { time_us: whole_number(time_us, "time_us")?, events });
        Ok(())
    }

    pub fn jump(&mut self, kind: &str, forward: bool) -> Result<u32, JsValue> {
        Ok(self.view_mut().jump(mark_named(&kind.into())?, forward).unwrap_or(0))
    }

    pub fn time_us(&self) -> f64 {
        self.view().now().0 as f64
    }

    pub fn simulated_until_us(&self) -> f64 {
        self.view().end().0 as f64
    }

    pub fn event_count(&self) -> u32 {
        self.view().event_count()
    }

    pub fn events_of_now(&self) -> u32 {
        self.view().moment().events
    }

    pub fn frame(&mut self) -> u32 {
        self.frame.refresh(self.recorder.recording())
    }

    pub fn groups(&self) -> Result<JsValue, JsValue> {
        to_js(&self.frame.groups(self.view()))
    }

    pub fn state(&self) -> Result<JsValue, JsValue> {
        tree_to_js(state::cluster(self.view(), self.recorder.linearizability(), true))
    }

    pub fn state_without_logs(&self) -> Result<JsValue, JsValue> {
        tree_to_js(state::cluster(self.view(), self.recorder.linearizability(), false))
    }

    /// Like `Playground.server`, with two more fields. The bits of `unknown` mark values that the trace does not show.
    /// `silent_since_ms` is the time of the server's last line in the input, if its lines end before the trace does.
    pub fn server(&self, server: f64) -> Result<JsValue, JsValue> {
        tree_to_js(state::server(self.view(), server_id(server)?, false))
    }

    /// How many client operations the linearizability check has seen in the whole trace, regardless of the current
    /// playback position.
    pub fn linearizability(&self) -> Result<JsValue, JsValue> {
        to_js(&self.recorder.linearizability())
    }

    pub fn cells(&self, first: f64, count: f64, server: f64, servers: f64) -> Result<Vec<u32>, JsValue> {
        let (first, count) = (Index(whole_number(first, "first")?), cell_count(count)?);
        let (server, servers) = (small_number(server, "server")? as usize, small_number(servers, "servers")? as usize);
        let mut cells = Vec::new();
        for id in self.view().ids().skip(server.saturating_sub(1)).take(servers) {
            push_entries(&mut cells, self.view(), id, first, count);
        }
        Ok(cells)
    }

    pub fn entries(&self, server: f64, first: f64, count: f64) -> Result<JsValue, JsValue> {
        let (first, count) = (Index(whole_number(first, "first")?), whole_number(count, "count")?);
        to_js(&state::entries(self.view(), server_id(server)?, first, count))
    }

    pub fn log_facts(&self, server: f64) -> Result<JsValue, JsValue> {
        to_js(&state::log_facts(self.view(), server_id(server)?))
    }

    pub fn confirmations(&self, server: f64, index: f64) -> Result<JsValue, JsValue> {
        to_js(&self.view().confirmations(server_id(server)?, Index(whole_number(index, "index")?)))
    }

    pub fn events(&self, after: f64, max: f64) -> Result<JsValue, JsValue> {
        // Convert one record at a time, because 200,000 `ValueTree`s at once would not fit into memory.
        let list = js_sys::Array::new();
        for record in self.view().records(small_number(after, "after")?).take(small_number(max, "max")? as usize) {
            list.push(&write::value(&record)?);
        }
        Ok(list.into())
    }

    pub fn why(&self, event: f64, entry: Option<f64>) -> Result<JsValue, JsValue> {
        or_null(self.view().why(small_number(event, "event")?, Index(whole_number(entry.unwrap_or(0.0), "entry")?)))
    }

    pub fn why_leader(&self, server: f64) -> Result<JsValue, JsValue> {
        or_null(self.view().why_leader(server_id(server)?))
    }

    pub fn why_committed(&self, index: f64) -> Result<JsValue, JsValue> {
        or_null(self.view().why_committed(Index(whole_number(index, "index")?)))
    }

    pub fn origin(&self, about: &str, server: f64, number: f64) -> Result<u32, JsValue> {
        let subject = subject_named(&about.into(), server_id(server)?, whole_number(number, "number")?)?;
        Ok(self.view().origin(subject).unwrap_or(0))
    }

    pub fn message(&self, by: &str, number: f64) -> Result<JsValue, JsValue> {
        let send = small_number(number, "number")?;
        or_null(self.view().read_message(send).filter(|_| by == "message"))
    }

    pub fn mark(&self, index: usize) -> Result<JsValue, JsValue> {
        or_null(self.view().mark(index))
    }

    pub fn lead_change(&self, index: usize) -> Result<JsValue, JsValue> {
        self.view().lead_changes().get(index).map_or(Ok(JsValue::NULL), to_js)
    }

    pub fn commit_count(&self) -> f64 {
        self.view().commit_count() as f64
    }
}

#[cfg(not(only_hosted))]
#[wasm_bindgen]
impl Recording {
    /// Reads one line of a log in an unknown format. The caller has split the line with the user's regular expression.
    pub fn push_match(&mut self, line: f64, time: &str, server: &str, text: &str) -> Result<(), JsValue> {
        let line = small_number(line, "line")?;
        self.recorder.loader().and_then(|loader| loader.push_match(line, time, server, text)).map_err(load_error)
    }

    /// Ends a file and starts the next.
    pub fn next_file(&mut self) -> Result<(), JsValue> {
        // The empty `push` starts the first file if it had no bytes, so that it still gets a file number.
        self.recorder
            .loader()
            .and_then(|loader| loader.push(&[]).and_then(|()| loader.start_file()))
            .map_err(load_error)
    }

    /// Sets the name of the current file. Call it before `push`.
    pub fn name_file(&mut self, name: &str) -> Result<(), JsValue> {
        let loader = self.recorder.loader().map_err(load_error)?;
        // The empty `push` starts the first file if necessary, so that there is a file to name.
        loader.push(&[]).map_err(load_error)?;
        loader.name_file(name);
        Ok(())
    }

    /// Notes that all or part of the current file was skipped, with the reason `why`.
    pub fn skip_rest(&mut self, why: &str) -> Result<(), JsValue> {
        self.recorder.loader().map(|loader| loader.skip_rest(why)).map_err(load_error)
    }

    /// Ends the input, and does part of the remaining checking. Call it repeatedly until it returns true.
    pub fn finish(&mut self) -> Result<bool, JsValue> {
        self.recorder.finish().map_err(load_error)
    }
}

#[cfg(any(test, feature = "hosted"))]
#[wasm_bindgen]
impl Recording {
    /// Finds the event that broke a Raft rule and probably made `follower` keep refusing its leader's requests.
    /// The result has the format of a violation's `cause`. Null if no such event is found.
    pub fn cause_of_refusals(&self, follower: u32) -> Result<JsValue, JsValue> {
        let cause = self.view().cause_of_refusals(raft_core::ServerId(follower));
        small_result(&cause.map(|cause| findings::CauseView::of(&cause, self.view())))
    }

    /// Makes all later calls of `frame` report the network and servers as they are in `shown`.
    /// Copies the links, walls (lines that block messages), server positions, pauses and clock rates.
    pub fn show_wiring(&mut self, shown: &crate::hosted::HostedWiring) {
        self.frame.set_wiring(&shown.wiring);
        for (server, position, ..) in shown.wiring.servers() {
            self.view_mut().move_server(server, position.x, position.y);
        }
    }
}

impl Recording {
    const fn view(&self) -> &recording::Recording {
        self.recorder.recording()
    }

    const fn view_mut(&mut self) -> &mut recording::Recording {
        self.recorder.recording_mut()
    }

    fn flags(&self, played: Played) -> u32 {
        let view = self.view();
        flags::combine(&[
            (played.reached, flags::REACHED),
            (played.violation, flags::VIOLATION),
            (played.leader, flags::LEADER),
            (played.commit, flags::COMMIT),
            (played.any, flags::ANY),
            (view.now() == view.end() && view.next_event_at().is_none(), flags::END),
        ])
    }
}

fn tree_to_js(value: Result<ValueTree, Unwritable>) -> Result<JsValue, JsValue> {
    write::value(&value.map_err(range_error)?)
}

fn or_null(value: Option<ValueTree>) -> Result<JsValue, JsValue> {
    write::value(&value.unwrap_or(ValueTree::Nothing))
}

pub(crate) fn load_error(error: LoadError) -> JsValue {
    refusal(RangeError::new(&error.to_string()).into(), small_result(&error))
}

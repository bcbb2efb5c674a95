//! Replays the solver's history in the simulator, and records the inputs as a scenario.
//!
//! The run has ordinary timers, so that a user can continue it. Servers that have no part in a term are crashed, so
//! they cannot time out. Leaders send one entry at a time, and a follower is crashed once it has the wanted prefix.

use raft_core::{EntryId, Index, Server, ServerId};
use raft_sim_world::internal::index_of;
use raft_sim_world::{Bookmark, Input, Page, Scenario, World, WorldOptions};
use serde::Serialize;

use super::logs::id;
use super::{Row, TermStep};

/// Longer than a disk write takes with the default options.
const SAVE_US: u64 = 2_000;
/// Longer than a message's delay, and much shorter than an election timeout.
const MESSAGE_US: u64 = 30_000;
/// Far more events than the longest term needs.
const EVENTS_MAX: u32 = 100_000;

/// A history as a run from empty logs.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Playback {
    /// The run, with a bookmark at the end of each term and at the moment when the logs match the rows.
    pub scenario: Scenario,
    /// The end time of each replayed term: those that lead to the given logs, and then those that continue from them.
    pub term_ends_us: Vec<u64>,
    /// The moment at which the servers have the rows' logs, terms and leaders. Commit indexes can differ.
    pub rows_us: u64,
}

/// Simulates a history from [`solve`](super::solve), and then a [`future`](super::future), which may be empty. Returns
/// `None` if the simulation deviates from them.
#[must_use]
pub fn playback(rows: &[Row], history: &[TermStep], future: &[TermStep]) -> Option<Playback> {
    let options = WorldOptions {
        noop_on_election: false,
        entries_per_append_max: 1,
        entries_in_flight_max: 1,
        ..WorldOptions::default()
    };
    let mut world = World::new(Scenario { servers: rows.len() as u32, options, ..Scenario::default() }).ok()?;
    world.observe(false);
    let mut director = Director { world, isolated: Vec::new(), bookmarks: Vec::new(), term_ends_us: Vec::new() };
    for step in history {
        director.play(step)?;
        let row = rows.get(index_of(step.leader))?;
        if row.leader && row.term == Some(step.term) && !row.down {
            director.isolate([director.isolated.as_slice(), &[step.leader]].concat());
        }
    }
    director.finish(rows)?;
    if future.is_empty() {
        director.isolate(Vec::new());
    }
    let rows_us = director.bookmark("The typed logs".into());
    director.world.advance(if future.is_empty() { 0 } else { MESSAGE_US }, u64::MAX);
    for step in future {
        // A server that the input marks as leader stays up only until the first new election.
        let continues = |leader: &ServerId| step.voters.is_none() && *leader != step.leader;
        let waiting: Vec<ServerId> = director.isolated.iter().copied().filter(continues).collect();
        director.crash_all(|server| waiting.contains(&server) || (step.voters.is_none() && server == step.leader));
        director.isolate(waiting);
        director.play(step)?;
    }
    let Director { world, mut bookmarks, term_ends_us, .. } = director;
    bookmarks.drain(..bookmarks.len().saturating_sub(Page::BOOKMARKS_MAX));
    let scenario = Scenario { page: Some(Page { bookmarks }), ..world.scenario() };
    Some(Playback { scenario, term_ends_us, rows_us })
}

struct Director {
    world: World,
    /// The servers that must be leaders in the end. They stay up with their links cut, so they are not deposed.
    isolated: Vec<ServerId>,
    bookmarks: Vec<Bookmark>,
    term_ends_us: Vec<u64>,
}

impl Director {
    fn server(&self, server: ServerId) -> Option<&Server> {
        self.world.servers().get(index_of(server))?.server()
    }

    fn leads(&self, server: ServerId) -> bool {
        self.server(server).is_some_and(Server::is_leader)
    }

    fn saved(&self, server: ServerId) -> EntryId {
        self.world.servers()[index_of(server)].durable().log.last()
    }

    /// Applies an input, and ignores a refusal, which only means that the input would change nothing.
    fn ensure(&mut self, input: Input) {
        let _unchanged = self.world.apply(input);
    }

    fn wait(&mut self, us: u64) {
        self.world.advance(us, u64::MAX);
    }

    /// Runs until `is_done` returns true. `is_done` may apply inputs.
    fn run_until(&mut self, mut is_done: impl FnMut(&mut Self) -> bool) -> Option<()> {
        (0..EVENTS_MAX).find(|_| is_done(self) || !self.world.step_event()).filter(|_| is_done(self)).map(drop)
    }

    fn crash_all(&mut self, stays: impl Fn(ServerId) -> bool) {
        for server in (0..self.world.servers().len()).map(id).filter(|&server| !stays(server)) {
            self.ensure(Input::Crash { server, written: 0 });
        }
    }

    /// Crashes all servers except the isolated leaders and `except`, and waits until no old message is in flight.
    fn clear(&mut self, except: Option<ServerId>) {
        let isolated = self.isolated.clone();
        self.crash_all(|server| isolated.contains(&server) || except == Some(server));
        if self.world.now().0 > 0 {
            self.wait(MESSAGE_US);
        }
    }

    fn isolate(&mut self, leaders: Vec<ServerId>) {
        let groups: Vec<_> = leaders.iter().map(|&leader| vec![leader]).collect();
        self.ensure(if groups.is_empty() { Input::Heal {} } else { Input::Partition { groups } });
        self.isolated = leaders;
    }

    fn bookmark(&mut self, name: String) -> u64 {
        // Advance to the next whole millisecond, so that the bookmark comes after every input so far.
        self.wait(1_000 - self.world.now().0 % 1_000);
        let at_us = self.world.now().0;
        self.bookmarks.push(Bookmark { at_us, after_events: 0, name });
        at_us
    }

    /// Restarts a server and triggers its election timeout until it is in `term`. It ends as a follower or a candidate.
    fn raise(&mut self, server: ServerId, term: u32) -> Option<()> {
        self.ensure(Input::Restart { server });
        let timeouts = u64::from(term).saturating_sub(self.server(server)?.current_term().0);
        for _ in 0..timeouts {
            self.world.apply(Input::TimeOut { server }).ok()?;
            self.wait(SAVE_US);
            if self.leads(server) {
                self.ensure(Input::Crash { server, written: 0 });
                self.ensure(Input::Restart { server });
            }
        }
        self.wait(if timeouts > 0 { MESSAGE_US } else { 0 });
        Some(())
    }

    fn play(&mut self, step: &TermStep) -> Option<()> {
        let leader = step.leader;
        if let Some(voters) = &step.voters {
            self.clear((self.world.now().0 == 0).then_some(leader));
            self.raise(leader, step.term - 1)?;
            voters.iter().for_each(|&server| self.ensure(Input::Restart { server }));
            self.world.apply(Input::TimeOut { server: leader }).ok()?;
            self.run_until(|director| director.leads(leader))?;
        } else {
            self.clear(Some(leader));
        }
        self.replicate(step)?;
        // Wait for the last acknowledgements to arrive.
        self.wait(MESSAGE_US);
        let end_us = self.bookmark(format!("Term {}: {leader}", step.term));
        self.term_ends_us.push(end_us);
        // Wait, so that the crashes before the next term do not happen at the bookmark's time.
        self.wait(SAVE_US);
        (self.server(leader)?.current_term().0 == u64::from(step.term)).then_some(())
    }

    fn replicate(&mut self, &TermStep { term, leader, writes, ref sends, .. }: &TermStep) -> Option<()> {
        let isolated = self.isolated.clone();
        let takes_part = |server| server == leader || sends.iter().any(|send| send.to == server);
        self.crash_all(|server| takes_part(server) || isolated.contains(&server));
        sends.iter().for_each(|send| self.ensure(Input::Restart { server: send.to }));
        for _ in 0..writes {
            self.world.apply(Input::Propose { value: format!("x={term}"), server: Some(leader) }).ok()?;
        }
        let log = self.server(leader)?.log();
        let last = log.last();
        let mut waiting = vec![(leader, last)];
        for send in sends {
            let index = Index(send.up_to as u64);
            waiting.push((send.to, EntryId { index, term: log.term_at(index)? }));
        }
        self.run_until(|director| {
            waiting.retain(|&(server, wanted)| {
                let has_it = director.saved(server) == wanted;
                if has_it && wanted != last {
                    director.ensure(Input::Crash { server, written: 0 });
                }
                !has_it
            });
            waiting.is_empty()
        })
    }

    /// Gives each server its current term, and restarts those that are not down.
    fn finish(&mut self, rows: &[Row]) -> Option<()> {
        for (at, row) in rows.iter().enumerate() {
            let reached = self.world.servers()[at].durable().current_term.0;
            if let Some(term) = row.term.filter(|&term| u64::from(term) > reached) {
                self.clear(None);
                self.raise(id(at), term)?;
            }
        }
        self.clear(None);
        for (at, _) in rows.iter().enumerate().filter(|(_, row)| !row.down) {
            self.ensure(Input::Restart { server: id(at) });
        }
        let has_row = |(at, row): (usize, &Row)| {
            let terms = self.world.servers()[at].durable().log.from(Index(1)).map(|entry| entry.term.0);
            row.log.as_ref().is_none_or(|log| terms.eq(log.iter().copied().map(u64::from)))
        };
        rows.iter().enumerate().all(has_row).then_some(())
    }
}

//! Raft as a deterministic state machine: no I/O, no clock, no threads, no global randomness.
//!
//! This page introduces Raft step by step. Each section names the types and files that implement its
//! rules. "P" is the paper, *In Search of an Understandable Consensus Algorithm (Extended Version)* by Diego Ongaro and
//! John Ousterhout; "D" is Ongaro's dissertation, *Consensus: Bridging Theory and Practice*.
//!
//! 1. [Purpose and guarantees](#1-purpose-and-guarantees)
//! 2. [Terms and elections](#2-terms-and-elections)
//! 3. [The log](#3-the-log)
//! 4. [Safety of committed entries](#4-safety-of-committed-entries)
//! 5. [Durability](#5-durability)
//! 6. [Leader stability and transfer](#6-leader-stability-and-transfer)
//! 7. [Membership changes](#7-membership-changes)
//! 8. [Snapshots](#8-snapshots)
//! 9. [Reads](#9-reads)
//! 10. [Driving a server](#10-driving-a-server)
//! 11. [Message validation](#11-message-validation)
//! 12. [Events and disabled rules](#12-events-and-disabled-rules)
//! 13. [Building a service](#13-building-a-service)
//!
//! # 1. Purpose and guarantees
//!
//! Several servers keep copies of one log, and each applies its commands in order to a state machine. As long as the
//! logs agree, the cluster acts as one machine that survives the loss of a minority (P§2). Raft guarantees five
//! properties (P Fig. 3), even if servers restart and messages are lost, delayed, duplicated or reordered:
//!
//! - Election Safety: a term has at most one leader.
//! - Leader Append-Only: a leader only appends to its log.
//! - Log Matching: logs that share an entry are identical up to that entry.
//! - Leader Completeness: a committed entry is in the log of every later leader.
//! - State Machine Safety: no two servers apply different commands at the same index.
//!
//! Progress additionally requires timely communication within a majority.
//!
//! # 2. Terms and elections
//!
//! Time is divided into numbered [`Term`]s (P§5.1). A [`Server`] starts as a follower ([`Role`]). If its election
//! timeout expires without contact from a leader, it becomes a candidate in a new term and sends [`Body::RequestVote`].
//! Each server votes once per term, and a candidate with a majority becomes leader (P§5.2). Any two majorities overlap,
//! so a term has at most one leader.
//!
//! Timeouts are random, so usually one server times out first. A server that sees a higher term adopts it and becomes a
//! follower. Requests from older terms are refused. See `election.rs`.
//!
//! # 3. The log
//!
//! Only the leader accepts commands ([`Input::Propose`]). It appends them to its [`Log`] and sends
//! [`Body::AppendEntries`], which names the preceding entry. A follower without that entry refuses, and hints at where
//! the logs may match. The leader then retries from an earlier index (P§5.3). This ensures Log Matching. An entry that
//! is durable on a majority is committed (but see section 4) and applied ([`Effect::Apply`]). Followers learn the
//! commit index from the next append, or immediately with [`Options::eager_commit`].
//!
//! The leader tracks each follower in a [`Progress`]. It first finds the last matching entry, one append at a time
//! ([`Flow::Probe`]). It then pipelines appends up to a limit of unacknowledged entries and bytes, the window
//! ([`Flow::Replicate`], D§10.2.2). Entries that wait for room in the window are sent in batches. The leader writes its
//! own disk while its appends are in flight (D§10.2.1).
//!
//! Entries are stored and sent as [`Entries`]: consecutive entries of one term, whose memory the log and messages
//! share. See `replication.rs` for the rules, `progress.rs` for the window and `log.rs` for the storage.
//!
//! If a follower's disk loses acknowledged entries, the leader reports [`Event::FollowerLostEntries`] and resends them.
//!
//! # 4. Safety of committed entries
//!
//! A server votes only for a candidate whose log is [`at_least_as_up_to_date`] as its own: the last term decides, then
//! the length (P§5.4.1). A committed entry is on a majority, so every winner needs the vote of a server that has the
//! entry. That server refuses a candidate that lacks it.
//!
//! However, an entry of an older term can be on a majority and still be replaced (P Fig. 8). A leader therefore counts
//! replicas only for entries of its own term; earlier entries commit with them (P§5.4.2). With
//! [`Options::noop_on_election`], a new leader appends a no-op, to learn the commit index without a client (P§8).
//!
//! # 5. Durability
//!
//! Term, vote and log must be durable before a message that depends on them is sent (P Fig. 2). Otherwise a restarted
//! server could vote twice or lose acknowledged entries. [`Durable`] is this state; the commit index is not saved.
//!
//! [`Effect::Save`] requests a write, [`Effect::Send`] names the save that a message must wait for, and
//! [`Input::Saved`] reports completion. If entries are replaced while their save is running, the replacements need a
//! save of their own. A caller that saves synchronously can use [`Effects::saved_at_once`], and then passes no
//! [`Input::Saved`]. See `durability.rs`.
//!
//! # 6. Leader stability and transfer
//!
//! An isolated server keeps raising its term, and would depose a working leader when it reconnects. With
//! [`Options::pre_vote`], a server raises its term only if it could win (D§9.6). With [`Options::check_quorum`],
//! servers in contact with a leader grant no votes (D§4.2.3), and a leader without a quorum steps down (D§6.2). One
//! option enables both of these rules, because either rule alone can leave the cluster without a working leader.
//!
//! [`Input::Transfer`] transfers leadership at once (D§3.10). See `leader_contact.rs` and `transfer.rs`.
//!
//! **Enable Pre-Vote together with CheckQuorum.** With Pre-Vote alone, a partial partition can block all commits
//! although a majority can communicate; [`Options::pre_vote`] explains why.
//!
//! # 7. Membership changes
//!
//! A [`Configuration`] lists the voters and computes every quorum. It is stored as a log entry
//! ([`Payload::Configuration`]). A server uses the latest one in its log, committed or not, and reverts to the previous
//! one if that entry is removed (P§6).
//!
//! [`Input::Reconfigure`] requests a change. Adding or removing one voter takes one step, because old and new
//! majorities overlap (D§4.1). Other changes pass through joint consensus, C_old,new, which needs both majorities
//! (P§6). New voters first catch up as learners, in rounds, so that they do not delay commits (D§4.2.1, `catch_up.rs`).
//!
//! Only one change runs at a time, and only after the leader has committed an entry of its own term. Otherwise changes
//! by two leaders could create disjoint majorities (a bug in D§4.1, found in 2015). A leader that removes itself keeps
//! leading, but no longer counts itself in quorums. It steps down once the change is committed (D§4.2.2). With
//! [`Limits::transfer_on_removal`], it first transfers leadership. See `configuration.rs` for quorums and
//! `membership.rs` for the rules.
//!
//! # 8. Snapshots
//!
//! To bound the log, the caller serializes its state machine at an applied index and passes it in [`Input::Compact`].
//! The resulting [`Snapshot`] covers the log up to that index and includes the configuration as of that index (P§7).
//!
//! A follower that needs compacted entries receives the snapshot in chunks ([`Body::InstallSnapshot`],
//! [`Flow::Snapshot`], P Fig. 13). If its log contains the snapshot's last entry, it keeps the later entries. It
//! ignores a snapshot that ends at or before its commit index. See `snapshots.rs`.
//!
//! With [`Limits::RECOMMENDED`], several chunks can be in flight at once. The newest compacted entries also stay in
//! memory; they are called the tail. A follower that is only slightly behind then needs no snapshot. The tail grows
//! while a follower catches up from a snapshot, so that one snapshot is enough (`tail.rs`). Heartbeats carry no chunks.
//! A chunk is sent again if a reply shows it missing after the heartbeat timer has fired twice.
//!
//! # 9. Reads
//!
//! A leader may have been replaced without noticing, so its state can be stale. [`Input::Read`] finds the index that a
//! read must reflect, without a log entry. This is the commit index, confirmed by a quorum in a [`Round`] of heartbeats
//! that started after the request (D§6.4). Reads that arrive during a round are all confirmed by the next round. A
//! follower gets the index from its leader ([`Body::ReadIndex`]) and answers from its own state machine.
//!
//! With [`Options::lease_reads`], the leader skips the confirmation while no other leader can have been elected. This
//! assumes that clock drift stays within [`Options::clock_drift_ppm_max`] (D§6.4.1). See `reads.rs` and
//! `forwarded_reads.rs`.
//!
//! # 10. Driving a server
//!
//! Start a server with [`Server::start_service`], which enables Pre-Vote, CheckQuorum and the recommended [`Limits`].
//! Call [`Server::step`] with the time and an [`Input`], then execute the [`Effect`]s in order. They are saves,
//! messages (some only after a save), entries to apply and reads to answer. [`Server::next_wake_up`] returns the next
//! deadline, so no periodic tick is needed. An invalid input returns [`Rejected`] and changes nothing.
//!
//! If `step` returns an error, the request has ended: answer the client at once, because no effect follows. An accepted
//! request ends as follows, provided that the server keeps running, is woken up and completes its saves:
//!
//! - A read ends in [`Effect::ReadReady`] or [`Effect::ReadFailed`], at most the longest election timeout later.
//! - A proposal succeeds when an entry with the index and term that `step` returned is applied. If
//!   [`Effect::LeadershipLost`] comes first, the outcome is unknown. Later, this entry or one from another term may be
//!   applied at that index, or [`Effect::Restore`] may skip the index.
//! - A membership change succeeds when the requested configuration is applied, and fails with
//!   [`Effect::ChangeAbandoned`]. If [`Effect::LeadershipLost`] comes first, the outcome is unknown.
//! - A leadership transfer ends in [`Effect::LeadershipLost`]. If that has not happened within the longest election
//!   timeout, the leader aborts the transfer, and only an [`Event`] reports this.
//!
//! A proposal or membership change stays pending while its leader neither commits nor steps down. Without
//! [`Options::check_quorum`], a leader that is cut off does neither until the partition heals. With that option, such a
//! leader steps down within twice the longest election timeout. A leader that is adding a voter can take three times
//! that timeout to step down. A network that delivers heartbeats but drops entries also keeps proposals pending, so
//! clients need their own timeout.
//!
//! ```
//! use std::collections::VecDeque;
//! use std::hash::{BuildHasher, RandomState};
//! use raft_core::{
//!     Change, Command, Configuration, Durable, Effect, Effects, Input, Message, Options, Payload, ReadId,
//!     SaveNumber, Server, ServerId, Time,
//! };
//!
//! /// Three servers with disks and a network in memory.
//! struct Cluster {
//!     servers: Vec<Server>,
//!     disks: Vec<Durable>,
//!     /// Each server's messages that wait for a save.
//!     held: Vec<Vec<(SaveNumber, Message)>>,
//!     applied: Vec<Vec<String>>,
//!     answered: Vec<ReadId>,
//! }
//!
//! impl Cluster {
//!     /// Passes an input to one server and executes all resulting effects.
//!     fn run(&mut self, at: usize, input: Input, now: Time) -> Result<(), raft_core::Rejected> {
//!         let mut inputs = VecDeque::from([(at, input)]);
//!         let deliver = |message: Message| (message.to.0 as usize - 1, Input::Receive(message));
//!         let mut effects = Effects::new();
//!         while let Some((at, input)) = inputs.pop_front() {
//!             if let Input::Saved(done) = input {
//!                 let released = self.held[at].extract_if(.., |(after, _)| *after <= done);
//!                 inputs.extend(released.map(|(_, message)| deliver(message)));
//!             }
//!             match self.servers[at].step(now, input, &mut effects) {
//!                 // A late reply from a removed server is harmless. A service logs rejected messages and continues.
//!                 Ok(_) | Err(raft_core::Rejected::UnknownSender { .. }) => {}
//!                 Err(rejected) => return Err(rejected),
//!             }
//!             for effect in effects.drain() {
//!                 match effect {
//!                     Effect::Save(save) => {
//!                         // A real disk reports the save only after its sync.
//!                         self.disks[at].write(&save);
//!                         inputs.push_back((at, Input::Saved(save.number)));
//!                     }
//!                     Effect::Send { message, after: None } => inputs.push_back(deliver(message)),
//!                     Effect::Send { message, after: Some(save) } => self.held[at].push((save, message)),
//!                     Effect::Apply { entries, .. } => {
//!                         for payload in entries.payloads() {
//!                             if let Payload::Command(command) = payload {
//!                                 self.applied[at].push(String::from_utf8_lossy(command.bytes()).into_owned());
//!                             }
//!                         }
//!                     }
//!                     Effect::ReadReady { read, .. } => self.answered.push(read),
//!                     Effect::Restore(_) => unreachable!("this example takes no snapshots"),
//!                     // A service answers the waiting clients here.
//!                     Effect::ReadFailed { .. } | Effect::LeadershipLost { .. } | Effect::ChangeAbandoned { .. } => {}
//!                     Effect::Event(event) => println!("{event}"),
//!                 }
//!             }
//!         }
//!         Ok(())
//!     }
//! }
//!
//! let ids = [1, 2, 3].map(ServerId);
//! let configuration = Configuration::of_voters(ids)?;
//! let mut servers = Vec::new();
//! for id in ids {
//!     // Every start needs a new random seed. `RandomState` provides one without a dependency.
//!     let seed = RandomState::new().hash_one(id);
//!     let (options, disk) = (Options::default(), Durable::default());
//!     servers.push(Server::start_service(id, configuration.clone(), options, disk, Time(0), seed)?);
//! }
//! let (disks, held) = (vec![Durable::default(); 3], vec![Vec::new(); 3]);
//! let mut cluster = Cluster { servers, disks, held, applied: vec![Vec::new(); 3], answered: Vec::new() };
//!
//! // The server with the shortest timeout starts an election and wins.
//! let leader = (0..3).min_by_key(|&at| cluster.servers[at].next_wake_up()).unwrap();
//! let now = cluster.servers[leader].next_wake_up();
//! cluster.run(leader, Input::WakeUp, now)?;
//! assert!(cluster.servers[leader].is_leader());
//!
//! // The leader applies a command once a majority has saved it. The others apply it after the next heartbeat.
//! cluster.run(leader, Input::Propose(Command::from("x=1")), now)?;
//! assert_eq!(cluster.applied[leader], ["x=1"]);
//! let now = cluster.servers[leader].next_wake_up();
//! cluster.run(leader, Input::WakeUp, now)?;
//! assert!(cluster.applied.iter().all(|applied| applied == &["x=1"]));
//!
//! // A read is answered when the others have confirmed that the leader still leads.
//! cluster.run(leader, Input::Read(ReadId(7)), now)?;
//! assert_eq!(cluster.answered, [ReadId(7)]);
//!
//! // One server leaves.
//! let staying = ids.into_iter().filter(|id| id.0 as usize - 1 != (leader + 1) % 3);
//! cluster.run(leader, Input::Reconfigure(Change::to_voters(staying)), now)?;
//! assert_eq!(cluster.servers[leader].configuration().voters().len(), 2);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! Clients must number their commands, so that the state machine applies a retried command once (P§8).
//! [Section 13](#13-building-a-service) lists the caller's other duties.
//!
//! `examples/three_threads.rs` runs servers with channels and files. Each server has a disk thread that syncs many
//! saves at once. The example recovers from being killed at any moment.
//!
//! # 11. Message validation
//!
//! Raft assumes that all servers follow the protocol. Still, each message is checked first, and rejected with the
//! reason if it is malformed or contradicts this server's state. With all rules enabled, no message makes a server
//! panic, replace committed entries or commit against the rules. See `message_checks.rs`. The transport must
//! authenticate senders. A server cannot refuse all unknown senders: if its log is behind, it may not know the newest
//! members.
//!
//! # 12. Events and disabled rules
//!
//! With [`Effects::observed`], every decision produces an [`Event`] with its reason, the values compared and the
//! section of the paper or dissertation. [`Rule`] lists the rules of Raft that an implementation could omit by mistake.
//! Wherever a rule applies, the code asks whether it is enabled. The feature `rule-switches` lets you disable rules to
//! see the consequences. Without that feature, every rule is enabled and the checks add no machine code.
//!
//! # 13. Building a service
//!
//! The crate `raft-node` in this repository is the worked example: a key-value service with TCP, a log on disk,
//! sessions and membership changes. Its event loop is in `raft-node/src/node/mod.rs`, and `docs/node.md` is its manual.
//!
//! ## What the caller must guarantee
//!
//! A server cannot check these four things:
//!
//! - **An honest disk.** Report a save only after its sync, and keep it. A server notices a save that is missing
//!   between others, but not a lost end of its file, or a lost disk.
//! - **The same initial configuration.** Pass all of a cluster's first servers the same [`Configuration`] at every
//!   start, even after membership changes. Servers with different initial configurations can elect two leaders.
//! - **A new random seed at every start.** Otherwise a reply from before a restart can cause a stale read.
//! - **Equal lease options.** With [`Options::lease_reads`], all servers need that option and the same shortest
//!   election timeout. Otherwise a read can be stale.
//!
//! ## Storage
//!
//! - Write each [`Save`] atomically and in order, for example as one record with a length and a checksum. Include its
//!   number. One sync can cover many saves. After the sync, report the last of them with [`Input::Saved`], and send the
//!   messages that waited for those saves.
//! - A message never waits for a save that you have already reported.
//! - Only messages wait for saves. Execute [`Effect::Apply`] and [`Effect::Restore`] at once, and answer the clients.
//! - **A save with a snapshot does not repeat the entries after it.** To shorten your file of saves, apply each save to
//!   a [`Durable`] with [`Durable::write`]. Write that whole `Durable` to a new file. Sync the new file, rename it over
//!   the old file and sync the directory.
//! - A server keeps requesting saves even if its disk falls behind. While your queue of saves is full, pass the server
//!   no proposals and no messages.
//! - If a write or sync fails, stop the server without reporting the save.
//!
//! ## Restarts
//!
//! - Cut off an incomplete last record, and sync the file. Then replay the saves with [`Durable::write`].
//! - Never skip a damaged record. Save numbers continue across restarts, so [`Durable::write`] reports a missing save
//!   as a [`Gap`], and the server does not start.
//! - Restore the state machine from [`Durable::snapshot`]. All later committed entries are applied again. A state
//!   machine with its own storage saves its last applied index and skips the entries up to it.
//! - A server that lost its disk has lost its vote too. Replace it by a server with a new id, in a membership change.
//!
//! ## Compaction
//!
//! The log and the latest snapshot stay in memory, so compact regularly. A server started with
//! [`Server::start_service`] also keeps its newest compacted entries: up to 5,000 entries or 16 MiB. On a small device,
//! lower [`Limits::tail_entries`] and [`Limits::tail_bytes_max`].
//!
//! Each server decides for itself when to compact, for example every 10,000 entries. Execute all pending effects, then
//! pass the state and [`Server::last_applied`] in [`Input::Compact`]. A server that is joining the cluster rejects this
//! input until it has applied a configuration or restored a snapshot; keep it running and try again later.
//!
//! Avoid compacting on all servers at the same time. A follower's replies to heartbeats wait until its snapshot is
//! saved. If a majority stays silent for longer than an election timeout, the leader can step down.
//!
//! ## Network and clock
//!
//! - You map each [`ServerId`] to an address. To give all servers a new server's address, propose it as a command
//!   before you add that server.
//! - Sending must not block the server. Drop a message if its connection is down or its queue is full; Raft retries.
//! - A message carries at most [`Options::snapshot_chunk_bytes`] of a snapshot or [`Options::bytes_per_append_max`] of
//!   commands. A single larger command is sent whole, so limit the size of commands before you propose them.
//! - Take the time from a monotonic clock. Choose election timeouts well above a round trip plus a sync (P§5.6).
//!   [`Options::check_for_service`] rejects timeouts that make a cluster unstable.
//!
//! ## Adding and removing servers
//!
//! 1. Start the new server with [`Configuration::unknown`] and an empty disk.
//! 2. Pass the leader [`Input::Reconfigure`] with all members. [`Change::to_voters`] removes all unlisted learners.
//! 3. After [`Effect::ChangeAbandoned`] or [`Effect::LeadershipLost`], repeat the request at the current leader. The
//!    leader abandons a change if a new voter has not caught up after ten rounds. It also does so if that server makes
//!    no progress for ten times the longest election timeout. [`Server::abandon_catch_up`] abandons a change sooner.
//!    After an abandoned change, the new server stays a learner.
//! 4. Stop a removed server yourself once the change is applied. It may never receive the entry that removes it. Before
//!    you stop a removed leader, send its pending messages: one of them transfers its leadership.
// The functions that every entry passes through are `inline(always)`, because a call costs as much as some of their
// bodies. The benchmark `instructions` in tests/bench measures the gain. WebAssembly is exempt, to stay small.
#![no_std]
#![forbid(unsafe_code)]

#[cfg(not(target_has_atomic = "ptr"))]
compile_error!("raft-core needs `alloc::sync::Arc`, but this target has no atomic compare-and-swap");

extern crate alloc;

// The documentation of `Server` lists methods in the order of their modules, so the entry points come first.
mod step;

mod server;

#[cfg(feature = "serde")]
mod byte_string;
mod catch_up;
mod configuration;
mod durability;
mod durable;
#[cfg(feature = "serde")]
mod durable_format;
mod effect;
mod election;
mod event;
mod event_text;
mod forwarded_reads;
mod input;
mod leader_contact;
mod limits;
mod log;
mod membership;
mod message;
mod message_checks;
mod old_runs;
mod options;
mod pending;
mod progress;
mod quorum;
pub mod random;
mod read_queues;
mod reads;
mod replication;
mod rule;
mod snapshots;
#[cfg(feature = "rule-switches")]
mod start_state;
mod tail;
mod transfer;
mod types;

pub use configuration::{Configuration, InvalidConfiguration, Majority, Members, Tally};
pub use durable::{Durable, Gap, InvalidStart, InvalidStartState, Snapshot};
pub use effect::{Effect, Effects, LogWrite, ReadFailure, Save};
pub use event::{
    AppendRefusal, CommitReason, Event, Ignored, NewConfiguration, RoleName, StepDown, TimerReset, VoteRefusal,
};
pub use input::{Change, Input, Rejected};
pub use limits::Limits;
pub use log::{Command, Entries, Entry, Log, Payload};
pub use message::{AppendOutcome, Body, Message, SnapshotOutcome, at_least_as_up_to_date};
#[cfg(feature = "old-runs")]
#[doc(hidden)]
pub use old_runs::OldBehavior;
pub use options::{InvalidOptions, Options};
pub use progress::{CatchUp, CatchingUp, Flow, LeaderState, Progress, Transfer};
#[cfg(feature = "rule-switches")]
pub use rule::RuleSet;
pub use rule::{Rule, Section};
pub use server::{ElectionTimer, Role, Server, Votes};
#[cfg(feature = "rule-switches")]
pub use start_state::{StartRole, StartState};
pub use types::{EntryId, Index, ReadId, Round, SaveNumber, ServerId, Term, Time};

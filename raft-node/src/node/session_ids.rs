//! Keeps the session ids of a recovered cluster distinct from those of every other recovery of the same data.
//!
//! A session's id is the index of its entry, and two restores of one backup begin at the same index. So the recovered
//! server skips a random number of indexes before its first session or new member. The skip is an ordinary snapshot.
//!
//! For two restores with a million entries each, the chance that they share any later index is 3 in 100 million.

use std::sync::Arc;

use anyhow::Error;
use raft_core::{Configuration, Durable, EntryId, Input, Log, Save, SaveNumber, Snapshot};

use super::{Event, Node};
use crate::Observer;
use crate::request::Request;
use crate::store::Operation;

/// The smallest jump of the log index. No log has that many entries, so the last index shows whether a jump happened.
const SKIP_MIN: u64 = 1 << 40;
/// The range of the jump's random part. After 100 recoveries, an index is still below 2^53, and exact in JavaScript.
const SKIP_RANGE: u64 = 1 << 46;

impl<O: Observer> Node<O> {
    pub(super) fn must_skip_indexes_before(&self, event: &Event) -> bool {
        let (Some(recovery), Event::Requested(request, _)) = (&self.recovery, event) else { return false };
        // Skip only while this server is the sole member, because then no other log has to match its own.
        matches!(request, Request::Propose(Operation::OpenSession) | Request::AddMember(_))
            && self.server.log().last_index() < recovery.start().plus(SKIP_MIN)
            && self.server.is_leader()
            && self.server.configuration().members() == [self.server.id()]
    }

    /// Restarts raft-core's server from a snapshot with a later index, and makes it the leader again.
    pub(super) async fn skip_indexes(&mut self) -> Result<(), Error> {
        // A single member commits everything that it has synced, so afterwards the store contains every entry.
        self.sync_all().await?;
        let (last, configuration) = (self.server.log().last(), Configuration::clone(self.server.configuration()));
        let skip = SKIP_MIN + getrandom::u64().map_err(Error::msg)? % SKIP_RANGE;
        let last_included = EntryId { index: last.index.plus(skip), ..last };
        let data = self.store.snapshot()?.into();
        let snapshot = Some(Snapshot { last_included, configuration: Arc::new(configuration.clone()), data });

        let (current_term, voted_for) = (self.server.current_term(), Some(self.server.id()));
        let save = Save { number: SaveNumber(0), current_term, voted_for, snapshot: snapshot.clone(), log: None };
        self.disk.write(vec![save]);
        self.disk.synced().await?;

        let durable =
            Durable { current_term, voted_for, snapshot, log: Log::after(last_included), ..Durable::default() };
        self.server = self.settings.start_server(configuration, durable, self.clock.now())?;
        self.bytes_since_snapshot = 0;
        self.observer.restored(last_included);
        self.step(Input::TimeOut)??;
        self.sync_all().await
    }

    async fn sync_all(&mut self) -> Result<(), Error> {
        loop {
            self.write_saves();
            if self.disk.is_synced() {
                return Ok(());
            }
            let through = self.disk.synced().await?;
            self.synced(through)?;
        }
    }
}

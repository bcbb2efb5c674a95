//! What is committed and applied, and which disks hold it.

use raft_core::{Configuration, Entries, EntryId, Index, Payload, ServerId, Term, Time};

use super::{Check, Checkers, Disks, Property, Violation, ViolationKind, extend};
use crate::util::index_of;

impl Checkers {
    /// A server that leads a term, or did so until this very step, has found all up to an index committed.
    #[inline]
    pub(super) fn leader_commits<D: Disks + ?Sized>(
        &mut self,
        now: Time,
        leader: ServerId,
        term: Term,
        index: Index,
        disks: &D,
    ) -> Check {
        self.leader_commits_with(now, leader, term, index, None, disks)
    }

    /// The same with a quorum of `configuration`, which defaults to the latest one in the leader's log.
    #[inline(never)]
    pub(super) fn leader_commits_with<D: Disks + ?Sized>(
        &mut self,
        now: Time,
        leader: ServerId,
        term: Term,
        index: Index,
        configuration: Option<&Configuration>,
        disks: &D,
    ) -> Check {
        self.commits(now, leader, index)?;
        let found = self.chain.term(index).unwrap_or_default();
        if self.own_term_commit {
            self.examined.add(Property::OwnTermCommit);
            if found != term {
                let kind = ViolationKind::OldTermCommitted { leader, term, index, entry_term: found };
                return Violation::new(Property::OwnTermCommit, now, kind, &[leader], &[index], &[found, term]);
            }
        }
        self.examined.add(Property::CommittedIsDurable);
        self.is_on_disks(now, leader, term, EntryId { index, term: found }, configuration, disks)?;
        self.committed_in(now, term, index)
    }

    /// All up to an index is committed as of a term: the leaders of all later terms must have it.
    pub(super) fn committed_in(&mut self, now: Time, term: Term, index: Index) -> Check {
        if let Some((latest, furthest)) = self.committed_in.last_mut()
            && *latest == term
        {
            *furthest = index.max(*furthest);
        } else {
            self.committed_in_another(term, index);
        }
        // Its election may be long past, and the leaders of later terms elected already.
        for server in (1..=self.ghosts.len() as u32).map(ServerId) {
            if let Some(leads) = self.ghosts[index_of(server)].leads.filter(|&leads| leads > term) {
                self.leader_has(now, server, leads, term, index)?;
            }
        }
        Ok(())
    }

    /// In a term that is not the last of those in which something was.
    fn committed_in_another(&mut self, term: Term, index: Index) {
        let terms = &self.committed_in;
        let upto = terms.partition_point(|(earlier, _)| *earlier <= term);
        if terms[..upto].last().is_none_or(|&(_, before)| before < index) {
            let from = terms.partition_point(|(earlier, _)| *earlier < term);
            let surpassed = terms[from..].iter().take_while(|&&(_, furthest)| furthest <= index).count();
            self.committed_in.splice(from..from + surpassed, [(term, index)]);
        }
    }

    /// Whether what a leader commits is on the disks of a quorum of those by whom it counts.
    fn is_on_disks<D: Disks + ?Sized>(
        &self,
        now: Time,
        leader: ServerId,
        term: Term,
        entry: EntryId,
        configuration: Option<&Configuration>,
        disks: &D,
    ) -> Check {
        let configuration = configuration.unwrap_or_else(|| self.ghosts[index_of(leader)].configuration().1);
        let tally = configuration.tally(|server| disks.hold(server, entry));
        if tally.reached() {
            return Ok(());
        }
        let index = entry.index;
        let holders: Vec<ServerId> =
            configuration.members().into_iter().filter(|&server| disks.hold(server, entry)).collect();
        let (copies, needed) = (tally.voters.have, tally.voters.needed);
        let kind = match tally.old {
            None => ViolationKind::CommittedWithoutQuorum { leader, term, index, copies, needed },
            Some(old) => {
                let (old_copies, old_needed) = (old.have, old.needed);
                ViolationKind::CommittedWithoutJointQuorum {
                    leader,
                    term,
                    index,
                    copies,
                    needed,
                    old_copies,
                    old_needed,
                }
            }
        };
        let mut servers = vec![leader];
        servers.extend(holders.into_iter().filter(|&server| server != leader));
        Violation::new(Property::CommittedIsDurable, now, kind, &servers, &[index], &[term])
    }

    /// A server's disk has changed otherwise than by growing, or may have: of every quorum one disk must still hold what is
    /// committed.
    #[inline(never)]
    pub fn disk_changed<D: Disks + ?Sized>(&self, now: Time, server: ServerId, disks: &D) -> Check {
        if !self.on {
            return Ok(());
        }
        let members = self.chain.configuration(self.chain.last());
        let lacks = |index: Index| {
            let term = self.chain.term(index).unwrap_or_default();
            move |server| !disks.hold(server, EntryId { index, term })
        };
        let is_lost = |index: Index| members.tally(lacks(index)).reached();
        // Whoever wrote down how a world begins need not have put on disks what is committed there.
        let (mut kept, mut lost) = (if self.durable_at_start { Index::ZERO } else { self.begun }, self.chain.last());
        if lost <= kept || !is_lost(lost) {
            return Ok(());
        }
        // Whoever holds an entry holds all before it, so the first that is lost can be searched for by halves.
        while kept.next() < lost {
            let middle = Index(kept.0.midpoint(lost.0));
            if is_lost(middle) { lost = middle } else { kept = middle }
        }
        let term = self.chain.term(lost).unwrap_or_default();
        let voters = members.members().into_iter().filter(|&server| members.is_voter(server));
        let without: Vec<ServerId> = voters.filter(|&server| lacks(lost)(server)).collect();
        // Only a leader's commit is compared with the disks. What a follower commits first may never have been on a quorum.
        let compared = self.committed_in.last().map_or(self.begun, |&(_, index)| index.max(self.begun));
        let has_lost = lost <= compared.max(self.acknowledged) && lacks(lost)(server);
        let is_acknowledged = lost <= self.acknowledged;
        let property = if is_acknowledged { Property::AcknowledgedWritesSurvive } else { Property::CommittedIsDurable };
        let kind = match self.chain.first_by(lost) {
            Some(first) if !has_lost => ViolationKind::CommittedEntryMissing { server: first, index: lost },
            _ if is_acknowledged => ViolationKind::AcknowledgedEntryLost { index: lost, server },
            _ => ViolationKind::CommittedEntryLost { index: lost, server },
        };
        Violation::new(property, now, kind, &without, &[lost], &[term])
    }

    /// A save of a server's is done, and its log on disk now ends with this entry.
    #[inline]
    pub fn saved<D: Disks + ?Sized>(&mut self, now: Time, server: ServerId, last: EntryId, disks: &D) -> Check {
        let before = std::mem::replace(&mut self.ghosts[index_of(server)].on_disk, last);
        // What only grew has lost nothing; what was cut off and replaced ends with another term.
        if last.term == before.term && last.index >= before.index {
            return Ok(());
        }
        self.disk_changed(now, server, disks)
    }

    /// A server has stopped, and what its disk holds now is all that is left.
    pub fn stopped<D: Disks + ?Sized>(&mut self, now: Time, server: ServerId, disks: &D) -> Check {
        self.ghosts[index_of(server)].leads = None;
        self.disk_changed(now, server, disks)
    }

    /// A server knows all up to an index to be committed.
    #[inline(never)]
    pub(super) fn commits(&mut self, now: Time, server: ServerId, to: Index) -> Check {
        if to > Index::ZERO {
            self.examined.add(Property::StateMachineSafety);
            self.examined.add(Property::IndexesNeverFall);
        }
        let Self { ghosts, chain, seen, .. } = self;
        let ghost = &mut ghosts[index_of(server)];
        let before = std::mem::replace(&mut ghost.committed, to);
        if to < before {
            let kind = ViolationKind::CommitIndexDecreased { server, from: before, to };
            return Violation::new(Property::IndexesNeverFall, now, kind, &[server], &[to, before], &[]);
        }
        let last = ghost.log.last();
        if to > last {
            let missing = last.next();
            let kind = ViolationKind::CommittedBeyondLog { server, index: missing };
            return Violation::new(Property::StateMachineSafety, now, kind, &[server], &[missing], &[]);
        }
        let known = to.min(chain.last());
        if !ghost.log.settle_upto(known, chain) {
            let other = ghost.log.agrees().next();
            let first = chain.first_by(other).unwrap_or(server);
            let kind = ViolationKind::CommittedDifferentEntries { first, second: server, index: other };
            return Violation::new(Property::StateMachineSafety, now, kind, &[first, server], &[other], &[]);
        }
        if to > known {
            // What was seen of its entries is known of the committed log from now on.
            seen.remove_between(&(known.next(), Term::ZERO), &(to, Term(u64::MAX)), |&(index, term), &(prefix, _)| {
                let is_its = index == chain.last().next() && ghost.log.term(index, chain) == Some(term);
                if is_its {
                    chain.push(prefix, term, server);
                }
                is_its
            });
            ghost.log.agrees_upto(to);
            let new = ghost.configurations.partition_point(|&(index, _)| index <= known);
            for (index, configuration) in ghost.configurations[new..].iter().take_while(|&&(index, _)| index <= to) {
                chain.push_configuration(*index, configuration.clone());
            }
        }
        Ok(())
    }

    /// A client is told that its write stands at this entry.
    #[inline(never)]
    pub fn acknowledged(&mut self, now: Time, server: ServerId, entry: EntryId) -> Check {
        if !self.on {
            return Ok(());
        }
        self.examined.add(Property::AcknowledgedWritesSurvive);
        let EntryId { index, term } = entry;
        if !self.chain.holds(entry) {
            let kind = ViolationKind::AcknowledgedUncommitted { server, index };
            return Violation::new(Property::AcknowledgedWritesSurvive, now, kind, &[server], &[index], &[term]);
        }
        self.acknowledged = self.acknowledged.max(index);
        Ok(())
    }

    /// A read from a state machine at `index` must include all that was `answered` before it was sent.
    pub fn read(&mut self, now: Time, server: ServerId, index: Index, answered: Index) -> Check {
        self.examined.add(Property::LinearizableReads);
        if index >= answered {
            return Ok(());
        }
        let kind = ViolationKind::StaleRead { server, index, answered };
        Violation::new(Property::LinearizableReads, now, kind, &[server], &[index, answered], &[])
    }

    /// A server's state machine goes on from a snapshot.
    pub(super) fn restores(&mut self, now: Time, server: ServerId, index: Index) -> Check {
        let ghost = &mut self.ghosts[index_of(server)];
        let applied = std::mem::replace(&mut ghost.applied, index);
        if index < applied {
            let kind = ViolationKind::StateRolledBack { server, from: applied, to: index };
            return Violation::new(Property::StateMachineSafety, now, kind, &[server], &[index, applied], &[]);
        }
        Ok(())
    }

    /// A server's state machine has come to an index, and its state then has this digest.
    #[inline]
    pub(crate) fn has_state(&mut self, now: Time, server: ServerId, index: Index, digest: u64) -> Check {
        if !self.on || self.states.get(index) == Some(digest) {
            Ok(())
        } else {
            self.state_is(now, server, index, digest)
        }
    }

    /// It has another one than is known, or is the first there.
    #[inline(never)]
    fn state_is(&mut self, now: Time, server: ServerId, index: Index, digest: u64) -> Check {
        match self.states.get(index) {
            None if index.0 == self.states.len() + 1 => self.states.push(digest),
            Some(state) if state != digest => {
                let kind = ViolationKind::StateDiffers { server, index };
                return Violation::new(Property::StateMachineSafety, now, kind, &[server], &[index], &[]);
            }
            _ => {}
        }
        Ok(())
    }

    /// A server hands entries to its state machine.
    #[inline(never)]
    pub(super) fn applies(&mut self, now: Time, server: ServerId, first: Index, entries: &Entries) -> Check {
        let expected = self.ghosts[index_of(server)].applied.next();
        if first != expected {
            let kind = ViolationKind::AppliedOutOfOrder { server, index: first, expected };
            return Violation::new(Property::StateMachineSafety, now, kind, &[server], &[expected, first], &[]);
        }
        let (term, payloads) = (entries.term(), entries.payloads());
        let applied = first.previous().plus(payloads.len() as u64);
        let before = self.chain.prefix(first.previous()).unwrap_or(0);
        let extend = |prefix: &mut u64, payload: &Payload| {
            *prefix = extend(*prefix, term, payload);
            Some(*prefix)
        };
        let (mut whole, known) = self.memo.follow(before, first, term, payloads);
        if known < payloads.len() {
            whole = payloads[known..].iter().scan(whole, extend).last().unwrap_or(whole);
        }
        // The hash stands for all before, so the last one tells; only where it differs, the first that does is looked for.
        if !payloads.is_empty() && self.chain.prefix(applied) != Some(whole) {
            let prefixes = (first.0..).map(Index).zip(payloads.iter().scan(before, extend));
            let mut others = prefixes.filter(|&(index, prefix)| self.chain.prefix(index) != Some(prefix));
            let index = others.next().map_or(first, |(index, _)| index);
            let kind = ViolationKind::AppliedOtherEntry { server, index };
            return Violation::new(Property::StateMachineSafety, now, kind, &[server], &[index], &[term]);
        }
        self.ghosts[index_of(server)].applied = applied;
        Ok(())
    }
}

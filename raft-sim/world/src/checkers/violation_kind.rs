//! The kinds of violations, with their sentences.
//!
//! `Violation` has only public fields, so a new field for the kind would break existing programs. Fingerprints hash its
//! `text`, so that cannot change either. A checker therefore writes the kind into `text` in the wording of the first
//! release, and `Violation::kind` parses it from there.

use raft_core::{Index, ServerId, Term};
use serde::{Deserialize, Serialize};

use super::wording::{Number, fill, numbers_in};

/// Defines each variant with two templates: the wording of the first release, and the sentence shown to users. The
/// first must never change, and has one `{}` per field, in order. `$servers` is replaced by the violation's servers.
macro_rules! kinds {
    ($(#[$meta:meta])* pub enum ViolationKind {
        $($kind:ident { $($field:ident: $type:ty),* } = ($released:literal, $plain:literal),)*
    }) => {
        $(#[$meta])*
        pub enum ViolationKind {
            $($kind { $($field: $type),* },)*
        }

        impl ViolationKind {
            /// The `Violation::text` for this kind, worded as in the first release. Inlined, so each call site keeps
            /// only its own template.
            #[inline(always)]
            pub(super) fn released(self, servers: &[ServerId]) -> String {
                match self {
                    $(Self::$kind { $($field),* } => fill($released, &[$($field.to_u64()),*], servers),)*
                }
            }

            /// Parses a `Violation::text` back into the kind that `released` formatted.
            pub(super) fn read(text: &str, servers: &[ServerId]) -> Option<Self> {
                $(if let Some([$($field),*]) = numbers_in(text, $released, servers) {
                    return Some(Self::$kind { $($field: Number::from_u64($field)?),* });
                })*
                None
            }

            /// One sample of each kind, with a different number in every field.
            #[cfg(test)]
            fn samples() -> Vec<Self> {
                let mut numbers = 0..;
                vec![$(Self::$kind { $($field: numbers.next().and_then(Number::from_u64).unwrap()),* },)*]
            }

            pub(super) fn plain(self) -> String {
                match self {
                    $(Self::$kind { $($field),* } => format!($plain),)*
                }
            }
        }
    };
}

kinds! {
    /// The way in which a property was violated, with the servers, terms and indexes that its sentence names.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
    #[serde(tag = "kind", rename_all = "snake_case")]
    #[non_exhaustive]
    #[allow(missing_docs)] // The sentences document the variants and their fields.
    pub enum ViolationKind {
        TwoLeaders { first: ServerId, second: ServerId, term: Term } = (
            "S{} and S{} were both elected leader in term {}.",
            "{first} and {second} were both leader in term {term}."
        ),
        VotedTwice { server: ServerId, first: ServerId, second: ServerId, term: Term } = (
            "S{} has voted for S{} and for S{} in term {}.",
            "{server} voted for both {first} and {second} in term {term}."
        ),
        TermDecreased { server: ServerId, from: Term, to: Term } = (
            "S{} has gone back from term {} to term {}.",
            "{server} went back from term {from} to term {to}."
        ),
        RestartedInOlderTerm { server: ServerId, term: Term, sent_in: Term } = (
            "S{} starts again in term {}; it had sent messages in term {}.",
            "{server} restarted in term {term}, although it had started or sent messages in term {sent_in}."
        ),
        SentLaterTerm { server: ServerId, term: Term, current_term: Term } = (
            "S{} sends a message of term {}, and is in term {}.",
            "{server} sent a message of term {term}, although it is only in term {current_term}."
        ),
        LeaderLacksEntry { leader: ServerId, term: Term, index: Index, committed_in: Term } = (
            "S{} leads term {} without the entry at index {}, committed in term {}.",
            "{leader}, leader of term {term}, lacks entry {index}, which was committed in term {committed_in}."
        ),
        MatchIndexDecreased { leader: ServerId, follower: ServerId, from: Index, to: Index } = (
            "S{} knew S{} to hold all up to index {}, and takes it back to {}.",
            "{leader} lowered its matchIndex for {follower} from {from} to {to}."
        ),
        NextIndexTooLow { leader: ServerId, follower: ServerId, match_index: Index, next_index: Index } = (
            "S{} knows S{} to hold all up to index {}, and would send it index {} next.",
            "{leader} has nextIndex {next_index} for {follower}, which is not above its matchIndex {match_index}."
        ),
        LogGap { server: ServerId, index: Index, last: Index } = (
            "S{} has an entry at index {}; its log ended at index {}.",
            "{server} wrote entry {index}, although its log ended at index {last}."
        ),
        LeaderChangedLog { leader: ServerId, term: Term, index: Index } = (
            "S{} leads term {} and changed its own log at index {} or after it.",
            "{leader}, leader of term {term}, overwrote or deleted entries of its own log, at index {index} or later."
        ),
        LogsDiffer { first: ServerId, second: ServerId, term: Term, index: Index } = (
            "S{} and S{} both have an entry of term {} at index {}, but their logs up to it differ.",
            "{first} and {second} both stored entry {index} of term {term}, but their logs up to it differed."
        ),
        LogDiffersFromEarlier { server: ServerId, term: Term, index: Index } = (
            "S{} had an entry of term {} at index {} before, behind another log.",
            "{server} had entry {index} of term {term} before, but its log up to that entry was different then."
        ),
        LogTermsDecrease { server: ServerId, term: Term, index: Index, previous_term: Term } = (
            "S{} has an entry of term {} at index {}, behind one of term {}.",
            "{server} has entry {index} of term {term} after an entry of term {previous_term}."
        ),
        EntryOfLaterTerm { server: ServerId, term: Term, index: Index, current_term: Term } = (
            "S{} has an entry of term {} at index {}, and is in term {}.",
            "{server} has entry {index} of term {term}, although it is only in term {current_term}."
        ),
        EntryNotInInitialLogs { server: ServerId, term: Term, index: Index } = (
            "S{} has an entry of term {} at index {}, and no initial log has it.",
            "{server} has entry {index} of term {term}, although no initial log has that entry."
        ),
        EntryWithoutLeader { server: ServerId, term: Term, index: Index } = (
            "S{} has an entry of term {} at index {}, and nobody was elected in that term.",
            "{server} has entry {index} of term {term}, although no server was seen leading that term."
        ),
        EntryNotFromLeader { server: ServerId, term: Term, index: Index, leader: ServerId, last: Index } = (
            "S{} has an entry of term {} at index {}; S{}, who led that term, wrote none behind index {}.",
            "{server} has entry {index} of term {term}, although {leader} wrote no entry after index {last} while it \
             led that term."
        ),
        TermNotSaved { server: ServerId, term: Term, saved_term: Term } = (
            "S{} sends a message of term {}; its disk is in term {}.",
            "{server} sent a message of term {term} without saving that term. Its disk has term {saved_term}."
        ),
        VoteNotSaved { server: ServerId, candidate: ServerId, term: Term } = (
            "S{} votes for S{} in term {}, which its disk does not hold.",
            "{server} sent its vote for {candidate} in term {term} without saving it."
        ),
        EntriesNotSaved { server: ServerId, index: Index, saved: Index } = (
            "S{} acknowledges all up to index {}; its disk holds no more than {}.",
            "{server} acknowledged entry {index}, which it never appended or has not saved. The log on its disk ends at \
             index {saved}."
        ),
        OldTermCommitted { leader: ServerId, term: Term, index: Index, entry_term: Term } = (
            "S{} leads term {} and finds index {} committed, an entry of term {}.",
            "{leader}, leader of term {term}, committed entry {index} of term {entry_term} without committing an \
             entry of its own term."
        ),
        CommittedWithoutQuorum { leader: ServerId, term: Term, index: Index, copies: usize, needed: usize } = (
            "S{} leads term {} and finds index {} committed, which is on {} of {} disks that a quorum takes.",
            "{leader}, leader of term {term}, committed entry {index}, which no quorum had on disk. Copies on disk: \
             {copies}, needed: {needed}."
        ),
        CommittedWithoutJointQuorum {
            leader: ServerId, term: Term, index: Index, copies: usize, needed: usize, old_copies: usize, old_needed: usize
        } = (
            "S{} leads term {} and finds index {} committed, which is on {} of {} and {} of {} old disks that a \
             quorum takes.",
            "{leader}, leader of term {term}, committed entry {index}, which no quorum had on disk. Copies on disk: \
             {copies}, needed: {needed}. Among the old voters: {old_copies}, needed: {old_needed}."
        ),
        CommittedEntryLost { index: Index, server: ServerId } = (
            "$servers are a quorum, and no disk of theirs holds the entry at index {} any more since S{}'s lost it; \
             it is committed.",
            "{server} lost committed entry {index} from its disk. Now $servers could elect a leader without it."
        ),
        AcknowledgedEntryLost { index: Index, server: ServerId } = (
            "$servers are a quorum, and no disk of theirs holds the entry at index {} any more since S{}'s lost it; a \
             client was told that it is written.",
            "{server} lost entry {index} from its disk, after it was acknowledged to a client. Now $servers could \
             elect a leader without it."
        ),
        CommittedEntryMissing { server: ServerId, index: Index } = (
            "$servers are a quorum, and their disks lack what S{} committed at index {}.",
            "{server} committed entry {index}, but the disks of $servers lack it. They could elect a leader without it."
        ),
        AcknowledgedUncommitted { server: ServerId, index: Index } = (
            "S{} tells a client that its write stands at index {}, which is not committed.",
            "{server} acknowledged a client's write at index {index}, although that entry is not committed."
        ),
        CommitIndexDecreased { server: ServerId, from: Index, to: Index } = (
            "S{} has taken its commit index back from {} to {}.",
            "{server} lowered its commit index from {from} to {to}."
        ),
        CommittedBeyondLog { server: ServerId, index: Index } = (
            "S{} committed index {}, which its log does not reach.",
            "{server} committed index {index}, which is beyond the end of its log."
        ),
        CommittedDifferentEntries { first: ServerId, second: ServerId, index: Index } = (
            "S{} and S{} committed different entries at index {}.",
            "{first} and {second} committed different entries at index {index}."
        ),
        CommittedOtherEntry { server: ServerId, index: Index } = (
            "S{} committed another entry at index {} than the one committed before.",
            "{server} committed an entry at index {index} that differs from the one committed before."
        ),
        AppliedOutOfOrder { server: ServerId, index: Index, expected: Index } = (
            "S{} applied the entry at index {}, where {} was next.",
            "{server} applied entry {index}, although entry {expected} was next."
        ),
        AppliedOtherEntry { server: ServerId, index: Index } = (
            "S{} applied another entry at index {} than the committed one.",
            "{server} applied an entry at index {index} that was not committed."
        ),
        StateDiffers { server: ServerId, index: Index } = (
            "S{} has another state after index {} than the committed log gives.",
            "After entry {index}, the state machine of {server} differs from the one first seen after that entry."
        ),
        StateRolledBack { server: ServerId, from: Index, to: Index } = (
            "S{} took its state machine back from index {} to {}.",
            "{server} rolled its state machine back from index {from} to {to}."
        ),
        SnapshotUncommitted { server: ServerId, index: Index, term: Term } = (
            "S{} has a snapshot that ends with the entry {}.{}, which is not committed.",
            "{server} has a snapshot up to entry {index} of term {term}, although that entry is not committed."
        ),
        SnapshotConfigurationDiffers { server: ServerId } = (
            "S{} has a snapshot with another configuration than the committed log up to it.",
            "{server} has a snapshot whose configuration differs from that of the committed log."
        ),
        LatestConfigurationUnused { server: ServerId, index: Index } = (
            "S{} counts by another configuration than the latest of its log, at index {}.",
            "{server} does not use the latest configuration in its log (index {index})."
        ),
        CommittedConfigurationUnused { server: ServerId, index: Index } = (
            "S{} uses a different configuration from the latest it has committed, at index {}.",
            "{server} does not use the latest configuration that it has committed (index {index})."
        ),
        AppliedConfigurationUnused { server: ServerId, index: Index } = (
            "S{} uses a different configuration from the latest it has applied, at index {}.",
            "{server} does not use the latest configuration that it has applied (index {index})."
        ),
        QuorumsDisjoint { server: ServerId, index: Index } = (
            "S{} has a configuration at index {} that can decide without a server of the one before it.",
            "{server} has a configuration at index {index} whose quorums do not all overlap those of the previous \
             one."
        ),
        ConcurrentChanges { server: ServerId, index: Index, previous: Index } = (
            "S{} has a configuration at index {} before that at index {} is committed.",
            "{server} has a new configuration at index {index}, although the one at index {previous} is not \
             committed."
        ),
        StaleRead { server: ServerId, index: Index, answered: Index } = (
            "S{} answered a read from its state at index {}; the operation at index {} had been answered before the \
             read was asked for.",
            "{server} answered a read with stale data from index {index}. The operation at index {answered} had \
             completed before the read began."
        ),
        // client_history.rs writes the text of this kind, because it contains the clients' keys and values.
        NotLinearizable {} = ("", "No order of the operations explains this read."),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_is_read_back_from_its_released_text() {
        let servers = [2, 3, 14].map(ServerId);
        for kind in ViolationKind::samples().into_iter().filter(|&kind| kind != ViolationKind::NotLinearizable {}) {
            assert_eq!(ViolationKind::read(&kind.released(&servers), &servers), Some(kind));
        }
    }
}

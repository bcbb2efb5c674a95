//! Raft's numbers and ids. Each has its own type, so that they cannot be confused.

use core::fmt;

macro_rules! number {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
        #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
        #[cfg_attr(feature = "serde", serde(transparent))]
        pub struct $name(pub u64);

        impl $name {
            /// Zero, the initial value.
            pub const ZERO: Self = Self(0);
            /// The largest value accepted in a message or from disk: 2^53 - 1. No real cluster reaches this limit, and
            /// JavaScript represents every integer up to it exactly.
            pub const LIMIT: Self = Self((1 << 53) - 1);

            /// The next value. Saturates at `u64::MAX`, far above [`Self::LIMIT`].
            #[must_use]
            pub const fn next(self) -> Self {
                Self(self.0.saturating_add(1))
            }

            /// The value before this one, or zero.
            #[must_use]
            pub const fn previous(self) -> Self {
                Self(self.0.saturating_sub(1))
            }

            /// This value plus `count`, saturating.
            #[must_use]
            pub const fn plus(self, count: u64) -> Self {
                Self(self.0.saturating_add(count))
            }

            /// This value minus `earlier`, or zero if `earlier` is larger.
            #[must_use]
            pub const fn since(self, earlier: Self) -> u64 {
                self.0.saturating_sub(earlier.0)
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}({})", stringify!($name), self.0)
            }
        }
    };
}

number! {
    /// Raft's logical clock (P§5.1). Zero is before the first election; each election begins a new term.
    Term
}

number! {
    /// A position in the log, counted from 1 (P Fig. 2). Zero is the position before the first entry.
    Index
}

number! {
    /// A time on one server's clock, in microseconds from an origin that the caller chooses. Only differences matter,
    /// and the clocks of two servers are never compared.
    Time
}

number! {
    /// The number of a [`Save`](crate::Save), counted from 1 and across restarts.
    /// [`Input::Saved`](crate::Input::Saved) reports it.
    SaveNumber
}

number! {
    /// The number of a heartbeat round, in which a leader sends a heartbeat to every follower. Rounds count from 1 in
    /// each term. A reply with this number shows that the follower knew of no newer leader when the round began
    /// (D§6.4).
    Round
}

number! {
    /// The id of a read. The caller assigns it.
    ReadId
}

/// The id of a server. The caller assigns it. Server 1 is displayed as "S1".
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(transparent))]
pub struct ServerId(pub u32);

impl fmt::Display for ServerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.0)
    }
}

impl fmt::Debug for ServerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// The index and term of an entry. Together they identify it: no two different entries share both (P§5.3).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct EntryId {
    /// The position in the log. Zero is the position before the first entry.
    pub index: Index,
    /// The term in which a leader created it. Zero only with index zero.
    pub term: Term,
}

impl EntryId {
    /// The position before the first entry of any log: index 0, term 0.
    pub const START: Self = Self { index: Index::ZERO, term: Term::ZERO };

    /// Creates an id from an index and a term.
    #[must_use]
    pub const fn new(index: u64, term: u64) -> Self {
        Self { index: Index(index), term: Term(term) }
    }
}

impl fmt::Display for EntryId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.index, self.term)
    }
}

//! Takes the lines that prove a state without changing it.

use raft_core::{ServerId, Term};

use super::Walk;
use crate::trace::{Place, Proof};

impl Walk {
    pub(super) fn proves(&mut self, place: Place, writer: ServerId, proof: Proof, term: Option<Term>) {
        let is_first = self.rows.is_empty() && self.episode.is_none();
        match proof {
            // It answers a candidate, so it runs and is not cut off.
            Proof::HasLeader(_) if self.leads(writer) => self.discard(place.at_us),
            Proof::HasLeader(Some(leader)) if self.server(writer).search.is_some_and(|search| search.noticed) => {
                self.named(place, Some(writer), leader, term);
            }
            // The writer can have known this leader for any time, so the line proves no second leadership.
            Proof::HasLeader(Some(leader))
                if self.rows.last().is_none_or(|row| row.leader != leader && leader != writer) =>
            {
                self.has_led(place, leader, writer);
                if self.leads(writer) {
                    self.discard(place.at_us);
                }
            }
            Proof::Leads if is_first => {
                // A transfer in this line ends the leadership, and has not begun it.
                let transfer = self.transfer.take();
                self.named(place, Some(writer), writer, term);
                self.transfer = transfer;
            }
            _ => {}
        }
    }
}

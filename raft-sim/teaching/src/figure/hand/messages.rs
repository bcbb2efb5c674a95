//! Delivers the messages that a script lists. Requests are built from the sender's state, and raft-core replies.

use raft_core::{AppendOutcome, Body, Input, Message, Payload, ServerId};
use raft_sim_world::internal::{index_of, of_event};

use super::cluster::{Cluster, Refusal};
use super::member::text_of;
use super::turn::{Consequence, ConsequenceKind, Content};
use crate::figure::exchange::{Exchange, RequestKind, Way};
use crate::figure::mistake::Expected;
use crate::figure::reason::Reason;
use crate::solve::server::{Action, Reason as Decision, ServerRole};

/// A reply that the script has not delivered yet.
pub(super) struct WaitingReply {
    message: Message,
    content: Content,
    /// The sender's [`age`](super::member::Member::age) when it replied. The reply is drawn as late if the sender has
    /// handled further inputs before the reply is delivered.
    age: u32,
}

struct Request {
    action: Action,
    payloads: Vec<Payload>,
    content: Content,
}

impl WaitingReply {
    fn check(&self, claim: Option<bool>) -> Result<(), Refusal> {
        if claim.is_none_or(|claim| claim == matches!(self.content, Content::Accepted | Content::Granted)) {
            return Ok(());
        }
        let (server, reply) = (self.message.from, self.content.clone());
        Err(Refusal::Because(Expected::TrueReply, Reason::Reply { server, reply }))
    }
}

/// The reply that a server's decision implies, if any. A successful AppendEntries gives `None`.
const fn reply_for(decision: &Decision) -> Option<Content> {
    Some(match *decision {
        Decision::OldRequest { own_term, .. } => Content::OldTerm { term: own_term },
        Decision::LogTooShort { index, .. } => Content::Mismatch { index, term: None, hint: None },
        Decision::OtherTerm { index, own_term, .. } => Content::Mismatch { index, term: Some(own_term), hint: None },
        Decision::AlreadyVoted { .. } => Content::AlreadyVoted,
        Decision::LogNewer { .. } => Content::LogNewer,
        Decision::VoteGranted { .. } => Content::Granted,
        _ => return None,
    })
}

impl Cluster {
    pub(super) fn exchange(&mut self, exchange: &Exchange) -> Result<(), Refusal> {
        let earlier = self.waiting.len();
        for &from in &exchange.senders {
            for &to in &exchange.receivers {
                match exchange.request {
                    Some(_) => self.send_request(from, to, exchange)?,
                    None => self.deliver_oldest_reply(from, to, exchange)?,
                }
            }
        }
        while exchange.way == Way::RoundTrip && self.waiting.len() > earlier {
            self.deliver_reply(earlier, false)?;
        }
        Ok(())
    }

    /// One round trip of a repair. Returns whether another one is needed.
    pub(super) fn try_repair(
        &mut self,
        leader: ServerId,
        follower: ServerId,
        repair: &Exchange,
    ) -> Result<bool, Refusal> {
        self.running(follower)?;
        let earlier = self.waiting.len();
        self.send_request(leader, follower, repair)?;
        let Some(reply) = self.waiting.get(earlier) else { return Ok(false) };
        let refused = if let Content::Mismatch { index, .. } = reply.content { index } else { 0 };
        self.deliver_reply(earlier, false)?;
        // Stop unless nextIndex went down. With a disabled rule, a wrong matchIndex can keep it too high for ever.
        Ok(self.member(leader)?.next_index[index_of(follower)] <= refused)
    }

    fn request(&mut self, from: ServerId, to: ServerId, exchange: &Exchange) -> Result<Request, Refusal> {
        let hidden = self.hidden;
        let sender = self.running(from)?;
        let (term, last_index, role) = (sender.state.term, sender.last_index(), sender.state.role);
        let wrong_role = |expected| Refusal::Because(expected, Reason::WrongRole { server: from, role, term });
        if exchange.request == Some(RequestKind::Vote) {
            let last_log_term = sender.term_at(last_index);
            let request = Request {
                action: Action::RequestVote { from: from.0, term, last_log_index: last_index, last_log_term },
                payloads: Vec::new(),
                content: Content::RequestVote {
                    term,
                    last_index,
                    last_term: (last_index > hidden).then_some(last_log_term),
                },
            };
            return if role == ServerRole::Candidate { Ok(request) } else { Err(wrong_role(Expected::Candidate)) };
        }
        if role != ServerRole::Leader {
            return Err(wrong_role(Expected::LeaderByHand));
        }

        let is_heartbeat = exchange.request == Some(RequestKind::Heartbeat);
        let prev_index = exchange.after.unwrap_or(hidden.max(sender.next_index[index_of(to)] - 1));
        let end = exchange.up_to.unwrap_or(if is_heartbeat { prev_index } else { last_index });
        for (index, lowest) in [(prev_index, hidden), (end, prev_index)] {
            if index < lowest || index > last_index {
                return Err(Refusal::Detail(Expected::SendersIndex, format!("{lowest}..{last_index}")));
            }
        }
        sender.set_next_index(to, prev_index + 1);
        let (prev_log_term, commit) = (sender.term_at(prev_index), sender.state.commit);
        let payloads = sender.payloads[prev_index as usize..end as usize].to_vec();
        let action = Action::AppendEntries {
            from: from.0,
            term,
            prev_log_index: prev_index,
            prev_log_term,
            entries: sender.state.log[prev_index as usize..end as usize].to_vec(),
            leader_commit: commit,
        };
        let (prev_term, values) =
            ((prev_index > hidden).then_some(prev_log_term), payloads.iter().map(text_of).collect());
        Ok(Request {
            action,
            payloads,
            content: Content::Append { term, prev_index, prev_term, values, commit, is_heartbeat },
        })
    }

    fn send_request(&mut self, from: ServerId, to: ServerId, exchange: &Exchange) -> Result<(), Refusal> {
        if from == to {
            return Err(Refusal::Detail(Expected::Like, "S1 -> S2 append".to_owned()));
        }
        let is_lost = self.member(to)?.is_down || exchange.way == Way::Lost;
        let Request { action, payloads, content } = self.request(from, to, exchange)?;
        self.draw_arrow(from, to, content, is_lost);
        let Some(mut reply) = (if is_lost { None } else { self.answer(to, &action, &payloads)? }) else {
            return exchange
                .claim
                .map_or(Ok(()), |_| Err(Refusal::Because(Expected::TrueReply, Reason::NoReply { server: to })));
        };
        reply.check(exchange.claim)?;
        if exchange.way == Way::RepairByTerm
            && let Content::Mismatch { hint, .. } = &mut reply.content
            && let Body::AppendEntriesReply { outcome: AppendOutcome::Conflict { conflict_index, .. }, .. } =
                reply.message.body
        {
            *hint = Some((conflict_index.0 as u32).max(self.hidden + 1));
        }
        self.waiting.push(reply);
        Ok(())
    }

    /// Delivers a request, and returns the reply. Only a disabled rule can make a running server send none.
    fn answer(
        &mut self,
        server: ServerId,
        request: &Action,
        payloads: &[Payload],
    ) -> Result<Option<WaitingReply>, Refusal> {
        let machine = self.machine(server)?;
        let last = machine.server.log().last();
        let result = machine.receive(request, payloads);
        let mut decisions = machine.events.iter().flat_map(|event| of_event(event, last));
        let content = decisions.find_map(|decision| reply_for(&decision)).unwrap_or(Content::Accepted);
        let age_before = self.member(server)?.age;
        self.observe(server, result.is_err().then_some(ConsequenceKind::Drops))?;
        let age = self.member(server)?.age;
        let Ok(Some(message)) = result else { return Ok(None) };
        // A reply is drawn as late if its sender's `age` has changed. Answering the same leader's next request must not
        // count as such a change, so update the `age` of the earlier replies.
        let way = |one: &Message| (one.from, one.to, one.term);
        for earlier in &mut self.waiting {
            if way(&earlier.message) == way(&message) && earlier.age == age_before {
                earlier.age = age;
            }
        }
        Ok(Some(WaitingReply { message, content, age }))
    }

    fn deliver_oldest_reply(&mut self, from: ServerId, to: ServerId, exchange: &Exchange) -> Result<(), Refusal> {
        let Some(at) = self.waiting.iter().position(|reply| (reply.message.from, reply.message.to) == (from, to))
        else {
            let others = self.waiting.iter().map(|reply| format!("{} -> {}", reply.message.from, reply.message.to));
            return Err(Refusal::Detail(Expected::WaitingReply, others.collect::<Vec<_>>().join(", ")));
        };
        self.waiting[at].check(exchange.claim)?;
        self.deliver_reply(at, exchange.way == Way::Lost)
    }

    fn deliver_reply(&mut self, at: usize, is_lost: bool) -> Result<(), Refusal> {
        let WaitingReply { message, content, age, .. } = self.waiting.remove(at);
        let (from, to, term) = (message.from, message.to, message.term.0 as u32);
        let (is_late, is_lost) = (self.member(from)?.age > age, is_lost || self.member(to)?.is_down);
        self.draw_arrow(from, to, content.clone(), is_lost);
        if let Some(turn) = self.turns.last_mut() {
            turn.is_late = is_late;
        }
        if is_lost {
            return Ok(());
        }
        if content == Content::Accepted {
            self.apply_deferred_matches(to)?;
        }
        let is_dropped = self.machine(to)?.input(Input::Receive(message)).is_err();
        self.observe(to, is_dropped.then_some(ConsequenceKind::Drops))?;
        self.move_next_index(to, from, term, &content)
    }

    /// Updates the nextIndex of leader `to` after a reply that follower `from` sent in `term`.
    fn move_next_index(&mut self, to: ServerId, from: ServerId, term: u32, reply: &Content) -> Result<(), Refusal> {
        let leader = self.member(to)?;
        let before = leader.next_index[index_of(from)];
        match *reply {
            _ if !leader.leads() || leader.state.term != term => {}
            Content::Accepted => leader.set_next_index(from, leader.match_index(from) + 1),
            Content::Mismatch { index, hint: None, .. } => leader.set_next_index(from, index),
            // P§5.3, end: resume after the leader's last entry of the conflicting term, or else at the follower's hint.
            Content::Mismatch { index, term, hint: Some(hint) } => {
                let last_of_term = leader.state.log.iter().rposition(|&own| Some(own) == term);
                leader.set_next_index(from, last_of_term.map_or(hint, |at| at as u32 + 2).min(index));
            }
            _ => {}
        }
        let next = leader.next_index[index_of(from)];
        if let Some(turn) = self.turns.last_mut().filter(|_| next < before) {
            turn.consequences.push(Consequence { server: to, kind: ConsequenceKind::Retries, numbers: [next, 0] });
        }
        Ok(())
    }

    fn apply_deferred_matches(&mut self, leader: ServerId) -> Result<(), Refusal> {
        let member = self.member(leader)?;
        let (term, matches) = (member.state.term, std::mem::take(&mut member.deferred_matches));
        for (from, match_index) in (1..).zip(matches).filter(|&(_, index)| index > 0) {
            // raft-core cannot reject this, because each index is within the leader's log.
            let _ = self.machine(leader)?.receive(&Action::Success { from, term, match_index }, &[]);
        }
        Ok(())
    }
}

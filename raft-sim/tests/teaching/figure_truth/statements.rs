//! Compares each kind of information in a picture with the facts from the trace.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{Configuration, EntryId, Payload, RoleName, ServerId, Time};
use raft_sim::figure::{Arrow, ArrowKind, Membership, NoteKind, Picture};
use raft_sim::{Operation, Wanted};

use super::facts::{Facts, Message};

const CLIENT: ServerId = ServerId(0);

/// Returns both values as an error, unless they are equal.
macro_rules! agree {
    ($subject:expr, $drawn:expr, $fact:expr) => {
        if $drawn != $fact {
            return Err(format!("{:?}: drawn {:?}, but in fact {:?}", $subject, $drawn, $fact));
        }
    };
}

type Verdict = Result<(), String>;
/// Checks a picture against the facts. The `Time` is the figure's start.
pub(super) type Comparison = fn(&Picture, &Facts, Time) -> Verdict;

pub(super) const OF_LOGS: &[(&str, Comparison)] =
    &[("servers", servers), ("logs", logs), ("snapshots", snapshots), ("members", members), ("writes", writes)];
pub(super) const OF_SEQUENCE: &[(&str, Comparison)] =
    &[("client", client), ("lanes", lanes), ("arrows", arrows), ("links", links), ("counts", counts)];

fn servers(picture: &Picture, facts: &Facts, _: Time) -> Verdict {
    agree!("servers", picture.servers.len(), facts.servers.len());
    for (drawn, fact) in picture.servers.iter().zip(facts.servers.values()) {
        let leads = drawn.role == Some(RoleName::Leader);
        agree!(drawn.id, (drawn.term, leads, drawn.role.is_none()), (fact.term, fact.leads, fact.is_down));
        agree!(drawn.id, drawn.role, fact.roles.values().last().copied().unwrap_or(Some(RoleName::Follower)));
    }
    Ok(())
}

fn operation(payload: &Payload) -> Option<Operation<'_>> {
    if let Payload::Command(command) = payload { Operation::decode(command) } else { None }
}

fn text(payload: &Payload) -> String {
    let Payload::Configuration(members) = payload else {
        return operation(payload).map_or("", Operation::shown).to_owned();
    };
    let learners = format!("({})", digits(members.learners())).replace("()", "");
    format!("{{{}{learners}}}", voters_text(members))
}

fn digits(servers: &[ServerId]) -> String {
    servers.iter().map(|id| id.0.to_string()).collect()
}

fn voters_text(members: &Configuration) -> String {
    members.old_voters().into_iter().chain([members.voters()]).map(digits).collect::<Vec<_>>().join("+")
}

fn logs(picture: &Picture, facts: &Facts, _: Time) -> Verdict {
    for (drawn, fact) in picture.servers.iter().zip(facts.servers.values()) {
        agree!(drawn.id, drawn.log.last().map_or(drawn.snapshot, |cell| cell.index), fact.last.index);
        for (cell, (EntryId { index, term }, payload)) in
            drawn.log.iter().rev().zip(facts.log(fact.last).into_iter().rev())
        {
            agree!(drawn.id, (cell.index, cell.term, &cell.text), (index, term, &text(payload)));
            agree!((drawn.id, cell), cell.committed_in_cluster, facts.committed.contains(&(index, term)));
            agree!((drawn.id, cell), cell.known, index <= fact.commit);
            // The Playground underlines committed entries up to this index.
            let underlined = facts.world.committed_up_to(&facts.world.servers()[drawn.id.0 as usize - 1]);
            if facts.world.violation().is_none() {
                agree!((drawn.id, cell), cell.committed_in_cluster, index <= underlined);
            }
            agree!((drawn.id, cell), cell.lost && facts.world.violation().is_none(), false);
        }
    }
    Ok(())
}

fn snapshots(picture: &Picture, facts: &Facts, _: Time) -> Verdict {
    // Skip crashed servers: a trace shows only at the restart whether a snapshot had reached the disk.
    for (drawn, fact) in picture.servers.iter().zip(facts.servers.values()).filter(|(_, fact)| !fact.is_down) {
        agree!(drawn.id, (drawn.snapshot, drawn.snapshot_term), (fact.snapshot.index, fact.snapshot.term));
        let (mut values, mut applied) = (BTreeMap::<_, String>::new(), BTreeSet::new());
        for write in facts.log(fact.snapshot).into_iter().filter_map(|(_, payload)| operation(payload)) {
            match write.wants() {
                _ if write.client > 0 && !applied.insert((write.client, write.sequence)) => {}
                Wanted::Write(key, value) => value.clone_into(values.entry(key).or_default()),
                Wanted::Append(key, value) => values.entry(key).or_default().push_str(value),
                Wanted::Read(_) => {}
            }
        }
        let state: Vec<_> = values.iter().map(|(key, value)| format!("{key}={value}")).collect();
        agree!(drawn.id, drawn.snapshot_state, state);
    }
    Ok(())
}

fn members(picture: &Picture, facts: &Facts, _: Time) -> Verdict {
    // After a violation, servers may have committed different entries, so no single configuration is the committed one.
    if facts.world.violation().is_some() {
        return Ok(());
    }
    let last = facts.committed.last().map_or(EntryId::START, |&(index, term)| EntryId { index, term });
    let committed = facts.configurations(last);
    let holders = facts.servers.values().filter(|server| facts.holds(server, last));
    let valid: Vec<_> =
        holders.flat_map(|server| facts.configurations(server.last).split_off(committed.len() - 1)).collect();
    for server in &picture.servers {
        let fact = match server.id {
            id if valid.iter().any(|members| members.is_voter(id)) => Membership::Voter,
            id if valid.iter().any(|members| members.is_member(id)) => Membership::Learner,
            id if committed.iter().any(|members| members.is_member(id)) => Membership::Removed,
            _ => Membership::Outside,
        };
        agree!(server.id, (server.membership, server.votes), (fact, fact == Membership::Voter));
        if facts.world.options().rules_off.is_empty() {
            let own = match facts.configurations(facts.servers[&server.id].last)[..] {
                [first] if !first.is_member(server.id) && server.snapshot.0 == 0 => String::new(),
                ref all => voters_text(all.last().unwrap()),
            };
            agree!(server.id, server.voters, format!("{{{own}}}"));
            // In correct Raft, only an uncommitted entry can be overwritten.
            let has_open_entry = picture.servers.iter().flat_map(|one| &one.log).any(|cell| !cell.committed_in_cluster);
            agree!(("could win", server.id), server.could_overwrite && !has_open_entry, false);
        }
    }
    Ok(())
}

fn writes(picture: &Picture, facts: &Facts, _: Time) -> Verdict {
    if facts.world.violation().is_some() {
        return Ok(());
    }
    agree!(
        "harm",
        (&picture.harm, &picture.lost, picture.violated),
        (&None::<raft_sim::Harm>, &None::<String>, None::<raft_sim::Property>)
    );
    let answered = facts.requests.iter().filter(|request| request.answer.as_deref() == Some("OK"));
    let in_flight = facts.acknowledged.iter().map(|&(_, entry)| text(facts.log(entry).last().unwrap().1));
    let told: BTreeSet<_> = answered.map(|request| request.text.clone()).chain(in_flight).collect();
    agree!("acknowledged", picture.acknowledged.iter().cloned().collect::<BTreeSet<_>>(), told);
    Ok(())
}

fn client(picture: &Picture, facts: &Facts, start: Time) -> Verdict {
    let (now, delay_us) = (facts.world.now(), facts.world.options().delay_us_max);
    let answers: Vec<_> = picture.arrows.iter().filter(|arrow| arrow.kind == ArrowKind::Answer).collect();
    // A figure records when an answer is sent, and a trace when it arrives. These differ only for a session's client.
    let is_drawn_by = |ended, answer: &Option<String>, arrow: &Arrow| {
        [Some(arrow.sent_us), Some(arrow.arrives_us)].contains(&ended) && answer.as_ref() == Some(&arrow.text)
    };
    for arrow in answers.iter().filter(|arrow| arrow.arrives_us <= now) {
        let is_heard = facts.requests.iter().any(|request| is_drawn_by(request.ended, &request.answer, arrow));
        // If a request is sent twice, the client ignores one answer. So also accept an answer that a server only sent.
        let is_sent = facts.acknowledged.iter().any(|&(at, _)| at == arrow.sent_us)
            || facts.reads.contains(&(arrow.sent_us, arrow.from));
        agree!(arrow, true, is_heard || is_sent);
    }
    for request in
        facts.requests.iter().filter(|request| request.ended > Some(start.plus(delay_us)) && !picture.is_cropped)
    {
        agree!(
            request,
            answers.iter().any(|arrow| is_drawn_by(request.ended, &request.answer, arrow)),
            !request.is_refused
        );
    }
    match (&picture.request, facts.requests.last()) {
        (Some(drawn), Some(fact)) => {
            agree!(drawn, (&drawn.text, drawn.refused), (&fact.text, fact.is_refused));
            agree!(("before the start", drawn), false, fact.ended.is_some_and(|ended| ended < start));
            if fact.answer.is_some() || answers.iter().all(|arrow| arrow.arrives_us <= now) {
                agree!(drawn, drawn.answer, fact.answer);
            }
        }
        (None, Some(fact)) => agree!(("hidden", fact), true, fact.ended.unwrap_or(now) <= start.plus(delay_us)),
        (drawn, None) => agree!(drawn, drawn.is_some(), false),
    }
    Ok(())
}

fn lanes(picture: &Picture, facts: &Facts, start: Time) -> Verdict {
    for (id, fact) in &facts.servers {
        let phases: Vec<_> = picture.phases.iter().filter(|phase| phase.server == *id).collect();
        let changes = fact.terms.keys().chain(fact.roles.keys()).chain(phases.iter().map(|phase| &phase.at_us));
        for at in changes.map(|&at| at.max(start)) {
            let drawn = phases.iter().rfind(|phase| phase.at_us <= at).map(|phase| (phase.term, phase.role));
            let term = fact.terms.range(..=at).next_back().map(|(_, term)| *term).unwrap_or_default();
            let role = fact.roles.range(..=at).next_back().map_or(Some(RoleName::Follower), |(_, role)| *role);
            agree!((id, at), drawn, Some((term, role)));
        }
    }
    Ok(())
}

fn draws(arrow: &Arrow, message: &Message, now: Time) -> bool {
    use ArrowKind::{
        Ack, Append, AskPreVote, AskVote, Check, Heartbeat, HeartbeatReply, PreVote, Refusal, Snapshot, Transfer, Vote,
    };
    if (arrow.sent_us, [arrow.from, arrow.to], arrow.term) != (message.sent, message.ends, message.term) {
        return false;
    }
    let kinds: &[ArrowKind] = match message.name.as_str() {
        "RequestVote" => &[AskVote],
        "RequestVote reply" if message.grants_vote => &[Vote],
        "PreVote" => &[AskPreVote],
        "PreVote reply" => &[PreVote, Refusal],
        "AppendEntries" => &[Append, Check, Heartbeat],
        "AppendEntries reply" if message.matched == Some(arrow.index) => &[Ack, HeartbeatReply],
        "AppendEntries reply" if message.matched.is_some() => &[HeartbeatReply],
        "InstallSnapshot" => &[Snapshot],
        "InstallSnapshot reply" if message.matched.is_some() => &[Ack],
        "InstallSnapshot reply" => &[Ack, Refusal],
        "ReadIndex reply" => &[ArrowKind::MayRead, Refusal],
        "ReadIndex" => &[ArrowKind::AskRead],
        "TimeoutNow" => &[Transfer],
        _ => &[Refusal],
    };
    let received = Some(arrow.arrives_us).filter(|&at| at <= now && arrow.lost_us.is_none());
    kinds.contains(&arrow.kind) && (received, arrow.lost_us.filter(|&at| at <= now)) == (message.received, message.lost)
}

fn arrows(picture: &Picture, facts: &Facts, start: Time) -> Verdict {
    let now = facts.world.now();
    let mut undrawn: Vec<_> =
        facts.messages.values().filter(|one| one.received.or(one.lost).is_none_or(|end| end >= start)).collect();
    for arrow in picture.arrows.iter().filter(|arrow| arrow.from != CLIENT && arrow.to != CLIENT) {
        let found = undrawn.iter().position(|message| draws(arrow, message, now));
        undrawn.remove(found.ok_or_else(|| format!("no message for {arrow:?}"))?);
    }
    // Only heartbeats that change nothing, and their replies, may be left out.
    for message in undrawn.iter().filter(|_| !picture.is_cropped) {
        let is_accepted = message.name == "AppendEntries reply" && message.matched.is_some();
        agree!(("routine", message), true, message.name == "AppendEntries" || is_accepted);
        let Some(at) = message.received.filter(|&at| at > start) else { continue };
        let receiver = message.ends[1];
        // If a leader steps down just as a successful reply arrives, the cause is CheckQuorum and not the reply.
        let changes = (!is_accepted
            && picture.phases.iter().any(|phase| (phase.server, phase.at_us) == (receiver, at)))
            || picture.notes.iter().any(|note| (note.server, note.at_us) == (receiver, at));
        let has_other_reason = picture.arrows.iter().any(|arrow| (arrow.to, arrow.arrives_us) == (receiver, at))
            || facts.world.applied().iter().any(|input| input.at_us == at.0);
        agree!(("without effect", message), true, !changes || has_other_reason);
    }
    Ok(())
}

fn links(picture: &Picture, facts: &Facts, _: Time) -> Verdict {
    let is_drawn_cut = |[from, to]: [ServerId; 2]| {
        picture.cuts.contains(&[from.min(to), from.max(to)]) && !picture.one_way.contains(&[to, from])
    };
    let is_cut_off = |id| picture.servers.iter().any(|server| server.id == id && server.cut_off);
    let unchanged_since = Time(facts.world.applied().last().map_or(0, |input| input.at_us));
    for message in facts.messages.values().filter(|message| message.sent > unchanged_since) {
        if message.received.is_some() {
            agree!(message, is_drawn_cut(message.ends) || message.ends.into_iter().any(is_cut_off), false);
        } else if message.lost.is_some() && !facts.servers[&message.ends[1]].is_down {
            agree!(message, is_drawn_cut(message.ends), true);
        }
    }
    Ok(())
}

/// Checks that each commit's count of copies, such as "2 of 3", is a majority, and that the entry is committed.
fn counts(picture: &Picture, facts: &Facts, _: Time) -> Verdict {
    for note in picture.notes.iter().filter(|note| note.kind == NoteKind::Committed) {
        agree!(note, true, facts.committed.iter().any(|(index, _)| index.0 == note.number));
        for (copies, voters) in note.old.into_iter().chain([(note.copies, note.voters)]) {
            agree!(note, true, copies <= voters && copies * 2 > voters);
        }
    }
    Ok(())
}

//! A question on a leader's commit index: S1 leads, and a follower acknowledges entries (P§5.3, P§5.4.2).

use raft_core::RuleSet;
use raft_sim_world::internal::Rng;

use super::cluster::SERVERS;
use crate::solve::server::{Action, Case, PlayedStep, ServerRole, ServerState};

const LOG_LENGTH: usize = 6;

/// Generates a follower's reply to the leader of five servers, with raft-core's result.
///
/// With an even seed, only the number of copies decides. With an odd seed, the leader has uncommitted entries of an
/// earlier term, and a majority stores one of them after the reply.
#[must_use]
pub fn commit_round(seed: u64) -> PlayedStep {
    let mut rng = Rng::of_run(seed, 0, 1);
    // Pick the correct commit index first, and then a case that fits it. Otherwise a student could score by always
    // guessing one index, "unchanged" or the reply's index.
    let answer = 1 + rng.below(LOG_LENGTH) as u32;
    let stays = answer <= 2;
    let may_echo = answer == LOG_LENGTH as u32 || rng.permille(300);
    let fits = |played: &PlayedStep| {
        let echoes = matches!(played.step.action, Action::Success { match_index, .. } if match_index == answer);
        played.after.commit == answer && (played.before.commit == answer) == stays && (may_echo || !echoes)
    };
    loop {
        if let Some(played) = attempt(seed % 2 == 1, &mut rng).filter(fits) {
            return played;
        }
    }
}

fn leader(has_inherited: bool, rng: &mut Rng) -> ServerState {
    let term = 3 + rng.below(3) as u32;
    let committed = 1 + rng.below(2);
    let inherited = if has_inherited { 1 + rng.below(3) } else { 0 };
    let mut log = [vec![1; committed], vec![2; inherited]].concat();
    log.resize(LOG_LENGTH, term);
    ServerState { role: ServerRole::Leader, term, log, commit: committed as u32, ..ServerState::default() }
}

/// Tries one random case: every follower replies once, then one replies again. That last reply is the question.
fn attempt(has_inherited: bool, rng: &mut Rng) -> Option<PlayedStep> {
    let state = leader(has_inherited, rng);
    let (term, commit) = (state.term, state.commit);
    let senders = (2..=SERVERS as u32).chain([2 + rng.below(SERVERS - 1) as u32]);
    let replies = senders.map(|from| {
        let match_index = commit + rng.below(LOG_LENGTH + 1 - commit as usize) as u32;
        Action::Success { from, term, match_index }
    });
    let played = Case::of_one(state, SERVERS, replies.collect()).play(RuleSet::default()).ok()?.pop()?;
    let is_news = played.after.match_index != played.before.match_index;
    let copies = played.after.match_index.iter().filter(|&&index| index > commit).count();
    let term_decides = played.before.commit == commit && copies > SERVERS / 2;
    (is_news && (term_decides || !has_inherited)).then_some(played)
}

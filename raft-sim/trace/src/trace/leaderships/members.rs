//! How many members a cluster has at least. A member whose log is missing may have been its leader.

use std::collections::BTreeSet;

use crate::trace::Trace;

/// No usual cluster is smaller.
const USUAL_MIN: usize = 3;

pub(super) fn count(trace: &Trace) -> usize {
    let texts = trace.statements.iter().filter_map(|stated| trace.text(stated.position));
    // hashicorp/raft names the voters that it cannot reach.
    let missed = texts.clone().filter_map(|text| text.split_once("{Voter ")?.1.split_once('}')?.0.rsplit(' ').next());
    let addresses = trace.names.iter().map(String::as_str).filter(|name| name.contains(':'));
    let named = missed.chain(addresses).collect::<BTreeSet<_>>().len();
    texts.filter_map(stated).chain([named]).fold((trace.header.servers as usize).max(USUAL_MIN), usize::max)
}

/// The voters that a line lists, or the fewest whose majority it states.
fn stated(text: &str) -> Option<usize> {
    if let Some((_, rest)) = text.split_once("voters=[") {
        return Some(rest.split_once(']')?.0.split(',').count());
    }
    if let Some((_, rest)) = text.split_once("election won") {
        let (_, rest) = rest.split_once("tally")?;
        let majority: u8 = rest.split(|it: char| !it.is_ascii_digit()).find(|word| !word.is_empty())?.parse().ok()?;
        return Some(2 * usize::from(majority.saturating_sub(1)));
    }
    Some(text.matches("Suffrage:Voter").count())
}

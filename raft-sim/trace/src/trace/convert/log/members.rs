//! The names that members give themselves, such as etcd's `--name`. The lines about Raft use ids or addresses.

use std::collections::{BTreeMap, BTreeSet};

use super::line::{Line, NameId};
use super::names::Names;

/// The name of each writer that states exactly one, which no other writer states.
pub(super) fn own_names(lines: &[Line]) -> BTreeMap<NameId, NameId> {
    let pairs: BTreeSet<_> = lines.iter().filter_map(|line| Some((line.writer?, line.own_name()?))).collect();
    let (mut names, mut writers) = (BTreeMap::<NameId, u32>::new(), BTreeMap::<NameId, u32>::new());
    for &(writer, name) in &pairs {
        *names.entry(writer).or_default() += 1;
        *writers.entry(name).or_default() += 1;
    }
    pairs.into_iter().filter(|(writer, name)| names[writer] == 1 && writers[name] == 1).collect()
}

/// Lets other servers' lines find a writer by its own name, as Consul's do.
pub(super) fn unite(lines: &[Line], names: &mut Names) {
    let writers: BTreeSet<NameId> = lines.iter().filter_map(|line| line.writer).collect();
    for (writer, name) in own_names(lines) {
        if !writers.contains(&names.server(name)) {
            names.unite(writer, name);
        }
    }
}

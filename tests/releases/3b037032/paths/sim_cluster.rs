//! The public paths that raft-sim adds with `cluster`.

paths! {
    raft_sim { cluster }
    raft_sim::cluster { Chunk Delivery INPUT_KINDS Order Refusal Relay Report Reporter SERVERS_MAX SNAPSHOT_ENTRIES
        Started }
    raft_sim::cluster::Order { Change Kill Pause Put Resume Start }
    raft_sim::cluster::Refusal { Input Unsupported }
}

types! {
    raft_sim::cluster::Chunk: traits [Clone Eq Send Sync Debug] fields [bytes starts_window];
    raft_sim::cluster::Delivery: traits [Clone Send Sync Debug] fields [message number];
    raft_sim::cluster::Order: traits [Clone Eq Send Sync Debug] variants [Change { leader member adds } Kill { 0 } Pause
        { 0 } Put { leader key value } Resume { 0 } Start { 0 }];
    raft_sim::cluster::Refusal: traits [Clone Eq Send Sync Error Debug Display] variants [Input { 0 } Unsupported { 0
        }];
    raft_sim::cluster::Relay: traits [Send Sync] members [advance apply contradictions exited first_link new next_due
        output report set_slowdown slowdown started take_body take_chunks take_deliveries tick violations];
    raft_sim::cluster::Report: traits [Clone Send Sync DeserializeOwned Debug];
    raft_sim::cluster::Reporter: traits [Send Sync] members [acknowledged applied new receiving restored saved sent
        started stepped stepping take_lines];
    raft_sim::cluster::Started: traits [Clone Send Sync Serialize DeserializeOwned Debug] fields [http_address
        peer_address];
}

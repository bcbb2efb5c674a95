//! The public paths of raft-node without features.

paths! {
    raft_node { Clock Error Observer Peer Removed Settings describe inspect recover restore run wire }
    raft_node::wire { Connection Envelope FRAME_BYTES_MAX Hello Refused VERSION accept dial }
}

types! {
    raft_node::Clock: traits [Clone Send Sync Debug] members [now set_slowdown start until];
    raft_node::Peer: traits [Clone Eq Send Sync Debug FromStr] fields [address id];
    raft_node::Removed: traits [Send Sync Debug Display];
    raft_node::Settings: traits [Clone Send Sync Debug] fields [cluster dir election_timeout_ms heartbeat_ms http id
        join listen log_entries_max peers snapshot_entries via];
    raft_node::wire::Connection: traits [Send Sync Debug] members [receive send];
    raft_node::wire::Envelope: traits [Clone Eq Send Sync Serialize DeserializeOwned Debug] fields [message number];
    raft_node::wire::Hello: traits [Clone Eq Send Sync Serialize DeserializeOwned Debug] fields [cluster from
        http_address peer_address to version];
    raft_node::wire::Refused: traits [Send Sync Debug Display] fields [0];
}

const _: () = {
    fn methods<T: raft_node::Observer>() {
        let _ = T::acknowledged;
        let _ = T::applied;
        let _ = T::flush;
        let _ = T::knows;
        let _ = T::receiving;
        let _ = T::restored;
        let _ = T::saved;
        let _ = T::sent;
        let _ = T::started;
        let _ = T::stepped;
        let _ = T::stepping;
    }
};

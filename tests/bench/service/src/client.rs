//! One client interface for raft-node and etcd.

use std::net::SocketAddr;

use anyhow::{Context, Result};
use bytes::Bytes;
use tokio::net::TcpStream;

use crate::{etcd, node};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum System {
    Node,
    Etcd,
}

impl System {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Node => "raft-node",
            Self::Etcd => "etcd",
        }
    }
}

/// A member's own id, and the id of its known leader.
pub(crate) struct Status {
    pub(crate) id: u64,
    pub(crate) leader: Option<u64>,
}

/// Sends one request at a time to one member.
pub(crate) enum Client {
    Node(node::Client),
    Etcd(etcd::Client),
}

impl Client {
    pub(crate) async fn connect(system: System, address: SocketAddr) -> Result<Self> {
        let stream = TcpStream::connect(address).await.with_context(|| format!("cannot connect to {address}"))?;
        stream.set_nodelay(true)?;
        Ok(match system {
            System::Node => Self::Node(node::Client::new(stream).await?),
            System::Etcd => Self::Etcd(etcd::Client::new(stream).await?),
        })
    }

    /// Another client on the same connection, if the protocol allows that.
    pub(crate) fn share(&self) -> Option<Self> {
        match self {
            Self::Node(_) => None,
            Self::Etcd(client) => Some(Self::Etcd(client.clone())),
        }
    }

    /// Succeeds only if the member acknowledges the write.
    pub(crate) async fn put(&mut self, key: &str, value: Bytes) -> Result<()> {
        match self {
            Self::Node(client) => client.put(key, value).await,
            Self::Etcd(client) => client.put(key, value).await,
        }
    }

    /// A linearizable read of a key that must exist.
    pub(crate) async fn get(&mut self, key: &str) -> Result<Bytes> {
        match self {
            Self::Node(client) => client.get(key).await,
            Self::Etcd(client) => client.get(key).await,
        }
    }

    pub(crate) async fn status(&mut self) -> Result<Status> {
        match self {
            Self::Node(client) => client.status().await,
            Self::Etcd(client) => client.status().await,
        }
    }
}

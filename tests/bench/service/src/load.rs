//! Clients that each send their next write as soon as the last one is acknowledged.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use bytes::Bytes;
use tokio::task::JoinSet;
use tokio::time::timeout;

use crate::client::Client;
use crate::cluster::{Cluster, WAIT_MAX};

pub(crate) const KEYS: u16 = 1000;
const VALUE_BYTES: usize = 256;
/// Every tenth key of each client is read back.
const SAMPLE_STEP: usize = 10;

/// A value that is different for each key and number.
pub(crate) fn value(key: &str, number: usize) -> Bytes {
    let mut value = Vec::with_capacity(VALUE_BYTES);
    value.extend_from_slice(format!("{key} {number} ").as_bytes());
    value.resize(VALUE_BYTES, b'.');
    value.into()
}

/// A client with its own set of keys. No other client writes them, so their last values are known.
struct Writer {
    client: Client,
    /// Each key with its last acknowledged value.
    keys: Vec<(String, Option<Bytes>)>,
    writes: usize,
}

impl Writer {
    async fn write_while(mut self, more: impl Fn() -> bool) -> Result<(Self, Vec<Duration>)> {
        let mut latencies = Vec::new();
        while more() {
            let place = self.writes % self.keys.len();
            let (key, last) = &mut self.keys[place];
            let value = value(key, self.writes);
            let start = Instant::now();
            timeout(WAIT_MAX, self.client.put(key, value.clone())).await.context("a write got no answer")??;
            latencies.push(start.elapsed());
            *last = Some(value);
            self.writes += 1;
        }
        Ok((self, latencies))
    }
}

pub(crate) struct Load(Vec<Writer>);

impl Load {
    /// Connects `clients` clients to a member. If the protocol allows it, they share `connections` connections.
    pub(crate) async fn connect(cluster: &Cluster, member: usize, clients: u16, connections: u16) -> Result<Self> {
        let mut writers: Vec<Writer> = Vec::new();
        for number in 0..clients {
            let earlier = number.checked_sub(connections).map(|earlier| &writers[usize::from(earlier)]);
            let client = match earlier.and_then(|writer| writer.client.share()) {
                Some(client) => client,
                None => cluster.connect(member).await?,
            };
            let keys = (number..KEYS).step_by(clients.into()).map(|key| (format!("key{key:04}"), None)).collect();
            writers.push(Writer { client, keys, writes: 0 });
        }
        Ok(Self(writers))
    }

    /// Lets each client write while `more` returns true, and returns the latency of each write.
    pub(crate) async fn write_while(
        &mut self,
        more: impl Fn() -> bool + Clone + Send + 'static,
    ) -> Result<Vec<Duration>> {
        let mut tasks: JoinSet<_> = self.0.drain(..).map(|writer| writer.write_while(more.clone())).collect();
        let mut all = Vec::new();
        while let Some(result) = tasks.join_next().await {
            let (writer, latencies) = result??;
            self.0.push(writer);
            all.extend(latencies);
        }
        Ok(all)
    }

    pub(crate) async fn write_for(&mut self, duration: Duration) -> Result<Vec<Duration>> {
        let end = Instant::now() + duration;
        self.write_while(move || Instant::now() < end).await
    }

    /// Reads back a sample of the keys, and checks that each has its last acknowledged value.
    pub(crate) async fn read_back(&self, mut reader: Client) -> Result<()> {
        for (key, last) in self.0.iter().flat_map(|writer| writer.keys.iter().step_by(SAMPLE_STEP)) {
            let Some(last) = last else { continue };
            let found = timeout(WAIT_MAX, reader.get(key)).await.context("a read got no answer")??;
            ensure!(found == last, "{key}: expected {last:?}, found {found:?}");
        }
        Ok(())
    }
}

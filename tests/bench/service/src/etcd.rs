//! etcd: its command line, and a client for three calls of its gRPC API.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use bytes::{BufMut, Bytes, BytesMut};
use h2::client::SendRequest;
use hyper::Request;
use prost::Message;
use tokio::net::TcpStream;

use crate::client::Status;
use crate::cluster::{Addresses, ELECTION_TIMEOUT_MS, HEARTBEAT_MS};

/// A gRPC message starts with a compression flag and its length.
const PREFIX_BYTES: usize = 5;

pub(crate) fn command(program: &Path, member: usize, addresses: &[Addresses], folder: &Path) -> Command {
    let peers: Vec<String> =
        addresses.iter().enumerate().map(|(number, other)| format!("m{number}=http://{}", other.peer)).collect();
    let peer = format!("http://{}", addresses[member].peer);
    let client = format!("http://{}", addresses[member].client);
    let mut command = Command::new(program);
    command.args(["--name", &format!("m{member}"), "--initial-cluster", &peers.join(",")]);
    command.arg("--data-dir").arg(folder);
    command.args(["--listen-peer-urls", &peer, "--initial-advertise-peer-urls", &peer]);
    command.args(["--listen-client-urls", &client, "--advertise-client-urls", &client]);
    command.args(["--election-timeout", ELECTION_TIMEOUT_MS, "--heartbeat-interval", HEARTBEAT_MS]);
    command.args(["--logger", "zap", "--log-level", "error"]);
    command
}

// The messages of etcd's rpc.proto and kv.proto, with only the fields that are used here.

#[derive(Message)]
struct PutRequest {
    #[prost(string, tag = 1)]
    key: String,
    #[prost(bytes = "bytes", tag = 2)]
    value: Bytes,
}

#[derive(Message)]
struct PutResponse {
    #[prost(message, required, tag = 1)]
    header: ResponseHeader,
}

#[derive(Message)]
struct RangeRequest {
    #[prost(string, tag = 1)]
    key: String,
}

#[derive(Message)]
struct RangeResponse {
    #[prost(message, repeated, tag = 2)]
    kvs: Vec<KeyValue>,
}

#[derive(Message)]
struct KeyValue {
    #[prost(bytes = "bytes", tag = 5)]
    value: Bytes,
}

#[derive(Message)]
struct StatusResponse {
    #[prost(message, required, tag = 1)]
    header: ResponseHeader,
    #[prost(uint64, tag = 4)]
    leader: u64,
}

#[derive(Message)]
struct ResponseHeader {
    #[prost(uint64, tag = 2)]
    member_id: u64,
    #[prost(int64, tag = 3)]
    revision: i64,
}

/// A gRPC client for etcd. Clones share the connection.
#[derive(Clone)]
pub(crate) struct Client {
    sender: SendRequest<Bytes>,
    address: SocketAddr,
    /// The revision of this client's last write.
    revision: i64,
}

impl Client {
    pub(crate) async fn new(stream: TcpStream) -> Result<Self> {
        let address = stream.peer_addr()?;
        let (sender, connection) = h2::client::handshake(stream).await?;
        tokio::spawn(connection);
        Ok(Self { sender, address, revision: 0 })
    }

    pub(crate) async fn put(&mut self, key: &str, value: Bytes) -> Result<()> {
        let response: PutResponse = self.call("KV/Put", PutRequest { key: key.to_owned(), value }).await?;
        let revision = response.header.revision;
        ensure!(revision > self.revision, "{key}: expected a revision after {}, found {revision}", self.revision);
        self.revision = revision;
        Ok(())
    }

    pub(crate) async fn get(&mut self, key: &str) -> Result<Bytes> {
        let mut response: RangeResponse = self.call("KV/Range", RangeRequest { key: key.to_owned() }).await?;
        Ok(response.kvs.pop().with_context(|| format!("{key}: expected a value, found none"))?.value)
    }

    pub(crate) async fn status(&mut self) -> Result<Status> {
        let StatusResponse { header, leader } = self.call("Maintenance/Status", ()).await?;
        Ok(Status { id: header.member_id, leader: (leader != 0).then_some(leader) })
    }

    async fn call<T: Message + Default>(&mut self, method: &str, message: impl Message) -> Result<T> {
        let request = Request::post(format!("http://{}/etcdserverpb.{method}", self.address))
            .header("content-type", "application/grpc")
            .header("te", "trailers")
            .body(())?;
        std::future::poll_fn(|context| self.sender.poll_ready(context)).await?;
        let (response, mut stream) = self.sender.send_request(request, false)?;
        stream.send_data(framed(&message)?, true)?;

        let (head, mut body) = response.await?.into_parts();
        let mut bytes = BytesMut::new();
        while let Some(chunk) = body.data().await.transpose()? {
            body.flow_control().release_capacity(chunk.len())?;
            bytes.put(chunk);
        }
        // A gRPC error response without a body has its status in the headers instead of the trailers.
        let trailers = body.trailers().await?.unwrap_or(head.headers);
        let is_ok = trailers.get("grpc-status").is_some_and(|status| status == "0");
        ensure!(is_ok, "{method}: expected grpc-status 0, found {trailers:?}");
        Ok(T::decode(bytes.get(PREFIX_BYTES..).with_context(|| format!("{method}: the answer has no message"))?)?)
    }
}

fn framed(message: &impl Message) -> Result<Bytes> {
    let length = message.encoded_len();
    let mut frame = BytesMut::with_capacity(PREFIX_BYTES + length);
    frame.put_u8(0);
    frame.put_u32(length.try_into()?);
    message.encode(&mut frame)?;
    Ok(frame.freeze())
}

//! The protocol between servers.
//!
//! A frame is a 32-bit big-endian length and that many bytes. The server that connects sends a [`Hello`] with its
//! introduction (`handshake.rs`), and gets the other's introduction or the reason for a refusal. These are JSON, so
//! that every version can read them. Then the connection carries [`Envelope`]s one way, in postcard. Replies are
//! messages too, and use the other server's connection.

use std::time::Duration;

use anyhow::{Context, Error, anyhow, bail, ensure};
use bytes::{Bytes, BytesMut};
use futures_util::{SinkExt, StreamExt};
use raft_core::{Message, ServerId};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use socket2::{SockRef, TcpKeepalive};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_util::codec::{Framed, LengthDelimitedCodec, LengthDelimitedCodecError};

use crate::handshake::Introduction;

/// The version of the protocol. Servers with different versions refuse each other.
pub const VERSION: u32 = 1;
/// The size limit of a frame. An append has at most 1 MiB of commands, and a snapshot chunk has less.
pub const FRAME_BYTES_MAX: usize = 2 << 20;
/// The time limit for a handshake, and for a peer's machine to acknowledge data.
const SILENCE_MAX: Duration = Duration::from_secs(5);
const NO_IDENTITY: &str = "states no identity. Upgrade it; a relay must pass on the whole handshake";

/// The first frame of a connection.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Hello {
    /// The sender's [`VERSION`].
    pub version: u32,
    /// The sender's cluster id.
    pub cluster: String,
    /// The sender.
    pub from: ServerId,
    /// The server that the sender expects at this address.
    pub to: ServerId,
    /// Where the sender listens for peers. A joining server learns its leader's address from this.
    pub peer_address: String,
    /// Where the sender listens for clients. Followers redirect writes there.
    pub http_address: String,
}

#[derive(Serialize, Deserialize)]
struct Greeting {
    #[serde(flatten)]
    hello: Hello,
    introduction: Introduction,
}

/// A message on a connection.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Envelope {
    /// Identifies the message to an [`Observer`](crate::Observer). A relay may replace it.
    pub number: u64,
    /// The message.
    pub message: Message,
}

/// The error of [`dial`] when the other server has refused the handshake, with its reason.
#[derive(Debug)]
pub struct Refused(pub String);

impl std::fmt::Display for Refused {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "it refused: {}", self.0)
    }
}

/// A connection between two servers.
#[derive(Debug)]
pub struct Connection(Framed<TcpStream, LengthDelimitedCodec>);

/// Connects a relay to a server. A relay has no folder, so it presents a blank identity.
///
/// # Errors
/// Fails if the server cannot be reached, or refuses the connection.
pub async fn dial(address: &str, hello: &Hello) -> Result<Connection, Error> {
    Ok(introduce(address, hello, Introduction::blank()).await?.0)
}

/// Like [`dial`], with an exchange of introductions.
pub(crate) async fn introduce(
    address: &str,
    hello: &Hello,
    introduction: Introduction,
) -> Result<(Connection, Introduction), Error> {
    let handshake = async {
        let mut connection = Connection::new(TcpStream::connect(address).await?)?;
        connection.send_json(&Greeting { hello: hello.clone(), introduction }).await?;
        let answer = connection.next_frame().await?.context("it closed the connection")?;
        match serde_json::from_slice(&answer).context("it is not a raft-node")? {
            Value::String(reason) => bail!(Refused(reason)),
            Value::Null => bail!("it {NO_IDENTITY}"),
            answer => Ok((connection, serde_json::from_value(answer).context("it is not a raft-node")?)),
        }
    };
    timeout(SILENCE_MAX, handshake).await.context("it did not answer")?
}

/// Answers a server's handshake at a relay. With `to`, the connection must be meant for that server.
///
/// # Errors
/// Fails if the other side is not a server of this cluster and version. That side gets the reason too.
pub async fn accept(stream: TcpStream, cluster: &str, to: Option<ServerId>) -> Result<(Hello, Connection), Error> {
    let (hello, _, mut connection) = read_hello(stream, cluster, to).await?;
    connection.send_json(&Introduction::blank()).await?;
    Ok((hello, connection))
}

/// The first half of [`accept`]: reads and checks the hello. It sends an answer only if it refuses the connection.
pub(crate) async fn read_hello(
    stream: TcpStream,
    cluster: &str,
    to: Option<ServerId>,
) -> Result<(Hello, Introduction, Connection), Error> {
    let mut connection = Connection::new(stream)?;
    let frame = timeout(SILENCE_MAX, connection.next_frame()).await.context("it sent no handshake")??;
    match check_hello(&frame.context("it closed the connection before its handshake")?, cluster, to) {
        Ok(Greeting { hello, introduction }) => Ok((hello, introduction, connection)),
        Err(error) => {
            let _ = connection.send_json(&error.to_string()).await;
            Err(error)
        }
    }
}

fn check_hello(frame: &[u8], cluster: &str, to: Option<ServerId>) -> Result<Greeting, Error> {
    let not_a_hello = "expected the handshake of a raft-node";
    let fields: Value = serde_json::from_slice(frame).context(not_a_hello)?;
    let version = fields["version"].as_u64().context(not_a_hello)?;
    ensure!(version == u64::from(VERSION), "expected protocol version {VERSION}, found {version}");
    let hello = Hello::deserialize(&fields).context(not_a_hello)?;
    ensure!(hello.cluster == cluster, "expected the cluster id {cluster:?}, found {:?}", hello.cluster);
    if let Some(to) = to {
        ensure!(hello.to == to, "{} wants to reach {}, but this is the address of {to}", hello.from, hello.to);
    }
    ensure!(!fields["introduction"].is_null(), "{} {NO_IDENTITY}", hello.from);
    serde_json::from_value(fields).context(not_a_hello)
}

impl Connection {
    fn new(stream: TcpStream) -> Result<Self, Error> {
        stream.set_nodelay(true)?;
        // Without these options, a connection to a machine that has lost power or network stays open for many minutes.
        let socket = SockRef::from(&stream);
        socket.set_tcp_keepalive(&TcpKeepalive::new().with_time(SILENCE_MAX))?;
        #[cfg(target_os = "linux")]
        socket.set_tcp_user_timeout(Some(SILENCE_MAX))?;
        Ok(Self(LengthDelimitedCodec::builder().max_frame_length(FRAME_BYTES_MAX).new_framed(stream)))
    }

    /// Sends these envelopes with as few writes as possible.
    ///
    /// # Errors
    /// Fails if the connection is broken.
    pub async fn send(&mut self, envelopes: &[Envelope]) -> Result<(), Error> {
        for envelope in envelopes {
            self.0.feed(Bytes::from(postcard::to_vec(envelope)?)).await?;
        }
        Ok(SinkExt::<Bytes>::flush(&mut self.0).await?)
    }

    /// Waits for the next envelope. Returns `None` when the other side has closed the connection. It can be cancelled
    /// without losing data.
    ///
    /// # Errors
    /// Fails if the connection is broken, or if a frame is too long or not an envelope.
    pub async fn receive(&mut self) -> Result<Option<Envelope>, Error> {
        let frame = self.next_frame().await?;
        frame.map(|frame| postcard::from_bytes(&frame).context("a frame is not a Raft message")).transpose()
    }

    pub(crate) async fn send_json(&mut self, value: &impl Serialize) -> Result<(), Error> {
        Ok(self.0.send(Bytes::from(serde_json::to_vec(value)?)).await?)
    }

    async fn next_frame(&mut self) -> Result<Option<BytesMut>, Error> {
        let frame = self.0.next().await.transpose();
        frame.map_err(|error| {
            let is_too_long = error.get_ref().is_some_and(|cause| cause.is::<LengthDelimitedCodecError>());
            match self.0.read_buffer().first_chunk().copied().map(u32::from_be_bytes) {
                Some(length) if is_too_long => anyhow!(
                    "a frame has {length} bytes; expected at most {FRAME_BYTES_MAX}. Is the other side a raft-node?"
                ),
                _ => error.into(),
            }
        })
    }
}

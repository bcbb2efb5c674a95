//! Broadcasts the cluster's event stream, and keeps its last two windows for readers that connect later.
//!
//! A window is a section of the stream that starts with the full state. Ticks (lines with only a time) are not kept, so
//! a reader has caught up when it receives its first tick.

use axum::body::Bytes;
use futures_util::{Stream, StreamExt, stream};
use raft_sim::cluster::Chunk;
use tokio::sync::broadcast;

/// A reader is disconnected when it is this many chunks (batches of lines) behind, which takes about 6 seconds.
const BEHIND_MAX: usize = 256;

pub(super) struct Feed {
    previous_window: Vec<Bytes>,
    current_window: Vec<Bytes>,
    readers: broadcast::Sender<Bytes>,
}

impl Feed {
    pub(super) fn new() -> Self {
        Self { previous_window: Vec::new(), current_window: Vec::new(), readers: broadcast::Sender::new(BEHIND_MAX) }
    }

    pub(super) fn publish(&mut self, Chunk { starts_window, bytes }: Chunk) {
        if starts_window {
            self.previous_window = std::mem::take(&mut self.current_window);
        }
        let bytes = Bytes::from(bytes.into_boxed_slice());
        self.current_window.push(bytes.clone());
        self.publish_once(bytes);
    }

    /// Sends lines to the current readers, without keeping them for later readers.
    pub(super) fn publish_once(&self, bytes: Bytes) {
        // Sending fails if there is no reader, which is harmless.
        let _ = self.readers.send(bytes);
    }

    /// Streams the lines kept for late readers, then all new lines. A slow reader's stream ends rather than skip any.
    pub(super) fn subscribe(&self) -> impl Stream<Item = Bytes> + use<> {
        let kept = [&self.previous_window[..], &self.current_window[..]].concat();
        let next = |mut reader: broadcast::Receiver<Bytes>| async { Some((reader.recv().await.ok()?, reader)) };
        stream::iter(kept).chain(stream::unfold(self.readers.subscribe(), next))
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;

    use super::*;

    fn publish(feed: &mut Feed, text: &str) {
        feed.publish(Chunk { starts_window: text.starts_with("start"), bytes: text.into() });
    }

    #[test]
    fn a_new_reader_gets_two_windows_and_a_slow_one_is_disconnected() {
        let mut feed = Feed::new();
        ["start 1", "a", "start 2", "b", "start 3", "c"].iter().for_each(|text| publish(&mut feed, text));
        let mut reader = Box::pin(feed.subscribe());
        publish(&mut feed, "d");
        let read: Vec<Bytes> = std::iter::from_fn(|| reader.next().now_or_never()?).collect();
        assert_eq!(read, ["start 2", "b", "start 3", "c", "d"]);

        (0..=BEHIND_MAX).for_each(|_| publish(&mut feed, "e"));
        assert_eq!(reader.next().now_or_never(), Some(None));
    }
}

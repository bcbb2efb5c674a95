//! Runs work on several threads.

use std::collections::BTreeMap;
use std::num::NonZeroUsize;
use std::sync::{Mutex, PoisonError, mpsc};
use std::thread;

/// Runs `work` on each item with `jobs` threads (default: one per processor), and passes the results to `consume` in
/// the order of the items. Stops early if `consume` fails.
pub(crate) fn in_parallel<T, R: Send, E>(
    jobs: Option<NonZeroUsize>,
    items: impl Iterator<Item = T> + Send,
    work: impl Fn(T) -> R + Sync,
    mut consume: impl FnMut(R) -> Result<(), E>,
) -> Result<(), E> {
    let items = Mutex::new((0_u64..).zip(items).fuse());
    let jobs = jobs.or_else(|| thread::available_parallelism().ok()).map_or(1, NonZeroUsize::get);
    thread::scope(|scope| {
        // The bounded channel pauses the workers while `consume` is slow. Results that finish early wait in `waiting`.
        let (sender, receiver) = mpsc::sync_channel(jobs * 4);
        for _ in 0..jobs {
            let (sender, items, work) = (sender.clone(), &items, &work);
            scope.spawn(move || {
                loop {
                    let next = items.lock().unwrap_or_else(PoisonError::into_inner).next();
                    let Some((at, item)) = next else { break };
                    if sender.send((at, work(item))).is_err() {
                        // The receiver is gone, because `consume` has failed.
                        break;
                    }
                }
            });
        }
        drop(sender);
        let mut waiting = BTreeMap::new();
        let mut turn = 0;
        for (at, result) in receiver {
            waiting.insert(at, result);
            while let Some(result) = waiting.remove(&turn) {
                consume(result)?;
                turn += 1;
            }
        }
        Ok(())
    })
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;

    #[test]
    fn results_come_in_the_order_of_the_items_however_many_threads_there_are() {
        let items: Vec<u64> = (0..200).collect();
        for jobs in [1, 2, 7] {
            let mut results = Vec::new();
            let ended = in_parallel(
                NonZeroUsize::new(jobs),
                items.iter(),
                |&item| {
                    // Earlier items take longer, so they finish out of order.
                    thread::sleep(std::time::Duration::from_micros(200 - item));
                    item * item
                },
                |result| {
                    results.push(result);
                    Ok::<_, ()>(())
                },
            );
            assert_eq!(ended, Ok(()));
            assert!(results.iter().copied().eq(items.iter().map(|item| item * item)), "{jobs} threads: {results:?}");
        }
    }

    #[test]
    fn an_error_in_the_consumer_ends_the_work() {
        let items: Vec<u64> = (0..100_000).collect();
        let done = AtomicUsize::new(0);
        let work = |_: &u64| done.fetch_add(1, Ordering::Relaxed);
        let mut left = 10;
        let ended = in_parallel(NonZeroUsize::new(3), items.iter(), work, |_| {
            left -= 1;
            if left == 0 { Err("full") } else { Ok(()) }
        });
        assert_eq!(ended, Err("full"));
        assert!(done.into_inner() < 1_000);
    }
}

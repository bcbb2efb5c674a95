//! A global allocator that counts allocations and bytes.

use std::alloc::{GlobalAlloc, Layout, System};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

static ALLOCATIONS: AtomicU64 = AtomicU64::new(0);
static LIVE: AtomicU64 = AtomicU64::new(0);

/// The system allocator with two cheap counters. The counters are exact as long as only one thread allocates.
#[derive(Debug)]
pub struct Counting;

/// A snapshot of the allocator's counters.
#[derive(Clone, Copy, Debug)]
pub struct Heap {
    /// The number of allocations, including reallocations.
    pub allocations: u64,
    /// Bytes that are allocated and not freed.
    pub live: u64,
}

impl Heap {
    /// Reads the counters.
    #[must_use]
    pub fn now() -> Self {
        Self { allocations: ALLOCATIONS.load(Relaxed), live: LIVE.load(Relaxed) }
    }
}

/// Updates a counter with a separate load and store. An atomic addition would make every allocation look slower.
fn count(counter: &AtomicU64, by: usize, less: usize) {
    counter.store(counter.load(Relaxed).wrapping_add(by as u64).wrapping_sub(less as u64), Relaxed);
}

// SAFETY: every call is forwarded unchanged to the system allocator.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        count(&ALLOCATIONS, 1, 0);
        count(&LIVE, layout.size(), 0);
        // SAFETY: the caller meets the same conditions that the system allocator requires.
        unsafe { System.alloc(layout) }
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        count(&ALLOCATIONS, 1, 0);
        count(&LIVE, layout.size(), 0);
        // SAFETY: as above.
        unsafe { System.alloc_zeroed(layout) }
    }

    unsafe fn realloc(&self, block: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        count(&ALLOCATIONS, 1, 0);
        count(&LIVE, size, layout.size());
        // SAFETY: as above.
        unsafe { System.realloc(block, layout, size) }
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        count(&LIVE, 0, layout.size());
        // SAFETY: as above.
        unsafe { System.dealloc(block, layout) }
    }
}

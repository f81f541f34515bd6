//! A global allocator that counts how many bytes each thread allocates and frees.

#![allow(unsafe_code, reason = "`GlobalAlloc` is an unsafe trait")]
#![allow(dead_code, reason = "each program that includes this file uses a part of it")]

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

struct CountingAllocator;

thread_local! {
    static ALLOCATED: Cell<usize> = const { Cell::new(0) };
    static FREED: Cell<usize> = const { Cell::new(0) };
}

// SAFETY: every call is forwarded unchanged to the system allocator. The counters never allocate.
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        ALLOCATED.set(ALLOCATED.get() + layout.size());
        unsafe { System.alloc(layout) }
    }
    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        FREED.set(FREED.get() + layout.size());
        unsafe { System.dealloc(pointer, layout) }
    }
}

#[global_allocator]
static ALLOCATOR: CountingAllocator = CountingAllocator;

/// Returns the number of bytes that this thread has ever allocated.
pub fn total_allocated_bytes() -> usize {
    ALLOCATED.get()
}

/// Returns the number of bytes that this thread has allocated and not freed.
pub fn bytes_in_use() -> usize {
    ALLOCATED.get().saturating_sub(FREED.get())
}

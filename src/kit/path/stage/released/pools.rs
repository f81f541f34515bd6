//! A server's threads and queues.

use faultline_sim::stage::{
    ClickAction, Dot, Key, Look, Part, PartKind, PlaceKind, Places, Request, Tone,
};
use faultline_sim::{NodeId, Span, World};

use super::{counted, format_with_separators, is_paused};
use crate::path::mechanism::{Config as _, Job, Mechanism};
use crate::path::node::PathNode;
use crate::path::stage::usage::{is_awaited, thread_counts};
use crate::path::view::items_per_square;

/// Maximum number of dots in a queue. Beyond that, each dot represents several calls.
const QUEUE_DOTS_MAX: u64 = 100;

/// Threads are drawn as stuck if all are busy and one has been busy for this long.
const STUCK_THREAD_THRESHOLD: Span = Span::from_ms(400);

fn request_dot<M: Mechanism>(
    world: &World<PathNode<M>>,
    id: NodeId,
    number: u64,
    job: &Job<M::Note>,
    letter: fn(u8) -> Option<char>,
) -> Dot {
    let look = if is_awaited(world, job) { Look::Waits } else { Look::Abandoned };
    let key = Key("request", Key::node(id).1 << 40 | number);
    Dot {
        key,
        look,
        letter: letter(job.class.0),
        touch: Some(ClickAction::Request(Request { node: id, number, came: job.came })),
        place: 0,
    }
}

/// Returns `None` for every request class. Pass this function as the `letter` argument to draw requests without a
/// letter for their class.
pub fn no_letter(_: u8) -> Option<char> {
    None
}

/// Returns a pool's threads as slots with their requests. Each request keeps its slot where possible.
pub fn threads<M: Mechanism>(
    world: &World<PathNode<M>>,
    id: NodeId,
    pool_index: usize,
    letter: fn(u8) -> Option<char>,
) -> Part {
    let (threads, lost) = thread_counts(world, id, pool_index);
    let node = world.node(id);
    let mut working = Vec::new();
    for (number, job) in node.into_iter().flat_map(|node| node.jobs.iter()) {
        if job.pool == pool_index && job.began.is_some() {
            working.push(request_dot(world, id, number, job, letter));
        }
    }

    let busy = working.len() as u64;
    let nobody = working.iter().filter(|dot| dot.look == Look::Abandoned).count() as u64;
    let places = threads.max(busy).max(1);

    // In a large pool, each slot represents several threads.
    let each = items_per_square(places);
    let mut taken = vec![false; places.div_ceil(each) as usize];
    let mut dots: Vec<Dot> = working.into_iter().step_by(each as usize).collect();
    for dot in &mut dots {
        // Derive the slot from the request's id, so that the slot stays the same while other requests come and go.
        let own = (dot.key.1 % taken.len() as u64) as usize;
        let free = (own..taken.len()).chain(0..own).find(|slot| !taken[*slot]).unwrap_or(own);
        taken[free] = true;
        dot.place = free as u32;
    }

    let all = counted(threads, "thread", "threads");
    let mut text = match (busy, nobody) {
        _ if node.is_none() => "No threads".into(),
        _ if is_paused(world, id) => format!("{all} paused"),
        (0, _) => format!("{all} free"),
        (1, 0) if threads == 1 => format!("{all} busy"),
        (busy, 0) if busy >= threads => format!("All {all} busy"),
        (busy, nobody) if busy >= threads && nobody == busy => {
            format!("{all} busy with abandoned calls")
        }
        (busy, nobody) if busy >= threads => format!("{busy} busy, {nobody} abandoned"),
        (busy, _) => format!("{busy} of {all} busy"),
    };

    if each > 1 {
        text.push_str(&format!(" (1 slot = {each})"));
    }

    let now = world.clock(id).unwrap_or_default();
    let jobs =
        node.into_iter().flat_map(|node| node.jobs.values()).filter(|job| job.pool == pool_index);
    let is_stuck =
        jobs.filter_map(|job| job.began).any(|began| now.since(began) >= STUCK_THREAD_THRESHOLD);
    let tone = if is_paused(world, id) {
        Tone::Quiet
    } else if busy >= threads {
        if is_stuck || threads == 0 { Tone::Bad } else { Tone::Special }
    } else if is_stuck && 2 * busy > threads {
        Tone::Doubt
    } else {
        Tone::Good
    };

    let places = Places {
        kind: PlaceKind::Slots,
        dots,
        places: Some(threads),
        lost: lost.div_ceil(each),
        each,
        limit: None,
        across: 0,
        text,
        tone,
    };

    Part::new(Key("threads", Key::node(id).1 << 8 | pool_index as u64), PartKind::Places(places))
}

/// Returns a pool's queue, oldest request first.
pub fn waiting<M: Mechanism>(
    world: &World<PathNode<M>>,
    id: NodeId,
    pool_index: usize,
    letter: fn(u8) -> Option<char>,
) -> Part {
    let bound = world.config().most_waiting(id, pool_index).map(u64::from);
    let node = world.node(id);
    let queue = node.and_then(|node| node.pools.get(pool_index)).map(|pool| &pool.queue);
    let total = queue.map_or(0, |queue| queue.len() as u64);

    // Do not draw a large queue limit until the queue's length has reached a quarter of that limit.
    let wall = bound.filter(|bound| *bound <= QUEUE_DOTS_MAX || total * 4 >= *bound);
    let each = items_per_square(total.max(wall.unwrap_or(0)).max(1));
    let mut dots = Vec::new();
    let mut abandoned = 0;

    let mut rank = 0;
    for (number, job) in node.into_iter().flat_map(|node| node.jobs.iter()) {
        if job.pool != pool_index || job.began.is_some() {
            continue;
        }

        abandoned += u64::from(!is_awaited(world, job));
        if rank % each == 0 {
            dots.push(Dot {
                place: dots.len() as u32,
                ..request_dot(world, id, number, job, letter)
            });
        }
        rank += 1;
    }

    let full = wall.is_some_and(|most| total >= most);
    let mut text = match (total, full) {
        // New calls pile up in front of a paused server, and not in its queue.
        (0, _) if is_paused(world, id) => "Queue is paused".to_string(),
        (0, false) => "Queue: none waiting".to_string(),
        (0, true) => "Queue is full: none waiting".to_string(),
        (_, false) => format!("Queue: {}", counted(total, "call waits", "calls wait")),
        (_, true) => format!("Queue is full: {}", counted(total, "call waits", "calls wait")),
    };

    if abandoned > 0 {
        text = if abandoned == total {
            format!("{text}, all abandoned")
        } else {
            format!("{text}, {} abandoned", format_with_separators(abandoned))
        };
    }

    if each > 1 {
        text.push_str(&format!(" (1\u{a0}dot\u{a0}=\u{a0}{each})"));
    }

    let limit = wall.map(|most| (most, String::new()));
    let tone = match (abandoned, total) {
        (1.., _) => Tone::Bad,
        (0, 1..) => Tone::Doubt,
        (0, 0) => Tone::Plain,
    };

    let places = Places {
        kind: PlaceKind::Queue,
        dots,
        places: wall,
        lost: 0,
        each,
        limit,
        across: 0,
        text,
        tone,
    };

    Part::new(Key("queue", Key::node(id).1 << 8 | pool_index as u64), PartKind::Places(places))
}

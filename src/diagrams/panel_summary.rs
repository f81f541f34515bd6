//! Pools drawn as tanks of dots, and text descriptions of panels.

use faultline_sim::panel::{Block, Passage, Pool};
use faultline_sim::{Panel, Span};

use super::chart::round_step_size;
use faultline_play::explain::names::words::format_span;

/// Describes a panel in one sentence, for screen readers.
pub fn describe_panel(panel: &Panel) -> String {
    let title = panel.title();
    match panel {
        Panel::Log { entries, committed, .. } => {
            format!("{title}: {} entries shown, committed up to {committed}", entries.len())
        }
        Panel::Table { rows, .. } => format!("{title}: {} rows", rows.len()),
        Panel::Gauge { scale, value, max, .. } => {
            format!("{title}: {} of {}", scale.digits(*value), scale.text(*max))
        }
        Panel::Queue { total, each, capacity, deadline, items, .. } => {
            let expired = items.iter().filter(|item| deadline.is_some_and(|d| item.age >= d));
            let expired = (expired.count() as u64 * each).min(*total);
            let of = capacity.map(|most| format!(" of at most {most}")).unwrap_or_default();
            let about = if *each > 1 && expired > 0 { "about " } else { "" };
            format!("{title}: {total} waiting{of}, {about}{expired} expired")
        }
        Panel::Pools { pools, .. } => {
            let words: Vec<String> = pools.iter().map(describe_pool).collect();
            format!("{title}: {}", words.join("; "))
        }
        Panel::Histogram { counts, .. } => {
            format!("{title}: {} values in {} buckets", counts.iter().sum::<u64>(), counts.len())
        }
        Panel::Series { scale, lines, .. } => {
            let last = lines.iter().filter_map(|line| {
                let (_, value) = line.points.last()?;
                Some(format!("{} {}", line.name, scale.text(*value)))
            });
            format!("{title}, over time; last: {}", last.collect::<Vec<_>>().join(", "))
        }
        Panel::Switch { lever, note, recent, .. } => {
            let count = recent.len();
            let [succeeded, failed, refused] = count_call_results(recent);
            format!(
                "{title}: {}, {note}. Of the last {count} calls {succeeded} succeeded, {failed} failed and \
                 {refused} were rejected",
                lever.word(),
            )
        }
        Panel::Page { blocks, .. } => {
            let word = |block: &Block| format!("{} {}", block.name, block.form.word());
            let words: Vec<String> = blocks.iter().map(word).collect();
            format!("{title}: {}", words.join(", "))
        }
        Panel::Curve { across, up, curves, .. } => {
            let names: Vec<&str> = curves.iter().map(|curve| curve.name).collect();
            format!("{title}: {} over {}; {}", up.0, across.0, names.join(", "))
        }
    }
}

fn describe_pool(pool: &Pool) -> String {
    let mut words = format!("{}, {} of {} taken", pool.name, pool.busy(), pool.places);
    if pool.waiting > 0 {
        words.push_str(&format!(", {} waiting", pool.waiting));
    }
    if let Some(demand) = pool.demand {
        words.push_str(&format!(", needed {}", demand.words()));
    }
    words
}

/// Returns the note below a queue: its length and limit, the age of the oldest item, and the meaning of the squares.
pub(super) fn queue_note(
    (total, each): (u64, u64),
    capacity: Option<u64>,
    deadline: Option<Span>,
    oldest: Option<Span>,
) -> String {
    let mut words = match total {
        0 => "No requests are waiting".to_string(),
        1 => "1 request is waiting".to_string(),
        total => format!("{total} requests are waiting"),
    };
    words.push_str(&capacity.map_or(".".into(), |most| format!(", and the limit is {most}.")));

    if let Some(age) = oldest.filter(|age| *age > Span::ZERO) {
        words.push_str(&format!(" The oldest has waited for {}.", format_span(age)));
    }
    if let Some(deadline) = deadline {
        let old = format_span(deadline);
        words.push_str(&format!(" Hollow: expired after {old}."));
    }

    if each > 1 {
        words.push_str(&format!(" One square: {each} requests."));
    }
    words
}

/// Counts the calls that succeeded, failed and were rejected, in that order.
pub fn count_call_results(recent: &[Passage]) -> [usize; 3] {
    [Passage::Succeeded, Passage::Failed, Passage::Refused]
        .map(|what| recent.iter().filter(|passage| **passage == what).count())
}

/// Maximum number of dots that represent a pool's slots.
const SLOT_DOTS_MAX: u64 = 60;
const WAITING_DOTS_MAX: u64 = 20;

/// A pool drawn as dots.
#[derive(Clone, Debug, PartialEq)]
pub struct Tank {
    /// Number of slots that each dot represents.
    pub each: u64,
    /// One entry per dot: the class of the request that occupies the slot, or `None` if the slot is free.
    pub dots: Vec<Option<&'static str>>,
    /// Number of dots for the waiting requests.
    pub waiting: usize,
}

impl Tank {
    /// Samples a pool down to at most 60 dots.
    pub fn new(pool: &Pool) -> Tank {
        let places = pool.places.max(pool.busy());
        let each = round_step_size(places, SLOT_DOTS_MAX);
        let of_all = pool.taken.iter().flat_map(|(class, count)| (0..*count).map(|_| Some(*class)));
        let all = of_all.chain(std::iter::repeat(None)).take(places as usize);
        let waiting = pool.waiting.div_ceil(each).min(WAITING_DOTS_MAX) as usize;
        Tank { each, dots: all.step_by(each as usize).collect(), waiting }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_sim::panel::Demand;

    #[test]
    fn threads_are_drawn_as_dots_and_grouped_in_large_pools() {
        let pool = |places, taken| Pool {
            name: "A",
            places,
            taken,
            waiting: 30,
            demand: Some(Demand { in_ten_seconds: 50, held: Span::from_secs(10) }),
        };

        let small = pool(4, vec![("A", 2), ("B", 1)]);
        let tank = Tank::new(&small);
        assert_eq!(tank.dots, [Some("A"), Some("A"), Some("B"), None]);
        assert_eq!((tank.each, tank.waiting), (1, 20));

        let tank = Tank::new(&pool(100, vec![("A", 50)]));
        assert_eq!((tank.each, tank.dots.len(), tank.waiting), (2, 50, 15));
        assert_eq!(tank.dots.iter().flatten().count(), 25);

        let name = describe_panel(&Panel::Pools { title: "Threads", pools: vec![small] });
        let needed = "needed 5.0 a second × 10 s = 50.0";
        assert_eq!(name, format!("Threads: A, 3 of 4 taken, 30 waiting, {needed}"));
    }
}

//! Stage parts that all request-path labs share: users, threads, queues and outcomes.

use faultline_sim::requests::WINDOW;
use faultline_sim::stage::{
    Card, ClickAction, Dot, Figure, Key, Lane, Look, Part, PartKind, PlaceKind, Places, Plot,
    Request, Shape, Sign, Stream, SuggestedAction, Tone, Unit,
};
use faultline_sim::{Condition, Input, NodeId, RequestLog, Span, Time, World};

use super::flow::{Counts, Flow};
use super::health::HEALTHY;
use super::load::Arrivals;
use super::mechanism::{Config as _, Job, Mechanism};
use super::node::PathNode;
use super::route::{carries_answers, carries_calls};
use crate::Lab;
use crate::words::capitalized;

/// Maximum number of dots in a queue. Beyond that, each dot represents several calls.
const QUEUE_DOTS_MAX: u64 = 100;

/// Threads are drawn as stuck if all are busy and one has been busy for this long.
const STUCK_THREAD_THRESHOLD: Span = Span::from_ms(400);

/// Time after the latest error for which the users' lane shows errors rather than good answers.
const ERROR_STREAM_DURATION: Span = Span::from_ms(250);

/// Formats a number with thousands separators: `1,548`.
pub fn format_with_separators(number: u64) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => format!("{},{:03}", format_with_separators(number / 1_000), number % 1_000),
    }
}

/// Formats a count with the singular or plural noun: `1 call`, `2 calls`.
pub fn counted(number: u64, one: &str, many: &str) -> String {
    format!("{} {}", format_with_separators(number), if number == 1 { one } else { many })
}

/// Returns whether the sender of a request is still waiting for the answer. The callee itself may not know this.
pub fn is_awaited<M: Mechanism>(world: &World<PathNode<M>>, job: &Job<M::Note>) -> bool {
    let Some((caller, call)) = job.caller else { return true };
    world.node(caller).is_some_and(|caller| caller.calls.get(call).is_some())
}

/// The current occupancy of a pool and its queue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PoolUsage {
    /// Number of available threads.
    pub threads: u64,
    /// Number of threads lost to a fault.
    pub lost: u64,
    /// Number of busy threads.
    pub busy: u64,
    /// Number of threads that are busy with abandoned requests.
    pub busy_for_nobody: u64,
    /// Number of queued requests.
    pub waiting: u64,
    /// Number of queued requests that their caller has abandoned.
    pub abandoned: u64,
}

/// Returns the occupancy of one of a server's pools.
pub fn pool_usage<M: Mechanism>(
    world: &World<PathNode<M>>,
    id: NodeId,
    pool_index: usize,
) -> PoolUsage {
    let (threads, lost) = thread_counts(world, id, pool_index);
    let mut room = PoolUsage { threads, lost, ..PoolUsage::default() };
    let jobs = world.node(id).into_iter().flat_map(|node| node.jobs.values());
    for job in jobs.filter(|job| job.pool == pool_index) {
        let (all, abandoned) = match job.began {
            Some(_) => (&mut room.busy, &mut room.busy_for_nobody),
            None => (&mut room.waiting, &mut room.abandoned),
        };
        *all += 1;
        *abandoned += u64::from(!is_awaited(world, job));
    }
    room
}

/// Returns a pool's numbers of available and lost threads. A crashed server has lost all of them.
fn thread_counts<M: Mechanism>(
    world: &World<PathNode<M>>,
    id: NodeId,
    pool_index: usize,
) -> (u64, u64) {
    let all = u64::from(world.config().pool(id, pool_index).threads);
    let left = |node: &PathNode<M>| {
        u64::from(node.health.threads(world.config().pool(id, pool_index).threads))
    };
    let left = world.node(id).map_or(0, left);
    (left, all.saturating_sub(left))
}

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
    let each = super::view::items_per_square(places);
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
    let tone = match busy >= threads {
        _ if is_paused(world, id) => Tone::Quiet,
        true if is_stuck || threads == 0 => Tone::Bad,
        true => Tone::Special,
        false if is_stuck && 2 * busy > threads => Tone::Doubt,
        false => Tone::Good,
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

fn is_paused<M: Mechanism>(world: &World<PathNode<M>>, id: NodeId) -> bool {
    world.condition(id) == Some(Condition::Paused)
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
    let each = super::view::items_per_square(total.max(wall.unwrap_or(0)).max(1));
    let (mut dots, mut abandoned, mut rank) = (Vec::new(), 0, 0);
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
        text = match abandoned == total {
            true => format!("{text}, all abandoned"),
            false => format!("{text}, {} abandoned", format_with_separators(abandoned)),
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

/// Returns a server's card with these parts in it. The title gets the server's number if there are several of its kind.
pub fn server<M: Mechanism>(
    world: &World<PathNode<M>>,
    id: NodeId,
    title: &str,
    inside: Vec<Part>,
) -> Part {
    let title = match world.roster().all(id.letter()).len() {
        1 => title.to_string(),
        _ => format!("{title} {}", id.number()),
    };
    as_node_part(world, id, Unit::card(title).children(inside))
}

/// Converts a unit to the part that represents a node, and marks that part if the node is unhealthy.
pub fn as_node_part<M: Mechanism>(world: &World<PathNode<M>>, id: NodeId, unit: Unit) -> Part {
    let (state, tone) = state(world, id);
    let note = match world.node(id).map(|part| &part.health) {
        Some(health) if state == "slow" => format!("Slow: {} more per call", health.slow),
        _ if state == "failing" => "Returns errors".into(),
        _ => capitalized(&describe_state(&state)),
    };
    let sign = (world.condition(id) != Some(Condition::Paused)).then_some(Sign::Fault);
    if tone == Tone::Plain { unit } else { unit.tone(Tone::Bad).note(note, Tone::Bad).sign(sign) }
        .into_node_part(id)
}

/// Returns a server's state in a word or two, with its tone.
pub fn state<M: Mechanism>(world: &World<PathNode<M>>, id: NodeId) -> (String, Tone) {
    match (world.condition(id), world.node(id)) {
        (Some(Condition::Up), Some(node)) if node.health.slow >= HANGS => {
            ("hangs".into(), Tone::Bad)
        }
        (Some(Condition::Up), Some(node)) => match node.health.word() {
            HEALTHY => ("works".into(), Tone::Plain),
            word => (word.into(), Tone::Bad),
        },
        (Some(Condition::Paused), _) => ("paused".into(), Tone::Bad),
        (_, _) => ("crashed".into(), Tone::Gone),
    }
}

/// Converts a result of [`state`] to a verb phrase that can follow "which", such as "has crashed".
pub fn describe_state(state: &str) -> String {
    match state {
        "hangs" | "works" => state.into(),
        "crashed" => "has crashed".into(),
        "failing" => "fails".into(),
        state => format!("is {state}"),
    }
}

/// A server that is slowed down by at least this much is described as hanging.
pub const HANGS: Span = Span::from_secs(5);

/// Returns two stage parts: the users' figure, and the lane from the users to the node `to`. Answers and rejections
/// return on the same lane.
pub fn users<M: Mechanism>(world: &World<PathNode<M>>, last: Counts, to: NodeId) -> [Part; 2] {
    [users_figure(world, last), users_lane(world, last, &[NodeId::client(1), to])]
}

/// Returns the lane from the users to the first server, on which answers and rejections also return. `path` lists the
/// nodes that a request passes, beginning with the client. Panics if it has no server.
pub fn users_lane<M: Mechanism>(world: &World<PathNode<M>>, last: Counts, path: &[NodeId]) -> Part {
    let (client, first) = (path[0], path[1]);
    let is_sending = world.condition(client) == Some(Condition::Up);
    let text = match () {
        () if !is_sending => "No calls",
        () if loses_calls(world, client, first) => "Calls are lost",
        () if is_paused(world, first) => "Calls pile up",
        () => "Calls arrive",
    };
    let a_second = if is_sending { last.offered } else { 0 };
    let calls = Stream { look: Look::Waits, a_second, back: false, text: text.into() };
    let (look, count, word, returns) = match last.bad {
        0 => (Look::Served, last.good, "served", carries_answers(world, path)),
        _ if last.refused * 2 > last.bad => {
            (Look::Rejected, last.refused, "rejected", world.reaches(first, client))
        }
        _ => (Look::Failed, last.bad, "failed", carries_calls(world, &[client, first, client])),
    };
    // Requests also fail without an answer, when their users give up.
    let text = match returns || is_sending && last.bad > 0 {
        true => format!("{} {word}", format_with_separators(count)),
        false => "No answers".into(),
    };
    let answers = Stream { look, a_second: if returns { count } else { 0 }, back: true, text };
    lane_between(world, client, first, vec![calls, answers])
}

/// Returns the [`users_lane`] with the kind of answers that return now. The counts in `last` also cover earlier errors,
/// and timeouts of calls that were lost.
pub fn current_users_lane<M: Mechanism>(
    world: &World<PathNode<M>>,
    flow: &Flow,
    last: Counts,
    path: &[NodeId],
) -> Part {
    let mut part = users_lane(world, last, path);
    if let PartKind::Lane(lane) = &mut part.what
        && let Some(answers) = lane.streams.last_mut().filter(|it| last.bad > 0 && it.a_second > 0)
    {
        let error = flow.last_error.map(|(at, is_rejection)| (world.now().since(at), is_rejection));
        let have_errors_stopped = error.is_none_or(|(age, _)| age > ERROR_STREAM_DURATION);
        let bad = format_with_separators(last.bad);
        if have_errors_stopped && last.good > 0 && carries_answers(world, path) {
            (answers.look, answers.a_second) = (Look::Served, last.good);
            answers.text = format!("{} of {} served", last.good, last.good + last.bad);
        } else if error.is_none_or(|(age, _)| age > WINDOW) {
            answers.text = format!("{bad} timed out");
        } else if matches!(error, Some((_, true))) && answers.look == Look::Failed {
            (answers.look, answers.text) = (Look::Rejected, format!("{bad} not served"));
        }
    }
    part
}

/// Returns whether calls from `from` to `to` are lost, because the link is cut or `to` has crashed.
pub fn loses_calls<M: Mechanism>(world: &World<PathNode<M>>, from: NodeId, to: NodeId) -> bool {
    world.is_cut(from, to) || world.condition(to) == Some(Condition::Down)
}

/// Returns the lane between the last two nodes of `path`, which begins with the client. The lane shows `per_second`
/// calls, or none if calls cannot get that far. Panics if `path` has no server.
pub fn onward_lane<M: Mechanism>(
    world: &World<PathNode<M>>,
    path: &[NodeId],
    per_second: u64,
    text: &str,
) -> Part {
    let a_second = if carries_calls(world, path) { per_second } else { 0 };
    let calls = Stream { look: Look::Waits, a_second, back: false, text: text.into() };
    lane_between(world, path[path.len() - 2], path[path.len() - 1], vec![calls])
}

/// Returns the users' calls per second. For a steady load this is the configured rate, so that the picture agrees with
/// the setting. For any other load it is the number of offered calls in `last`, which covers at most the last 1.1 s.
pub fn offered_rate<M: Mechanism>(world: &World<PathNode<M>>, last: Counts) -> u64 {
    let plan = world.config().plan();
    let is_steady = matches!(plan.arrivals, Arrivals::Constant | Arrivals::Poisson)
        && world.condition(NodeId::client(1)) == Some(Condition::Up);
    if is_steady { plan.rate } else { last.offered }
}

/// Returns the figure for the users of client c1, labelled with their request rate.
pub fn users_figure<M: Mechanism>(world: &World<PathNode<M>>, last: Counts) -> Part {
    let rate = format!("{}/s", counted(offered_rate(world, last), "call", "calls"));
    crowd(world, rate, Tone::Quiet)
}

/// Returns the users' figure. While requests are waiting for an answer, it shows their number instead of the rate.
pub fn users_or_waiting<M: Mechanism>(
    world: &World<PathNode<M>>,
    last: Counts,
    requests: &RequestLog,
) -> Part {
    match requests.waiting(world.now()) {
        0 => users_figure(world, last),
        // While other requests end, only those that are older than the window count as waiting.
        waiting if requests.service().total > 0 => {
            let count = counted(waiting.into(), "waits", "wait");
            crowd(world, format!("{count} > {WINDOW}"), Tone::Doubt)
        }
        waiting => {
            crowd(world, format!("{} waiting", format_with_separators(waiting.into())), Tone::Doubt)
        }
    }
}

/// Returns the users' figure with a note. If their client has stopped, the figure says so instead.
fn crowd<M: Mechanism>(world: &World<PathNode<M>>, note: String, tone: Tone) -> Part {
    let client = NodeId::client(1);
    let (note, tone) = match world.condition(client) {
        Some(Condition::Down) => ("Client crashed".into(), Tone::Bad),
        Some(Condition::Paused) => ("Client paused".into(), Tone::Bad),
        Some(Condition::Up) | None => (note, tone),
    };
    Figure::new(Shape::Crowd).title("Users", Tone::Plain).note(note, tone).into_node_part(client)
}

/// Returns `last` with the outcomes that the request log reports, so that a picture agrees with the served count. The
/// failed requests count as rejected only if all of them were.
pub fn with_logged_outcomes(last: Counts, requests: &RequestLog) -> Counts {
    let service = requests.service();
    let (good, bad) = (u64::from(service.total - service.failing), u64::from(service.failing));
    let refused = if last.refused > 0 && last.refused == last.bad { bad } else { 0 };
    Counts { good, bad, refused, ..last }
}

/// Returns a row of up to `most` dots that shows the ratio of served (`good`) to failed (`bad`) requests, with the
/// exact numbers above it.
pub fn outcome_dots(key: Key, (good, bad): (u64, u64), most: u64) -> Part {
    let (all, shown) = (good + bad, (good + bad).min(most));
    let looks = (0..shown)
        .map(|rank| if (rank + 1) * all <= good * shown { Look::Served } else { Look::Failed });
    let text = if all == 0 {
        "No answers yet".into()
    } else {
        format!("{} of {} served", format_with_separators(good), format_with_separators(all))
    };
    let mut part = Places::outcomes(key, looks, text);
    if let PartKind::Places(places) = &mut part.what {
        (places.places, places.tone) = (Some(most), if bad > 0 { Tone::Bad } else { Tone::Good });
    }
    part
}

/// Returns a plot of two counts over the whole run. The function `of` extracts the two counts as `[part, total]`, such
/// as served and offered requests. Each point is averaged over the preceding `window`.
pub fn history_plot(
    flow: &Flow,
    now: Time,
    window: Span,
    names: [&'static str; 2],
    of: fn(&Counts) -> [u64; 2],
) -> Plot {
    let (width, counts) = flow.over_time();
    let (points, reach) =
        ((now.0 / width.us()) as usize, window.us().div_ceil(width.us()).max(1) as usize);
    let bar = |point: usize| {
        let first = (point + 1).saturating_sub(reach);
        let sum = (first..=point)
            .filter_map(|index| counts.get(index))
            .map(of)
            .fold([0, 0], |sum, next| [sum[0] + next[0], sum[1] + next[1]]);
        let [low, all] = sum.map(|count| count * 100 / (point + 1 - first) as u64);
        [low, all.saturating_sub(low)]
    };
    let ends = ("start".into(), "now".into());
    Plot {
        bars: (0..points).map(bar).collect(),
        tones: [Tone::Good, Tone::Bad],
        names,
        mark: None,
        ends,
        dotted: false,
    }
}

/// Returns a lane between two nodes. The lane is drawn as cut if the link is cut in either direction.
pub fn lane_between<M: Mechanism>(
    world: &World<PathNode<M>>,
    from: NodeId,
    to: NodeId,
    streams: Vec<Stream>,
) -> Part {
    let cut = world.is_cut(from, to) || world.is_cut(to, from);
    let lane = Lane { between: Some((from, to)), streams, cut };
    Part::new(Key("way", Key::node(from).1 << 16 | Key::node(to).1), PartKind::Lane(lane))
}

/// Returns the outcomes of the last second.
pub fn recent_outcomes(last: Counts, _now: Time) -> Part {
    outcome_dots(Key("users", 0), (last.good, last.bad), 10)
}

/// Suggests restarting or resuming an unhealthy server. Returns `None` for a healthy one.
pub fn repair_action<M: Mechanism>(
    world: &World<PathNode<M>>,
    id: NodeId,
    name: &str,
) -> Option<SuggestedAction> {
    match world.condition(id)? {
        Condition::Down => {
            Some(SuggestedAction::new(format!("Restart {name}"), vec![Input::Restart(id)]))
        }
        Condition::Paused => {
            Some(SuggestedAction::new(format!("Resume {name}"), vec![Input::Resume(id)]))
        }
        Condition::Up if !world.node(id)?.health.is_healthy() => {
            let inputs = vec![Input::Crash(id), Input::Restart(id)];
            Some(SuggestedAction::new(format!("Restart {name}"), inputs))
        }
        Condition::Up => None,
    }
}

/// Suggests a repair for each stopped or unhealthy node, and one for all cut links.
pub fn repair_actions<M: Mechanism>(world: &World<PathNode<M>>, lab: &Lab) -> Vec<SuggestedAction> {
    let ids = world.roster().ids();
    let has_cut = ids.iter().any(|from| ids.iter().any(|to| world.is_cut(*from, *to)));
    let heal = has_cut.then(|| SuggestedAction::new("Heal the network", vec![Input::HealAll]));
    let repairs = ids.iter().filter_map(|id| repair_action(world, *id, &lab.node_in_sentence(*id)));
    repairs.chain(heal).collect()
}

/// Returns an action that makes a server hang.
pub fn hang(id: NodeId, name: &str) -> SuggestedAction {
    SuggestedAction::new(format!("Make {name} hang"), vec![Input::Fault(id, "slow 30s".into())])
}

/// Returns an action that sets a parameter.
pub fn set(label: impl Into<String>, param: &str, value: u64) -> SuggestedAction {
    SuggestedAction::new(label, vec![Input::Set(param.into(), value)])
}

/// Returns a placeholder card for a circuit breaker that is absent.
pub fn no_lever(text: &str) -> PartKind {
    PartKind::Card(Card {
        sign: None::<Sign>,
        head: text.into(),
        lines: Vec::new(),
        tone: Tone::Pending,
    })
}

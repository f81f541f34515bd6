//! The stage: users, the gateway with its threads, the breaker as a lever, and the services behind it.

use faultline_kit::breaker::{Breaker, Settings, State, WindowKind};
use faultline_kit::path::flow::Flow;
use faultline_kit::path::{PathNode, stage};
use faultline_sim::panel::BreakerState;
use faultline_sim::stage::{
    Dot, Key, Look, Part, PartKind, Phases, Places, Size, Stage, SuggestedAction, Tank, Tone, Unit,
    VisibilityCondition,
};
use faultline_sim::{Condition, Input, NodeId, RequestLog, Span, Time, World};

use super::LAB;
use super::guard::{BreakerGuard, BreakerImpl, GATEWAY, SERVICE};
use super::printed::StateKind;

/// Builds the stage.
pub fn stage(world: &World<PathNode<BreakerGuard>>, flow: &Flow, requests: &RequestLog) -> Stage {
    let last = flow.last_second(world.now());
    let gateway = world.node(GATEWAY);
    let settings = &world.config().breaker_settings();
    let path = [&[NodeId::client(1), GATEWAY], world.roster().all('s')].concat();
    let way =
        stage::current_users_lane(world, flow, stage::with_logged_outcomes(last, requests), &path);
    let people = stage::users_or_waiting(world, last, requests);
    let threads = stage::threads(world, GATEWAY, 0, stage::no_letter);
    let mut row = vec![people, way, card(world, GATEWAY, vec![threads])];
    row.push(breaker_lever(world).unwrap_or_else(|| {
        let text = if world.config().on { "Breaker is down, too" } else { "No breaker" };
        stage::onward_lane(world, &path[..3], last.reached, text)
    }));
    let last_service = path[path.len() - 1];
    for index in 2..path.len() - 1 {
        row.push(card(world, path[index], Vec::new()));
        row.push(stage::onward_lane(world, &path[..index + 2], last.reached, ""));
    }
    let threads = stage::threads(world, last_service, 0, stage::no_letter);
    let queue = stage::waiting(world, last_service, 0, stage::no_letter);
    let inside = vec![
        Part::stacked(vec![threads, queue]).only(VisibilityCondition::Wide),
        portrait_queue(world, last_service),
    ];
    row.push(card(world, last_service, inside));
    let below = match gateway {
        Some(gateway) => {
            let clock = world.clock(GATEWAY).unwrap_or(gateway.clock);
            let evidence = failure_count_display(gateway, settings, clock)
                .map(|calls| breaker_window_section(gateway, calls));
            evidence.into_iter().chain(state_diagram(gateway, settings, world)).collect()
        }
        None if world.config().on => {
            vec![outlook(None, "When the gateway restarts, the breaker starts closed".into())]
        }
        None => Vec::new(),
    };
    let parts = vec![Part::along(row), Part::along(below).only(VisibilityCondition::Wide)];
    Stage { parts, acts: suggested_actions(world, last_service), ..Stage::default() }
}

fn card(world: &World<PathNode<BreakerGuard>>, node: NodeId, inside: Vec<Part>) -> Part {
    stage::as_node_part(world, node, Unit::card(LAB.node_name(node)).children(inside))
}

/// Returns a service's queue alone, for the portrait layout, which has no space for its threads.
fn portrait_queue(world: &World<PathNode<BreakerGuard>>, service: NodeId) -> Part {
    stage::waiting(world, service, 0, stage::no_letter).only(VisibilityCondition::Upright)
}

/// Returns the breaker as a lever, or `None` if the gateway has no breaker or has crashed.
fn breaker_lever(world: &World<PathNode<BreakerGuard>>) -> Option<Part> {
    let (position, effect) = match world.node(GATEWAY)?.mech.state_kind()? {
        StateKind::Closed => (BreakerState::Closed, "It lets calls through"),
        StateKind::HalfOpen => (BreakerState::HalfOpen, "It lets trial calls through"),
        StateKind::Open => (BreakerState::Open, "No call gets through"),
    };
    let note = match () {
        () if world.condition(GATEWAY) == Some(Condition::Paused) => "The gateway is paused",
        () if world.is_cut(GATEWAY, SERVICE) || world.is_cut(SERVICE, GATEWAY) => {
            "The link behind it is cut"
        }
        () => effect,
    };
    let text = format!("Breaker is {}: {note}", position.word());
    Some(Part::new(Key("breaker", 0), PartKind::Lever(position, text)))
}

/// Returns the calls in the breaker's window, under a heading.
fn breaker_window_section(gateway: &PathNode<BreakerGuard>, calls: Part) -> Part {
    let is_closed = gateway.mech.state_kind() == Some(StateKind::Closed);
    let heading = if is_closed { "What it watches" } else { "Why it first opened" };
    let heading = Part::text(Key("evidence", 1), heading, Size::Normal, Tone::Plain);
    Part::column(Key("evidence", 0), vec![heading, calls])
}

/// Returns the diagram of the breaker's three states, with a description of the next transition.
fn state_diagram(
    gateway: &PathNode<BreakerGuard>,
    settings: &Settings,
    world: &World<PathNode<BreakerGuard>>,
) -> Option<Part> {
    let clock = world.clock(GATEWAY).unwrap_or(gateway.clock);
    let left = match &gateway.mech.breaker {
        BreakerImpl::Corrected(Breaker { state: State::Open { since, wait }, .. }) => {
            // Round up to tenths of a second, so that the countdown is readable.
            Some(Span((*since + *wait).since(clock).us().div_ceil(100_000) * 100_000))
        }
        BreakerImpl::Corrected(_) | BreakerImpl::AsPrinted { .. } | BreakerImpl::None => None,
    };
    let open = match left {
        Some(Span::ZERO) => "Open until the next call".into(),
        Some(left) => format!("Open for {left} more"),
        None => "Open".into(),
    };
    let trials = match gateway.mech.breaker {
        BreakerImpl::Corrected(_) => {
            stage::counted(settings.permits.into(), "trial call", "trial calls")
        }
        BreakerImpl::AsPrinted { .. } | BreakerImpl::None => "all calls".into(),
    };
    let (current, next) = match gateway.mech.state_kind()? {
        StateKind::Closed => (0, "It opens when too many calls fail".to_string()),
        StateKind::Open => (1, format!("Then it tests the service with {trials}")),
        StateKind::HalfOpen => (2, format!("It tests the service with {trials}")),
    };
    let names = vec!["Closed".into(), open, "Half-open".into()];
    let phases = Phases { names, current, is_normal: current == 0 };
    let is_paused = world.condition(GATEWAY) == Some(Condition::Paused);
    let next = if is_paused { "Nothing, until the gateway resumes".into() } else { next };
    Some(outlook(Some(phases), next))
}

/// Returns the section that describes the breaker's next transition.
fn outlook(phases: Option<Phases>, next: String) -> Part {
    let mut parts =
        vec![Part::text(Key("outlook", 1), "What happens next", Size::Normal, Tone::Plain)];
    parts.extend(phases.map(|phases| Part::new(Key("outlook", 2), PartKind::Phases(phases))));
    parts.push(Part::text(Key("outlook", 3), next, Size::Small, Tone::Quiet));
    Part::column(Key("outlook", 0), parts)
}

/// Returns the failures that the breaker has counted, with the threshold at which it opens. If slow calls have opened
/// the breaker, returns those instead.
fn failure_count_display(
    gateway: &PathNode<BreakerGuard>,
    settings: &Settings,
    clock: Time,
) -> Option<Part> {
    const INDIVIDUAL_CALLS_MAX: u32 = 30;
    let FailureCount { failed, calls, limit, text, verb, threshold } =
        count_failures(gateway, settings, clock)?;
    let key = Key("judged", 0);
    let in_a_row = matches!(gateway.mech.breaker, BreakerImpl::AsPrinted { .. })
        || settings.window == WindowKind::InARow;
    let by_time = !in_a_row && settings.window == WindowKind::Time;
    let opens = match settings.min_calls() {
        least if !in_a_row && calls < least => {
            format!("opens at {limit}, once there are {least} calls")
        }
        // Old successes can leave a time window, but the breaker evaluates it only when a call ends.
        _ if by_time && failed >= limit && gateway.mech.state_kind() == Some(StateKind::Closed) => {
            "checked when the next call ends".into()
        }
        _ if by_time => format!("opens at {threshold} %"),
        _ => format!("opens at {limit}"),
    };
    if calls > INDIVIDUAL_CALLS_MAX || by_time {
        let tone = if failed >= limit && (in_a_row || calls >= settings.min_calls()) {
            Tone::Bad
        } else if failed > 0 {
            Tone::Doubt
        } else {
            Tone::Plain
        };
        let scale = if by_time { calls.max(settings.min_calls()) } else { calls };
        let (value, max) = (failed.into(), scale.into());
        let text = format!("{text}: {failed} of {calls} {verb}");
        let limit = Some((limit.into(), opens));
        return Some(Part::new(
            key,
            PartKind::Tank(Tank { value, max, limit, text, tone, upright: false }),
        ));
    }
    // Draw the failures first, so that the row of failures grows toward the threshold line.
    let looks = (0..if in_a_row { failed } else { calls })
        .map(|index| if index < failed { Look::Failed } else { Look::Served });
    let dots = looks.zip(0..).map(|(look, index)| Dot {
        key: Key("judged call", index.into()),
        look,
        letter: None,
        place: index,
        touch: None,
    });
    let mut places = Places::bare(dots.collect(), text);
    places.limit = Some((limit.into(), format!("{failed} {verb}; {opens}")));
    places.places = Some(calls.max(limit).into());
    Some(Part::new(key, PartKind::Places(places)))
}

fn suggested_actions(
    world: &World<PathNode<BreakerGuard>>,
    service: NodeId,
) -> Vec<SuggestedAction> {
    let mut acts = stage::repair_actions(world, &LAB);
    let is_healthy = acts.is_empty();
    if is_healthy {
        acts.push(stage::hang(service, &LAB.node_in_sentence(service)));
        acts.push(SuggestedAction::new(
            "Make 4 of 5 calls fail",
            vec![Input::Fault(service, "failing 80%".into())],
        ));
    }
    acts
}

/// The count on which the breaker decides.
struct FailureCount {
    /// Number of failed calls, or of slow calls if those opened the breaker.
    failed: u32,
    calls: u32,
    /// The value of `failed` at which the breaker opens.
    limit: u32,
    text: String,
    verb: &'static str,
    /// The rate at which the breaker opens, in percent.
    threshold: u32,
}

fn count_failures(
    gateway: &PathNode<BreakerGuard>,
    settings: &Settings,
    clock: Time,
) -> Option<FailureCount> {
    let (mut verb, mut threshold) = ("failed", settings.failure_percent);
    let (failed, calls, limit, text) = match &gateway.mech.breaker {
        BreakerImpl::None => return None,
        BreakerImpl::AsPrinted { breaker, .. } => {
            let count = breaker.failure_count;
            (
                count,
                count.max(settings.size),
                settings.size,
                "Failures that the breaker has counted".to_string(),
            )
        }
        BreakerImpl::Corrected(breaker) => {
            let is_closed = breaker.state == State::Closed;
            let rates = match is_closed {
                true => breaker.window.clone().rates(clock, settings),
                false => breaker.window.last_rates(),
            };
            let was_slow = !is_closed
                && !rates.failed_at_least(settings.failure_percent)
                && rates.slow_at_least(settings.slow_percent);
            let (name, count) = if was_slow {
                (verb, threshold) = ("were slow", settings.slow_percent);
                ("Slow-call rate", rates.slow)
            } else {
                ("Failure rate", rates.failed)
            };
            let limit = |calls: u32| (calls * threshold).div_ceil(100).max(1);
            match settings.window {
                WindowKind::InARow => {
                    let count = breaker.window.consecutive_failures();
                    (
                        count,
                        count.max(settings.size),
                        settings.size,
                        "Failures in a row".to_string(),
                    )
                }
                WindowKind::Count => {
                    let all = rates.calls.max(settings.size);
                    let of = format!("{name} of the last {} calls", settings.size);
                    (count, rates.calls, limit(all), of)
                }
                WindowKind::Time => {
                    let of = match is_closed {
                        // The window drops a whole second at a time, so it rarely spans its nominal size.
                        true => format!("{name} of recent calls"),
                        false => format!("{name} when it opened"),
                    };
                    (count, rates.calls, limit(rates.calls.max(settings.min_calls())), of)
                }
            }
        }
    };
    Some(FailureCount { failed, calls, limit, text, verb, threshold })
}

//! Draws the lab's stage: a timeline of the latest outage with its backoffs and restarts, the supervised processes, and
//! the operator.

use faultline_kit::detection::stage::brief;
use faultline_sim::stage::{
    Figure, Key, Part, PartKind, Route, Scale, Sign, Stage, Stroke, SuggestedAction, Timeline,
    TimelineInterval, TimelineMarker, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, Span, Time, World};

use super::host::ProcessState;
use super::message::Incarnation;
use super::node::{Node, OPERATOR, SUPERVISOR};
use super::supervision::SupervisorActivity;

/// A process and the times at which its readiness changed. Each time is paired with the incarnation that became ready,
/// or with 0 if the process stopped being ready.
#[derive(Clone, Copy, Debug)]
pub struct ProcessHistory<'a> {
    pub node: NodeId,
    pub readiness_changes: &'a [(Time, Incarnation)],
    /// Times of the latest restart attempts that included the process.
    pub attempt_times: &'a [Time],
}

/// The supervisor's history and current activity.
#[derive(Clone, Copy, Debug)]
pub struct SupervisorHistory {
    /// Number of attempts in the current window.
    pub attempts_in_window: u64,
    pub activity: Option<SupervisorActivity>,
    /// Number of times that the operator was paged.
    pub operator_pages: u64,
    /// Zero if the supervisor has never given up.
    pub last_gave_up_at: Time,
}

pub fn build_stage(
    world: &World<Node>,
    processes: &[ProcessHistory<'_>],
    history: SupervisorHistory,
) -> Stage {
    let supervisor = supervisor_card(world, processes, history);
    let figures = processes
        .iter()
        .map(|it| process_figure(world, it, processes.len(), history))
        .flat_map(|figure| [Part::space().only(VisibilityCondition::Wide), figure]);
    let figures = match processes.len() {
        ..=3 => figures.skip(1).collect(),
        _ => figures.skip(1).step_by(2).collect(),
    };
    let mut parts = vec![
        Part::along(vec![
            supervisor,
            operator_figure(world, history).only(VisibilityCondition::Wide),
        ]),
        Part::space(),
    ];
    let figures = Part::side_by_side(figures);
    let wires = processes
        .iter()
        .map(|it| Wire::between(it.node, SUPERVISOR).route(Route::VerticalCurve).into_part());
    if processes.len() > 3 {
        // On a phone the processes may wrap onto a second row, and a line from the supervisor to that row would cross
        // the first row. So draw one line to a box around all processes instead.
        let group = Key("processes", 0);
        let band =
            Unit { title: "Processes".into(), ..Unit::band(Tone::Plain, vec![figures.clone()]) };
        let wire =
            Wire::new(group, SUPERVISOR, Stroke::Line, Tone::Quiet).route(Route::VerticalCurve);
        parts.extend(
            [band.into_part(group), wire.into_part()]
                .map(|part| part.only(VisibilityCondition::Upright)),
        );
        parts.extend(
            [figures].into_iter().chain(wires).map(|part| part.only(VisibilityCondition::Wide)),
        );
    } else {
        parts.extend([figures].into_iter().chain(wires));
    }
    parts.push(operator_figure(world, history).only(VisibilityCondition::Upright));
    let page = if is_page_open(history) {
        (Stroke::Arrow, Tone::Bad)
    } else {
        (Stroke::Dashed, Tone::Quiet)
    };
    parts.push(
        Wire::new(SUPERVISOR, OPERATOR, page.0, page.1)
            .link(SUPERVISOR, OPERATOR)
            .route(Route::AxisAligned)
            .into_part()
            .only(VisibilityCondition::Wide),
    );
    Stage { parts, acts: suggested_actions(world, processes, history), ..Stage::default() }
}

/// Returns the supervisor's card, with its use of the restart limit and the latest outage.
fn supervisor_card(
    world: &World<Node>,
    processes: &[ProcessHistory<'_>],
    history: SupervisorHistory,
) -> Part {
    let (max, window) = (world.config().restarts_max, world.config().window);
    let timeline = outage_timeline(world, processes, history);
    // The first marker is the outage itself. Restarts during other outages also count towards the limit.
    let shown = timeline.posts.len().saturating_sub(1) as u64;
    let (note, tone) = match history.attempts_in_window.min(max) {
        _ if world.condition(SUPERVISOR) == Some(Condition::Down) => {
            ("Has crashed".into(), Tone::Bad)
        }
        _ if world.condition(SUPERVISOR) == Some(Condition::Paused) => {
            ("Is paused".into(), Tone::Bad)
        }
        _ if has_given_up(history) && (1..max).contains(&shown) => {
            (format!("Gave up after {max} restarts ({shown} shown)"), Tone::Bad)
        }
        _ if has_given_up(history) => (format!("Gave up after {max} restarts in total"), Tone::Bad),
        _ if history.attempts_in_window > max => (
            format!("{} attempts in {window}; the limit is {max}", history.attempts_in_window),
            Tone::Bad,
        ),
        used => (
            format!("{used} of {max} restarts used in {window}"),
            if used > 0 { Tone::Doubt } else { Tone::Quiet },
        ),
    };
    let outage = Part::new(Key("outage", 0), PartKind::Timeline(timeline));
    Unit::card("Supervisor").note(note, tone).children(vec![outage]).into_node_part(SUPERVISOR)
}

/// Returns the figure of a process. `count` is the total number of processes. If the process leaks, a ring shows its
/// memory use.
fn process_figure(
    world: &World<Node>,
    it: &ProcessHistory<'_>,
    count: usize,
    history: SupervisorHistory,
) -> Part {
    let node = it.node;
    let host = match world.node(node) {
        Some(Node::Host(host)) => Some(host),
        _ => None,
    };
    let (running, figure) = (host.and_then(|host| host.process.as_ref()), Figure::process(node));
    let (figure, state, tone) = match running.map(|process| process.state) {
        _ if world.condition(node) == Some(Condition::Paused) => (figure, "is paused", Tone::Bad),
        Some(ProcessState::Ready) => (figure.sign(Sign::Right), "is ready", Tone::Good),
        Some(ProcessState::Starting) => (figure.tone(Tone::Pending), "starts", Tone::Doubt),
        Some(ProcessState::Hung) => (figure.sign(Sign::Fault), "hangs", Tone::Bad),
        None if it.readiness_changes.is_empty() && host.is_some_and(|host| !host.has_failed) => {
            (figure.tone(Tone::Pending), "waits", Tone::Quiet)
        }
        None if host.is_some_and(|host| !host.has_failed || has_given_up(history)) => {
            (figure.tone(Tone::Pending), "is stopped", Tone::Bad)
        }
        None => (figure.tone(Tone::Gone), "is down", Tone::Bad),
    };
    let figure = figure.title(format!("{node} {state}"), tone).scale(if count > 3 {
        Scale::Medium
    } else {
        Scale::Large
    });
    let figure = match (host, running) {
        (Some(host), _) if host.has_bad_config => figure.note("bad configuration", Tone::Bad),
        (Some(host), Some(process)) if host.leaks_memory => {
            let timer = Some(process.memory_percent.min(100) as u8);
            Figure {
                timer,
                ..figure
                    .sign(Sign::Alert)
                    .note(format!("leaks: memory {} %", process.memory_percent), Tone::Doubt)
            }
        }
        // A supervisor that gives up also stops its healthy processes.
        (Some(host), None) if !host.has_failed && has_given_up(history) && count <= 3 => {
            figure.note("supervisor gave up", Tone::Quiet)
        }
        _ => figure,
    };
    figure.into_node_part(node)
}

fn has_given_up(history: SupervisorHistory) -> bool {
    matches!(history.activity, Some(SupervisorActivity::GivenUp { .. }))
}

/// Returns whether the operator has been paged, and the supervisor still waits for a reset.
fn is_page_open(history: SupervisorHistory) -> bool {
    history.operator_pages > 0 && has_given_up(history)
}

/// A period in which a process is not ready.
#[derive(Clone, Copy)]
struct Outage<'a> {
    process: ProcessHistory<'a>,
    from: Time,
    ended: Option<Time>,
    /// Whether the process is paused, or has resumed without a restart.
    is_pause: bool,
}

impl<'a> Outage<'a> {
    fn latest(world: &World<Node>, process: &ProcessHistory<'a>) -> Option<Outage<'a>> {
        let changes = process.readiness_changes;
        let index = changes.iter().rposition(|(_, incarnation)| *incarnation == 0)?;
        let (before, after) = (changes[..index].last(), changes.get(index + 1));
        let is_pause = match after {
            Some(after) => before.is_some_and(|before| before.1 == after.1),
            None => {
                let is_intact = matches!(
                    world.node(process.node),
                    Some(Node::Host(host)) if host.ready_incarnation().is_some()
                );
                is_intact && world.condition(process.node) == Some(Condition::Paused)
            }
        };
        let ended = after.map(|(at, _)| *at);
        Some(Outage { process: *process, from: changes[index].0, ended, is_pause })
    }
}

/// Returns the timeline of the latest outage, or a single caption if there is none to show.
fn outage_timeline(
    world: &World<Node>,
    processes: &[ProcessHistory<'_>],
    history: SupervisorHistory,
) -> Timeline {
    // Prefer an ongoing outage. Among overlapping outages, choose the one that began first.
    let outages: Vec<Outage<'_>> =
        processes.iter().filter_map(|it| Outage::latest(world, it)).collect();
    let latest = outages.iter().map(|it| it.from).max().unwrap_or_default();
    let current = outages
        .iter()
        .filter(|it| it.ended.is_none_or(|end| end >= latest))
        .min_by_key(|it| (it.ended.is_some(), it.from));
    // An outage without any restart attempt does not explain why the supervisor gave up. If it is over, the process
    // may not have failed at all: a supervisor that restarts also replaces its processes.
    let is_relevant = |it: &&Outage<'_>| {
        (!has_given_up(history) && (it.ended.is_none() || it.is_pause))
            || it.process.attempt_times.iter().any(|at| *at >= it.from)
    };
    let Some(&outage) = current.filter(is_relevant) else {
        // The supervisor also tries to restart a running process that it cannot hear.
        let (text, tone) = match processes.iter().all(|it| it.attempt_times.is_empty()) {
            _ if has_given_up(history) => ("Gave up", Tone::Bad),
            _ if current.is_some() => ("All stopped processes run again", Tone::Quiet),
            true => ("No restart so far", Tone::Good),
            false => ("No running process has stopped", Tone::Quiet),
        };
        let stretch =
            TimelineInterval { from: Time::ZERO, until: Time(1), text: text.into(), tone };
        return Timeline {
            from: Time::ZERO,
            until: Time(1),
            stretches: vec![stretch],
            posts: Vec::new(),
        };
    };
    restart_timeline(world, outage, history)
}

/// Returns one outage, from the failure through each wait and restart.
fn restart_timeline(
    world: &World<Node>,
    outage: Outage<'_>,
    history: SupervisorHistory,
) -> Timeline {
    let (Outage { process, from, ended, is_pause }, now) = (outage, world.now());
    let attempts: Vec<Time> = process
        .attempt_times
        .iter()
        .copied()
        .filter(|at| *at >= from && ended.is_none_or(|end| *at <= end))
        .collect();
    // A process may also have been stopped by the supervisor, so the label does not say that it failed.
    let (sign, verb) = if is_pause { (Sign::Paused, "pauses") } else { (Sign::Fault, "stops") };
    let text = format!("{} {verb}", process.node);
    let mut posts = vec![TimelineMarker { at: from, sign: Some(sign), text }];
    let (mut stretches, mut since) = (Vec::new(), from);
    let is_starting = matches!(
        world.node(process.node),
        Some(Node::Host(host)) if host.process.is_some_and(|it| it.state == ProcessState::Starting)
    );
    let is_trying =
        is_starting || matches!(history.activity, Some(SupervisorActivity::Starting { .. }));
    let is_running = world.condition(SUPERVISOR) == Some(Condition::Up);
    for (index, &at) in attempts.iter().enumerate() {
        stretches.push(TimelineInterval {
            from: since,
            until: at,
            text: brief(at.since(since)),
            tone: Tone::Plain,
        });
        // After the supervisor has given up, only the operator brings a process back.
        let was_given_up = (at..ended.unwrap_or(now)).contains(&history.last_gave_up_at);
        let (sign, outcome) = match index + 1 == attempts.len() && !was_given_up {
            true if ended.is_some() && !is_pause => (Sign::Right, " worked"),
            true if ended.is_none() && is_trying => (Sign::Retry, ""),
            _ => (Sign::Wrong, " failed"),
        };
        posts.push(TimelineMarker {
            at,
            sign: Some(sign),
            text: format!("Restart {}{outcome}", index + 1),
        });
        since = at;
    }
    let mut stretch = |from, until, text: String, tone| {
        stretches.push(TimelineInterval { from, until, text, tone })
    };
    let tail = since + Span(since.since(from).us() / 2).max(Span::from_ms(100));
    let until = match (ended, history.activity) {
        (None, Some(SupervisorActivity::BackingOff { until, .. })) if is_running && until > now => {
            stretch(since, now, "Waiting".into(), Tone::Doubt);
            stretch(now, until, format!("{} left", brief(until.since(now))), Tone::Pending);
            posts.push(TimelineMarker {
                at: until,
                sign: Some(Sign::Unknown),
                text: format!("Restart {}", attempts.len() + 1),
            });
            until
        }
        _ => {
            let (text, tone) = match ended {
                Some(_) => ("Ready again", Tone::Good),
                None if has_given_up(history) => ("Gave up", Tone::Bad),
                None => ("Not ready", Tone::Quiet),
            };
            stretch(since, tail, text.into(), tone);
            tail
        }
    };
    Timeline { from, until, stretches, posts }
}

fn operator_figure(world: &World<Node>, history: SupervisorHistory) -> Part {
    let (note, tone) = match history.operator_pages {
        _ if world.condition(OPERATOR) == Some(Condition::Down) => {
            ("has crashed".into(), Tone::Bad)
        }
        _ if world.condition(OPERATOR) == Some(Condition::Paused) => {
            ("is paused".into(), Tone::Bad)
        }
        0 => ("not paged".to_string(), Tone::Quiet),
        _ if !is_page_open(history) => ("paged earlier".to_string(), Tone::Quiet),
        1 => ("paged".to_string(), Tone::Bad),
        calls => (format!("paged {calls} times"), Tone::Bad),
    };
    Figure::person()
        .title("Operator", Tone::Plain)
        .note(note, tone)
        .sign(is_page_open(history).then_some(Sign::Alert))
        .into_node_part(OPERATOR)
}

/// Returns the first process with a bad configuration, if any.
fn misconfigured_process(world: &World<Node>, processes: &[ProcessHistory<'_>]) -> Option<NodeId> {
    let bad = |node| matches!(world.node(node), Some(Node::Host(host)) if host.has_bad_config);
    processes.iter().map(|process| process.node).find(|node| bad(*node))
}

fn suggested_actions(
    world: &World<Node>,
    processes: &[ProcessHistory<'_>],
    history: SupervisorHistory,
) -> Vec<SuggestedAction> {
    let mut actions = Vec::new();
    let fault = |node, what: &str| Input::Fault(node, what.into());
    let node = processes.get(1).unwrap_or(&processes[0]).node;
    let down =
        processes.iter().map(|it| it.node).find(|it| world.condition(*it) == Some(Condition::Down));
    match (misconfigured_process(world, processes), has_given_up(history)) {
        (Some(node), true) => {
            let mend = vec![
                Input::Command(node, "mend".into()),
                Input::Command(SUPERVISOR, "reset".into()),
            ];
            actions.push(SuggestedAction::new(
                format!("Repair {node} and reset the supervisor"),
                mend,
            ));
        }
        (Some(node), false) => {
            actions.push(SuggestedAction::new(
                format!("Repair {node}"),
                vec![Input::Command(node, "mend".into())],
            ));
        }
        (None, true) => {
            actions.push(SuggestedAction::new(
                "Reset the supervisor",
                vec![Input::Command(SUPERVISOR, "reset".into())],
            ));
        }
        (None, false) if down.is_none() => {
            let inputs = vec![fault(node, "bad-config"), fault(node, "exit")];
            actions.push(SuggestedAction::new(
                format!("Break {node}'s configuration and crash it"),
                inputs,
            ));
            actions.push(SuggestedAction::new(
                format!("Crash {node} once"),
                vec![fault(node, "exit")],
            ));
        }
        (None, false) => {}
    }
    if let Some(down) = down {
        actions.push(SuggestedAction::new(
            format!("Restart machine {down}"),
            vec![Input::Restart(down)],
        ));
    }
    actions
}

//! Draws the lab's stage. Active-active shows each server's load and queue; active-passive shows the primary, the
//! standby and their shared storage.

use faultline_sim::stage::{
    ClickAction, Dot, Emblem, Figure, Key, Look, Part, PartKind, PlaceKind, Places, Route, Scale,
    Shape, Side, Sign, Stage, Stroke, SuggestedAction, Tank, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, RequestLog, World};

use super::LAB;
use super::config::RATE_RANGE;
use super::node::{BALANCER, Node, STORAGE, USERS, server_id};
use super::spec::{balancer, pair_members, primaries, storage, workers};
use super::storage::RefusedWrite;
use super::worker::Worker;

/// Builds the stage. `lost` is the number of requests that were stored and then overwritten.
pub fn build_stage(world: &World<Node>, requests: &RequestLog, lost: u64) -> Stage {
    match world.config().is_active_passive() {
        true => active_passive_stage(world, requests, lost),
        false => active_active_stage(world, requests),
    }
}

fn set_param_input(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

/// Returns the caption of a node that has crashed or is paused.
fn stopped_note(world: &World<Node>, node: NodeId) -> Option<&'static str> {
    match world.condition(node)? {
        Condition::Up => None,
        Condition::Paused => Some("Is paused"),
        Condition::Down => Some("Has crashed"),
    }
}

/// Returns the stage parts for the users and the balancer, and separately the line that connects them.
fn users_and_balancer(
    world: &World<Node>,
    requests: &RequestLog,
    note: String,
) -> ([Part; 3], Part) {
    let (service, stopped) = (requests.service(), stopped_note(world, USERS));
    let rate = if stopped.is_none() { world.config().rate } else { 0 };
    let users = Figure::new(Shape::Crowd).title("Users", Tone::Plain);
    let users = match (service.failing, requests.waiting(world.now())) {
        _ if stopped.is_some() => users.note("Send no requests", Tone::Bad),
        (0, 0) => users.note(format!("{rate} requests/s"), Tone::Quiet),
        (0, waiting) => users.note(format!("{waiting} waiting"), Tone::Doubt),
        (failing, _) => users.note(format!("{failing} of {} failed", service.total), Tone::Bad),
    };
    let (note, tone) =
        stopped_note(world, BALANCER).map_or((note, Tone::Quiet), |it| (it.into(), Tone::Bad));
    let balancer = Unit::card("Balancer").note(note, tone).into_node_part(BALANCER);
    (
        [users.into_node_part(USERS), balancer, Part::space()],
        Wire::track(USERS, BALANCER, rate).link(USERS, BALANCER).into_part(),
    )
}

/// Returns an action that restarts or resumes the first of `nodes` that is down or paused.
fn restart_or_resume_action(world: &World<Node>, nodes: &[NodeId]) -> Option<SuggestedAction> {
    nodes.iter().find_map(|&node| match world.condition(node)? {
        Condition::Down => Some(SuggestedAction::new(
            format!("Restart {}", LAB.node_in_sentence(node)),
            vec![Input::Restart(node)],
        )),
        Condition::Paused => Some(SuggestedAction::new(
            format!("Resume {}", LAB.node_in_sentence(node)),
            vec![Input::Resume(node)],
        )),
        Condition::Up => None,
    })
}

// ---- active-active ----

/// Returns the number of servers that get requests.
fn servers_in_use(world: &World<Node>) -> u64 {
    let used =
        |number: &u8| balancer(world).is_some_and(|it| it.is_in_rotation(server_id(*number)));
    (1..=world.config().server_count()).filter(used).count() as u64
}

fn active_active_stage(world: &World<Node>, requests: &RequestLog) -> Stage {
    let servers = || (1..=world.config().server_count()).map(server_id);
    let (entrance, lane) = users_and_balancer(
        world,
        requests,
        format!("Uses {} of {}", servers_in_use(world), world.config().server_count()),
    );
    let cards = Part::across(servers().map(|node| worker_card(world, node)).collect());
    let lanes = servers().map(|node| {
        Wire::track(BALANCER, node, server_load(world, node)).link(BALANCER, node).into_part()
    });
    let (mut row, mut wires) = (Vec::from(entrance), vec![lane]);
    if world.config().server_count() > 3 {
        // On a phone the server cards wrap, and a line to the second row would cross the first row. So draw one line
        // to a box around all servers instead.
        let pool = Key("servers", 0);
        let band = Unit { title: "Servers".into(), ..Unit::band(Tone::Plain, vec![cards.clone()]) };
        row.extend([
            cards.only(VisibilityCondition::Wide),
            band.into_part(pool).only(VisibilityCondition::Upright),
        ]);
        let total = servers().map(|node| server_load(world, node)).sum();
        wires.push(
            Wire::track(BALANCER, pool, total).into_part().only(VisibilityCondition::Upright),
        );
        wires.extend(lanes.map(|lane| lane.only(VisibilityCondition::Wide)));
    } else {
        row.push(cards);
        wires.extend(lanes);
    }
    Stage {
        parts: [Part::along(row)].into_iter().chain(wires).collect(),
        acts: active_active_actions(world),
        sayings: Vec::new(),
    }
}

/// Returns the requests per second that the balancer sends to a server.
fn server_load(world: &World<Node>, node: NodeId) -> u64 {
    let is_used =
        world.reaches(USERS, BALANCER) && balancer(world).is_some_and(|it| it.is_in_rotation(node));
    world.config().rate.checked_div(servers_in_use(world)).filter(|_| is_used).unwrap_or(0)
}

fn worker_card(world: &World<Node>, node: NodeId) -> Part {
    let (capacity, is_crowded) = (world.config().capacity, world.config().server_count() > 3);
    let unit = Unit::card(format!("Server {node}"));
    let Some((_, worker)) = workers(world).find(|(id, _)| *id == node) else {
        return unit.note("Has crashed", Tone::Bad).into_node_part(node);
    };
    let value = if world.is_cut(BALANCER, node) { 0 } else { server_load(world, node) };
    let (speed, waiting) = (worker.requests_per_second(capacity), worker.queued_requests);
    let meter = |value, max, limit, text, tone| {
        Part::unkeyed(PartKind::Tank(Tank {
            value,
            max,
            limit: Some(limit),
            text,
            tone,
            upright: false,
        }))
    };
    let tone = if value > speed { Tone::Bad } else { Tone::Special };
    let load =
        |text: String, limit: String| meter(value, capacity * 3 / 2, (speed, limit), text, tone);
    let backlog = meter(
        waiting,
        capacity,
        (capacity, String::new()),
        if worker.is_restarting { "Queue lost".into() } else { format!("{waiting} waiting") },
        Tone::Doubt,
    );
    let queue = queue_dots(node, worker, capacity);
    let can_answer = world.is_prompt(node) && !worker.is_restarting;
    let limit_text = format!("{} {speed}/s", if can_answer { "can answer" } else { "capacity" });
    let wide = match is_crowded {
        true => vec![load(format!("Gets {value} of {speed}/s"), String::new()), backlog.clone()],
        false => vec![
            load(format!("Gets {value} requests/s"), limit_text),
            Part::unkeyed(PartKind::Places(queue)),
        ],
    };
    let upright = Part::stacked(vec![load(format!("{value}/s"), String::new()), backlog])
        .only(VisibilityCondition::Upright);
    let unit = match () {
        () if world.condition(node) == Some(Condition::Paused) => unit.note("Is paused", Tone::Bad),
        () if worker.is_restarting => {
            unit.note("Out of memory", Tone::Bad).tone(Tone::Bad).sign(Sign::Wrong)
        }
        () if worker.is_half_speed => unit.note("Half speed", Tone::Bad).sign(Sign::Fault),
        () if world.is_cut(BALANCER, node) || world.is_cut(node, BALANCER) => {
            unit.note("Link is cut", Tone::Bad)
        }
        () if !world.is_prompt(node) => unit.note("Slowed down", Tone::Bad).sign(Sign::Fault),
        () => unit.sign(if value > speed || worker.is_falling_behind {
            Sign::Alert
        } else {
            Sign::Right
        }),
    };
    match is_crowded {
        true => unit
            .corner(Part::side_by_side(wide).only(VisibilityCondition::Wide))
            .children(vec![upright]),
        false => {
            unit.children(vec![Part::side_by_side(wide).only(VisibilityCondition::Wide), upright])
        }
    }
    .into_node_part(node)
}

/// Returns a server's queue, drawn as dots.
fn queue_dots(node: NodeId, worker: &Worker, capacity: u64) -> Places {
    const MAX_QUEUE_DOTS: u64 = 60;
    let waiting = worker.queued_requests;
    let each = capacity.div_ceil(MAX_QUEUE_DOTS);
    let dot = |index: u64| Dot {
        key: Key("waiting", u64::from(node.number()) << 16 | index),
        look: Look::Waits,
        letter: None,
        place: index as u32,
        touch: None,
    };
    let dots = Places::bare(
        (0..waiting / each).map(dot).collect(),
        match worker.is_restarting {
            true => "The queue overflowed and is lost".into(),
            false if each > 1 => format!("{waiting} waiting ({each} per dot), limit {capacity}"),
            false => format!("{waiting} waiting; it crashes above {capacity}"),
        },
    );
    let (places, limit) = (Some(capacity), Some((capacity, String::new())));
    Places { kind: PlaceKind::Queue, places, limit, each, across: 17, tone: Tone::Doubt, ..dots }
}

fn active_active_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let config = world.config();
    let load = |rate: u64| {
        let rate = rate.clamp(RATE_RANGE.0, RATE_RANGE.1);
        SuggestedAction::new(
            format!("Send {rate} requests a second"),
            vec![set_param_input("rate", rate)],
        )
    };
    // The highest load that the remaining servers can handle after one server fails.
    let safe = config.capacity * (u64::from(config.server_count()) - 1);
    let mut nodes = vec![BALANCER, USERS];
    nodes.extend((1..=config.server_count()).map(server_id));
    let mut actions = Vec::new();
    if let Some(revive) = restart_or_resume_action(world, &nodes) {
        // Suggest lowering the load first, because a server that restarts while the others are down receives the
        // entire load.
        if workers(world).any(|(_, worker)| worker.is_restarting || worker.is_falling_behind) {
            actions.push(load(config.capacity));
        }
        actions.push(revive);
        return actions;
    }
    if let Some((slow, _)) = workers(world).find(|(_, worker)| worker.is_half_speed) {
        actions.push(SuggestedAction::new(
            format!("Kill the slow server {slow}"),
            vec![Input::Crash(slow)],
        ));
        actions.push(SuggestedAction::new(
            format!("Repair server {slow}"),
            vec![Input::Command(slow, "mend".into())],
        ));
        return actions;
    }
    let last = server_id(config.server_count());
    actions.push(SuggestedAction::new(format!("Kill server {last}"), vec![Input::Crash(last)]));
    actions.push(load(if config.rate == safe { safe + config.capacity * 2 / 5 } else { safe }));
    actions.push(SuggestedAction::new(
        "Slow down s1",
        vec![Input::Fault(server_id(1), "half-speed".into())],
    ));
    actions
}

// ---- active-passive ----

/// The two servers of a pair.
pub const PAIR_SERVERS: [NodeId; 2] = [NodeId::new('s', 1), NodeId::new('s', 2)];

pub fn is_pair_link_cut(world: &World<Node>) -> bool {
    let [one, other] = PAIR_SERVERS;
    world.is_cut(one, other) || world.is_cut(other, one)
}

fn cut_pair_link_input() -> Input {
    Input::Partition(PAIR_SERVERS.map(|node| vec![node]).to_vec())
}

fn active_passive_stage(world: &World<Node>, requests: &RequestLog, lost: u64) -> Stage {
    let [one, other] = PAIR_SERVERS.map(|node| member_figure(world, node));
    let (entrance, lane) = users_and_balancer(world, requests, String::new());
    let servers = Part::across(vec![one, Part::space(), other]);
    let row = entrance.into_iter().chain([servers, Part::space(), storage_figure(world, lost)]);
    let mut parts = vec![Part::along(row.collect()), lane, heartbeat_wire(world)];
    for node in PAIR_SERVERS {
        let leader = primaries(world).find(|(id, _)| *id == node).map(|(_, member)| member);
        let rate = server_load(world, node);
        parts.push(Wire::track(BALANCER, node, rate).link(BALANCER, node).into_part());
        let is_stale = |epoch| storage(world).is_some_and(|storage| storage.disk.epoch > epoch);
        parts.push(
            match leader.filter(|_| world.reaches(node, STORAGE)).map(|member| member.epoch) {
                Some(epoch) => Wire::new(
                    node,
                    STORAGE,
                    Stroke::Arrow,
                    if is_stale(epoch) { Tone::Bad } else { Tone::Special },
                )
                .label(format!("Epoch {epoch}"))
                .link(node, STORAGE),
                None => Wire::between(node, STORAGE),
            }
            .into_part(),
        );
    }
    // The course's diagram has neither fencing nor a vote.
    if !world.config().is_printed() {
        let toggle = |number, on, text: &str, param| {
            let kind = PartKind::Toggle { on, text: text.into(), note: String::new() };
            Part::new(Key("toggle", number), kind)
                .touch(ClickAction::Do(set_param_input(param, u64::from(!on))))
        };
        parts.push(Part::side_by_side(vec![
            toggle(0, world.config().fencing, "Storage checks the epoch", "fencing"),
            toggle(1, world.config().vote, "Storage has a vote", "vote"),
        ]));
    }
    Stage { parts, acts: active_passive_actions(world), sayings: Vec::new() }
}

fn member_figure(world: &World<Node>, node: NodeId) -> Part {
    let disc = Figure::process(node).caption_side(if node == PAIR_SERVERS[0] {
        Side::Above
    } else {
        Side::Below
    });
    let is_paused = world.condition(node) == Some(Condition::Paused);
    match pair_members(world).find(|(id, _)| *id == node).map(|(_, member)| member) {
        None => disc.title(format!("{node} has crashed"), Tone::Bad),
        Some(member) if is_paused && member.is_primary => {
            disc.emblem(Emblem::Crown).title("Primary, paused", Tone::Bad)
        }
        Some(_) if is_paused => disc.title("Standby, paused", Tone::Bad),
        Some(member) if member.is_primary => {
            disc.tone(Tone::Special).emblem(Emblem::Crown).title("Primary", Tone::Special)
        }
        Some(_) => disc.title("Standby", Tone::Plain),
    }
    .into_node_part(node)
}

/// Returns the link on which the primary sends its heartbeats.
fn heartbeat_wire(world: &World<Node>) -> Part {
    let sender = primaries(world)
        .map(|(node, _)| node)
        .find(|node| world.condition(*node) == Some(Condition::Up));
    let [from, to] = if sender == Some(PAIR_SERVERS[1]) {
        [PAIR_SERVERS[1], PAIR_SERVERS[0]]
    } else {
        PAIR_SERVERS
    };
    let per_second =
        sender.map_or(0, |_| (1_000_000 / world.config().heartbeat.us().max(1)).max(1));
    Wire::between(from, to).route(Route::Straight).stream(Look::Waits, per_second).into_part()
}

fn storage_figure(world: &World<Node>, lost: u64) -> Part {
    let storage = storage(world);
    let name = storage.map_or(String::new(), |storage| format!("Epoch {}", storage.disk.epoch));
    let drum =
        Figure::new(Shape::Drum).scale(Scale::Large).name(name).title("Storage", Tone::Plain);
    if let Some(note) = stopped_note(world, STORAGE) {
        return drum.note(note, Tone::Bad).into_node_part(STORAGE);
    }
    match storage.and_then(|storage| storage.last_refusal) {
        _ if lost > 0 => {
            drum.note(format!("{lost} requests overwritten"), Tone::Bad).sign(Sign::Wrong)
        }
        Some(RefusedWrite { from, epoch, .. }) => {
            drum.note(format!("Refused {from}: epoch {epoch} is old"), Tone::Seen).sign(Sign::Seen)
        }
        None => drum,
    }
    .into_node_part(STORAGE)
}

fn active_passive_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    if let Some(revive) = restart_or_resume_action(
        world,
        &[PAIR_SERVERS[0], PAIR_SERVERS[1], STORAGE, BALANCER, USERS],
    ) {
        return vec![revive];
    }
    let unchecked = !world.config().is_printed() && !world.config().fencing;
    let mut actions = Vec::new();
    if unchecked {
        actions.push(SuggestedAction::new(
            "Check the epoch again",
            vec![set_param_input("fencing", 1)],
        ));
    }
    if is_pair_link_cut(world) {
        actions.push(SuggestedAction::new("Heal the link", vec![Input::HealAll]));
    } else {
        actions.insert(
            0,
            SuggestedAction::new("Cut the link between the servers", vec![cut_pair_link_input()]),
        );
        if world.config().is_fencing_enabled() {
            let inputs = vec![set_param_input("fencing", 0), cut_pair_link_input()];
            actions.push(SuggestedAction::new("Cut it without the epoch check", inputs));
        }
    }
    if let Some((leader, _)) = primaries(world).next() {
        actions.push(SuggestedAction::new(
            format!("Kill the primary {leader}"),
            vec![Input::Crash(leader)],
        ));
    }
    actions
}

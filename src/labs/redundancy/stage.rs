//! The stage: servers whose queues fill when one of them crashes, or a pair in which both may believe they are primary.

use faultline_sim::stage::{
    ClickAction, Dot, Emblem, Figure, Headline, Key, Look, Part, PartKind, PlaceKind, Places,
    Priority, Route, Scale, Shape, Side, Sign, Stage, Stroke, SuggestedAction, Tank, Tone, Unit,
    When, Wire,
};
use faultline_sim::{Condition, Input, NodeId, Span, World};

use super::config::RATE_RANGE;
use super::node::{BALANCER, Node, STORAGE, USERS, server};
use super::spec::{
    balancer, members, primaries, recent_counts, storage, tolerates_one_failure, workers,
};
use super::storage::Refusal;
use super::users::RequestCounts;

/// How long the headline explains a refused write.
const REFUSAL_SHOWN_FOR: Span = Span::from_secs(10);

/// Builds the stage. `lost` is the number of requests that were stored and then overwritten.
pub fn stage(world: &World<Node>, lost: u64) -> Stage {
    match world.config().is_active_passive() {
        true => active_passive(world, lost),
        false => active_active(world),
    }
}

fn set_param(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

/// Returns the users, the balancer and the lane between them.
fn users_and_balancer(world: &World<Node>, note: String) -> ([Part; 3], Part) {
    let (RequestCounts { total: all, failed }, rate) = (recent_counts(world), world.config().rate);
    let users = Figure::new(Shape::Crowd).title("Users", Tone::Plain);
    let users = match failed {
        0 => users.note(format!("{rate} requests/s"), Tone::Quiet),
        _ => users.note(format!("{failed} of {all} fail"), Tone::Bad),
    };
    let balancer = Unit::card("Balancer").note(note, Tone::Quiet).node(BALANCER);
    (
        [users.node(USERS), balancer, Part::space()],
        Wire::track(USERS, BALANCER, rate).link(USERS, BALANCER).part(),
    )
}

/// Returns an action that restarts or resumes the first of `nodes` that is down or paused.
fn revive_action(world: &World<Node>, nodes: &[NodeId]) -> Option<SuggestedAction> {
    nodes.iter().find_map(|&node| match world.condition(node)? {
        Condition::Down => {
            Some(SuggestedAction::new(format!("Restart {node}"), vec![Input::Restart(node)]))
        }
        Condition::Paused => {
            Some(SuggestedAction::new(format!("Resume {node}"), vec![Input::Resume(node)]))
        }
        Condition::Up => None,
    })
}

// ---- active-active ----

/// Returns the number of servers that get requests.
fn servers_in_use(world: &World<Node>) -> u64 {
    let used = |number: &u8| balancer(world).is_some_and(|it| it.is_in_rotation(server(*number)));
    (1..=world.config().server_count()).filter(used).count() as u64
}

fn active_active(world: &World<Node>) -> Stage {
    let servers = || (1..=world.config().server_count()).map(server);
    let (entrance, lane) = users_and_balancer(
        world,
        format!("Uses {} of {}", servers_in_use(world), world.config().server_count()),
    );
    let cards = Part::across(servers().map(|node| worker_card(world, node)).collect());
    let lanes = servers()
        .map(|node| Wire::track(BALANCER, node, load(world, node)).link(BALANCER, node).part());
    let (mut row, mut wires) = (Vec::from(entrance), vec![lane]);
    if world.config().server_count() > 3 {
        // On a phone the cards wrap, and a lane to the second row would cross the first.
        let pool = Key("servers", 0);
        let band = Unit { title: "Servers".into(), ..Unit::band(Tone::Plain, vec![cards.clone()]) };
        row.extend([cards.only(When::Wide), band.part(pool).only(When::Upright)]);
        let total = servers().map(|node| load(world, node)).sum();
        wires.push(Wire::track(BALANCER, pool, total).part().only(When::Upright));
        wires.extend(lanes.map(|lane| lane.only(When::Wide)));
    } else {
        row.push(cards);
        wires.extend(lanes);
    }
    Stage {
        parts: [Part::along(row)].into_iter().chain(wires).collect(),
        acts: active_active_actions(world),
        sayings: active_active_headline(world).into_iter().collect(),
    }
}

/// Returns the requests per second that the balancer sends to a server.
fn load(world: &World<Node>, node: NodeId) -> u64 {
    let is_used = balancer(world).is_some_and(|it| it.is_in_rotation(node));
    world.config().rate.checked_div(servers_in_use(world)).filter(|_| is_used).unwrap_or(0)
}

fn worker_card(world: &World<Node>, node: NodeId) -> Part {
    const DOTS_MAX: u64 = 60;
    let (capacity, is_crowded) = (world.config().capacity, world.config().server_count() > 3);
    let unit = Unit::card(format!("Server {node}"));
    let Some((_, worker)) = workers(world).find(|(id, _)| *id == node) else {
        return unit.note("Is down", Tone::Bad).node(node);
    };
    let (value, speed, waiting) =
        (load(world, node), worker.speed(capacity), worker.queued_requests);
    let meter = |value, max, limit, text, tone| {
        Part::of(PartKind::Tank(Tank {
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
        format!("{waiting} waiting"),
        Tone::Doubt,
    );
    let each = capacity.div_ceil(DOTS_MAX);
    let dot = |place: u64| Dot {
        key: Key("waiting", u64::from(node.number()) << 16 | place),
        look: Look::Waits,
        letter: None,
        place: place as u32,
        touch: None,
    };
    let dots = Places::bare(
        (0..waiting / each).map(dot).collect(),
        format!("{waiting} waiting; it crashes above {capacity}"),
    );
    let (places, limit) = (Some(capacity), Some((capacity, String::new())));
    let queue = Places {
        kind: PlaceKind::Queue,
        places,
        limit,
        each,
        across: 17,
        tone: Tone::Doubt,
        ..dots
    };
    let wide = match is_crowded {
        true => vec![load(format!("Gets {value} of {speed}/s"), String::new()), backlog.clone()],
        false => vec![
            load(format!("Gets {value} requests/s"), format!("can answer {speed}/s")),
            Part::of(PartKind::Places(queue)),
        ],
    };
    let upright =
        Part::stacked(vec![load(format!("{value}/s"), String::new()), backlog]).only(When::Upright);
    let unit = match () {
        () if worker.is_restarting => {
            unit.note("Out of memory", Tone::Bad).tone(Tone::Bad).sign(Sign::Wrong)
        }
        () if worker.half_speed => unit.note("Half speed", Tone::Bad).sign(Sign::Fault),
        () => unit.sign(if value > speed || worker.is_falling_behind {
            Sign::Alert
        } else {
            Sign::Right
        }),
    };
    match is_crowded {
        true => unit.corner(Part::beside(wide).only(When::Wide)).inside(vec![upright]),
        false => unit.inside(vec![Part::beside(wide).only(When::Wide), upright]),
    }
    .node(node)
}

fn active_active_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    let config = world.config();
    let load = |rate: u64| {
        let rate = rate.clamp(RATE_RANGE.0, RATE_RANGE.1);
        SuggestedAction::new(
            format!("Send {rate} requests a second"),
            vec![set_param("rate", rate)],
        )
    };
    // The highest load that survives the loss of one server.
    let safe = config.capacity * (u64::from(config.server_count()) - 1);
    let mut nodes = vec![BALANCER, USERS];
    nodes.extend((1..=config.server_count()).map(server));
    let mut actions = Vec::new();
    if let Some(revive) = revive_action(world, &nodes) {
        // Lower the load first, because a server that restarts alone gets all of it.
        if workers(world).any(|(_, worker)| worker.is_restarting || worker.is_falling_behind) {
            actions.push(load(config.capacity));
        }
        actions.push(revive);
        return actions;
    }
    if let Some((slow, _)) = workers(world).find(|(_, worker)| worker.half_speed) {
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
    let last = server(config.server_count());
    actions.push(SuggestedAction::new(format!("Kill server {last}"), vec![Input::Crash(last)]));
    actions.push(load(if config.rate == safe { safe + config.capacity * 2 / 5 } else { safe }));
    actions.push(SuggestedAction::new(
        "Slow down s1",
        vec![Input::Fault(server(1), "half-speed".into())],
    ));
    actions
}

fn active_active_headline(world: &World<Node>) -> Option<Headline> {
    let config = world.config();
    let point = |text: String, more: String| Some(Headline::new(Priority::Point, text, more));
    let size = u64::from(config.server_count());
    let dead = size - workers(world).count() as u64;
    let starting = workers(world).filter(|(_, worker)| worker.is_restarting).count() as u64;
    let all = config.capacity * (size - dead);
    let load = format!(
        "The load is {} requests/s, and the remaining servers can answer {all}",
        config.rate
    );
    let fails = recent_counts(world).failed > 0;
    let Some(slow) = workers(world).find(|(_, worker)| worker.half_speed) else {
        return match (dead, starting) {
            (0, 0) if fails || config.rate > all => None,
            (0, 0) if tolerates_one_failure(world) => None,
            (0, 0) => Some(Headline::new(
                Priority::Notable,
                "Everybody is served, and no server can be spared",
                format!(
                    "With one server fewer, the capacity would be {} requests/s",
                    all - config.capacity
                ),
            )),
            (0, _) => None,
            (dead, _) if dead == size => None,
            (_, starting) if starting == size - dead => {
                point("The overloaded servers have failed as well".into(), load)
            }
            _ if config.rate > all => point("The remaining servers are overloaded".into(), load),
            _ if !fails && starting == 0 => {
                point("The remaining servers carry the load, and users do not notice".into(), load)
            }
            _ => None,
        };
    };
    let more = "The balancer sends it as many requests as the others.";
    slow.1
        .is_falling_behind
        .then(|| Headline::new(Priority::Point, "A slow server is worse than a crashed one", more))
}

// ---- active-passive ----

/// The two servers of a pair.
const PAIR: [NodeId; 2] = [NodeId::new('s', 1), NodeId::new('s', 2)];

fn is_cut(world: &World<Node>) -> bool {
    let [one, other] = PAIR;
    world.is_cut(one, other) || world.is_cut(other, one)
}

fn cut_input() -> Input {
    Input::Partition(PAIR.map(|node| vec![node]).to_vec())
}

fn active_passive(world: &World<Node>, lost: u64) -> Stage {
    let [one, other] = PAIR.map(|node| member_figure(world, node));
    let (entrance, lane) = users_and_balancer(world, String::new());
    let servers = Part::across(vec![one, Part::space(), other]);
    let row = entrance.into_iter().chain([servers, Part::space(), storage_figure(world, lost)]);
    let mut parts = vec![Part::along(row.collect()), lane, heartbeat_wire(world)];
    for node in PAIR {
        let leader = primaries(world).find(|(id, _)| *id == node).map(|(_, member)| member);
        let rate = leader.map_or(0, |_| world.config().rate / primaries(world).count() as u64);
        parts.push(Wire::track(BALANCER, node, rate).link(BALANCER, node).part());
        let is_stale = |epoch| storage(world).is_some_and(|storage| storage.disk.epoch > epoch);
        parts.push(
            match leader.map(|member| member.epoch) {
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
            .part(),
        );
    }
    // The course's diagram has neither fencing nor a vote.
    if !world.config().is_printed() {
        let toggle = |number, on, text: &str, param| {
            let what = PartKind::Toggle { on, text: text.into(), note: String::new() };
            Part::new(Key("toggle", number), what)
                .touch(ClickAction::Do(set_param(param, u64::from(!on))))
        };
        parts.push(Part::beside(vec![
            toggle(0, world.config().fencing, "Storage checks the epoch", "fencing"),
            toggle(1, world.config().vote, "Storage has a vote", "vote"),
        ]));
    }
    Stage {
        parts,
        acts: active_passive_actions(world),
        sayings: active_passive_headline(world, lost).into_iter().collect(),
    }
}

fn member_figure(world: &World<Node>, node: NodeId) -> Part {
    let disc = Figure::process(node).side(if node == PAIR[0] { Side::Above } else { Side::Below });
    match members(world).find(|(id, _)| *id == node).map(|(_, member)| member) {
        None => disc.title(format!("{node} is down"), Tone::Bad),
        Some(member) if member.is_primary => {
            disc.tone(Tone::Special).emblem(Emblem::Crown).title("Primary", Tone::Special)
        }
        Some(_) => disc.title("Standby", Tone::Plain),
    }
    .node(node)
}

/// Returns the link on which the primary sends its heartbeats.
fn heartbeat_wire(world: &World<Node>) -> Part {
    let sender = primaries(world)
        .map(|(node, _)| node)
        .find(|node| world.condition(*node) == Some(Condition::Up));
    let [from, to] = if sender == Some(PAIR[1]) { [PAIR[1], PAIR[0]] } else { PAIR };
    let per_second =
        sender.map_or(0, |_| (1_000_000 / world.config().heartbeat.us().max(1)).max(1));
    Wire::between(from, to).route(Route::Straight).stream(Look::Waits, per_second).part()
}

fn storage_figure(world: &World<Node>, lost: u64) -> Part {
    let storage = storage(world);
    let name = storage.map_or(String::new(), |storage| format!("Epoch {}", storage.disk.epoch));
    let drum =
        Figure::new(Shape::Drum).scale(Scale::Large).name(name).title("Storage", Tone::Plain);
    match storage.and_then(|storage| storage.last_refusal) {
        _ if lost > 0 => {
            drum.note(format!("{lost} requests overwritten"), Tone::Bad).sign(Sign::Wrong)
        }
        Some(Refusal { from, epoch, .. }) => {
            drum.note(format!("Refused {from}: epoch {epoch} is old"), Tone::Seen).sign(Sign::Seen)
        }
        None => drum,
    }
    .node(STORAGE)
}

fn active_passive_actions(world: &World<Node>) -> Vec<SuggestedAction> {
    if let Some(revive) = revive_action(world, &[PAIR[0], PAIR[1], STORAGE, BALANCER, USERS]) {
        return vec![revive];
    }
    let unchecked = !world.config().is_printed() && !world.config().fencing;
    let mut actions = Vec::new();
    if unchecked {
        actions.push(SuggestedAction::new("Check the epoch again", vec![set_param("fencing", 1)]));
    }
    if is_cut(world) {
        actions.push(SuggestedAction::new("Heal the link", vec![Input::HealAll]));
    } else {
        actions
            .insert(0, SuggestedAction::new("Cut the link between the servers", vec![cut_input()]));
        if world.config().is_fenced() {
            let inputs = vec![set_param("fencing", 0), cut_input()];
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

fn active_passive_headline(world: &World<Node>, lost: u64) -> Option<Headline> {
    let point = |text: String, more: String| Some(Headline::new(Priority::Point, text, more));
    let is = |node: &NodeId, condition| world.condition(*node) == Some(condition);
    let dead = PAIR.into_iter().find(|node| is(node, Condition::Down));
    let paused = PAIR.into_iter().find(|node| is(node, Condition::Paused));
    let mut primaries = primaries(world).map(|(node, _)| node);
    let (leader, second) = (primaries.next(), primaries.next());
    let cut_off = is_cut(world);
    match (leader, second, dead, paused) {
        (Some(_), Some(_), None, None) if cut_off => point(
            "Split brain: no server has crashed, but two servers are primary".into(),
            match lost {
                0 => "Only the link between them is cut.".into(),
                _ => "Each overwrites what the other has stored.".into(),
            },
        ),
        (Some(_), Some(_), None, None) if world.config().is_printed() => point(
            "The link is healed, but two servers are still primary".into(),
            "The course's diagram does not say when a primary steps down.".into(),
        ),
        (Some(_), Some(_), _, Some(paused)) => point(
            format!("{paused} is paused, and the standby has taken over"),
            format!("When it resumes, {paused} will still believe that it is primary."),
        ),
        (None, None, Some(dead), None) if !is(&STORAGE, Condition::Down) => Some(Headline::new(
            Priority::Failing,
            format!("{dead} has crashed, and the standby still waits for a heartbeat"),
            format!("It takes over after {} without one.", world.config().failover_timeout()),
        )),
        (Some(leader), None, Some(dead), None) => {
            let text = format!("{dead} has crashed, and {leader} is the primary");
            (recent_counts(world).failed == 0)
                .then(|| Headline::new(Priority::Point, text, "Now there is no standby."))
        }
        (Some(leader), None, None, None) => {
            let now = world.clock(STORAGE)?;
            match storage(world)?.last_refusal {
                Some(it) if cut_off || now.since(it.at) < REFUSAL_SHOWN_FOR => point(
                    format!(
                        "{leader} has taken over, and the storage rejects the writes of {}",
                        it.from
                    ),
                    format!("Epoch {}, which {} still used, is outdated.", it.epoch, it.from),
                ),
                _ if cut_off && world.config().vote => point(
                    "The link is cut, and the standby does not take over".into(),
                    format!(
                        "The storage votes against a failover, because {leader} still writes to it."
                    ),
                ),
                _ => None,
            }
        }
        _ => None,
    }
}

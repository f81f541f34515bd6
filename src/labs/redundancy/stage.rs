//! The stage: three tanks that fill when one of them is gone, or two servers that both believe that they are primary.

use faultline_sim::stage::{
    Act, Card, Key, Lane, Look, Machine, Part as Shown, Saying, Sign, Size, Stage, Stream, Tank,
    Tone, Touch, Weight, What,
};
use faultline_sim::{Condition, Input, NodeId, Span, World};

use super::config::RATES;
use super::node::{BALANCER, Part, STORAGE, USERS, server};
use super::spec::{balancer, leaders, members, one_may_fail, outcome, storage, workers};
use super::storage::Refusal;
use super::users::Outcome;

/// For so long after a refused write it is told why.
const TOLD_FOR: Span = Span::from_secs(10);

/// `lost` requests were stored and then overwritten.
pub fn stage(world: &World<Part>, lost: u64) -> Stage {
    match world.config().is_pair() {
        true => pair(world, lost),
        false => shared(world),
    }
}

/// Something small to press.
fn button(key: Key, head: &str, input: Input) -> Shown {
    let card = Card { sign: None, head: head.into(), lines: Vec::new(), tone: Tone::Plain };
    Shown::new(key, What::Card(card)).touch(Touch::Do(input))
}

fn set(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

/// The users, and how their requests of the last second have ended.
fn users(world: &World<Part>) -> Shown {
    let Outcome { all, failed } = outcome(world);
    let text = format!("{} requests a second", world.config().rate);
    let tone = if failed > 0 { Tone::Bad } else { Tone::Quiet };
    let people = What::Users { text, note: String::new() };
    let ended = format!("{} of {all} answered", all - failed);
    Shown::column(
        Key("people", 0),
        vec![
            Shown::new(Key::node(USERS), people).touch(Touch::Node(USERS)),
            Shown::text(Key("answered", 0), ended, Size::Small, tone),
        ],
    )
}

/// What a click on a server's button does.
fn power(world: &World<Part>, node: NodeId) -> Shown {
    let key = Key("power", u64::from(node.number()));
    match world.condition(node) {
        Some(Condition::Down) => button(key, "Start it", Input::Restart(node)),
        Some(Condition::Paused) => button(key, "Wake it", Input::Resume(node)),
        Some(Condition::Up) | None => button(key, "Kill it", Input::Crash(node)),
    }
}

/// A node with its title, and how it is if it is up.
fn machine(
    world: &World<Part>,
    node: NodeId,
    (title, note, tone): (&str, &str, Tone),
    inside: Vec<Shown>,
) -> Shown {
    let (note, tone) = match world.condition(node) {
        Some(Condition::Down) => ("dead", Tone::Gone),
        Some(Condition::Paused) => ("stands still", Tone::Bad),
        Some(Condition::Up) | None => (note, tone),
    };
    let machine = Machine { title: format!("{title} {node}"), note: note.into(), tone, inside };
    Shown::new(Key::node(node), What::Machine(machine)).touch(Touch::Node(node))
}

/// Brings back the first of these nodes that does not work.
fn cure(world: &World<Part>, nodes: &[NodeId]) -> Option<Act> {
    nodes.iter().find_map(|&node| match world.condition(node)? {
        Condition::Down => {
            Some(Act::new(format!("Start {node} again"), vec![Input::Restart(node)]))
        }
        Condition::Paused => Some(Act::new(format!("Wake {node}"), vec![Input::Resume(node)])),
        Condition::Up => None,
    })
}

// ---- active-active ----

/// How many servers get requests.
fn servers_in_use(world: &World<Part>) -> u64 {
    let used = |number: &u8| balancer(world).is_some_and(|it| it.uses(server(*number)));
    (1..=world.config().size()).filter(used).count() as u64
}

fn shared(world: &World<Part>) -> Stage {
    let servers = (1..=world.config().size()).map(|number| worker(world, server(number)));
    let used = servers_in_use(world);
    let note = format!("uses {used} of {}", world.config().size());
    let mut row =
        vec![users(world), machine(world, BALANCER, ("Balancer", &note, Tone::Plain), Vec::new())];
    row.extend(servers);
    Stage {
        parts: vec![Shown::row(Key("all", 0), row)],
        acts: acts_of_shared(world),
        sayings: saying_of_shared(world).into_iter().collect(),
    }
}

fn worker(world: &World<Part>, node: NodeId) -> Shown {
    let capacity = world.config().capacity;
    let worker = workers(world).find(|(id, _)| *id == node).map(|(_, worker)| worker);
    let used = balancer(world).is_some_and(|it| it.uses(node)) && worker.is_some();
    let share = world.config().rate.checked_div(servers_in_use(world));
    let value = share.filter(|_| used).unwrap_or(0);
    let limit = worker.map_or(capacity, |worker| worker.speed(capacity));
    let over = value.saturating_sub(limit);
    let tank = Tank {
        value,
        max: capacity * 3 / 2,
        limit: Some((limit, format!("can do {limit}"))),
        text: if used { format!("{value} a second") } else { "gets nothing".into() },
        tone: if over > 0 { Tone::Bad } else { Tone::Plain },
        upright: true,
    };
    let note = match worker {
        Some(worker) if worker.starts => "out of memory".into(),
        Some(_) if over > 0 => format!("{over} too many"),
        Some(worker) if worker.half_speed => "half speed".into(),
        Some(_) | None => "works".into(),
    };
    let tone = if note == "works" { Tone::Plain } else { Tone::Bad };
    let number = u64::from(node.number());
    let inside = vec![Shown::new(Key("load", number), What::Tank(tank)), power(world, node)];
    machine(world, node, ("Server", &note, tone), inside)
}

fn acts_of_shared(world: &World<Part>) -> Vec<Act> {
    let config = world.config();
    let load = |rate: u64| {
        let rate = rate.clamp(RATES.0, RATES.1);
        Act::new(format!("Send {rate} requests a second"), vec![set("rate", rate)])
    };
    // What one server fewer can do.
    let safe = config.capacity * (u64::from(config.size()) - 1);
    let mut nodes = vec![BALANCER, USERS];
    nodes.extend((1..=config.size()).map(server));
    let mut acts = Vec::new();
    if let Some(cure) = cure(world, &nodes) {
        // Who starts alone gets everything.
        if workers(world).any(|(_, worker)| worker.starts || worker.behind) {
            acts.push(load(config.capacity));
        }
        acts.push(cure);
        return acts;
    }
    if let Some((slow, _)) = workers(world).find(|(_, worker)| worker.half_speed) {
        acts.push(Act::new(format!("Kill the slow server {slow}"), vec![Input::Crash(slow)]));
        acts.push(Act::new(
            format!("Mend server {slow}"),
            vec![Input::Command(slow, "mend".into())],
        ));
        return acts;
    }
    let last = server(config.size());
    acts.push(Act::new(format!("Kill server {last}"), vec![Input::Crash(last)]));
    acts.push(load(if config.rate == safe { safe + config.capacity * 2 / 5 } else { safe }));
    acts.push(Act::new("Slow s1 down", vec![Input::Fault(server(1), "half-speed".into())]));
    acts
}

fn saying_of_shared(world: &World<Part>) -> Option<Saying> {
    let config = world.config();
    let point = |text: String, more: String| Some(Saying::new(Weight::Point, text, more));
    let size = u64::from(config.size());
    let dead = size - workers(world).count() as u64;
    let starting = workers(world).filter(|(_, worker)| worker.starts).count() as u64;
    let all = config.capacity * (size - dead);
    let load =
        format!("{} requests a second come, and those that are left can answer {all}", config.rate);
    let fails = outcome(world).failed > 0;
    let Some(slow) = workers(world).find(|(_, worker)| worker.half_speed) else {
        return match (dead, starting) {
            (0, 0) if fails || config.rate > all => None,
            (0, 0) if one_may_fail(world) => None,
            (0, 0) => Some(Saying::new(
                Weight::Notable,
                "Everybody is served, and no server can be spared",
                format!(
                    "One server fewer could answer {} requests a second",
                    all - config.capacity
                ),
            )),
            (0, _) => None,
            (dead, _) if dead == size => None,
            (_, starting) if starting == size - dead => {
                point("The others have fallen as well".into(), load)
            }
            _ if config.rate > all => point("The others get more than they can do".into(), load),
            _ if !fails && starting == 0 => {
                point("The others do its work, and users do not notice".into(), load)
            }
            _ => None,
        };
    };
    let more = "The balancer sends it as much as the others.";
    slow.1
        .behind
        .then(|| Saying::new(Weight::Point, "A slow server is worse than a dead one", more))
}

// ---- active-passive ----

/// The two servers of a pair.
const PAIR: [NodeId; 2] = [NodeId::new('s', 1), NodeId::new('s', 2)];

fn is_cut(world: &World<Part>) -> bool {
    let [one, other] = PAIR;
    world.is_cut(one, other) || world.is_cut(other, one)
}

fn cut() -> Input {
    Input::Partition(PAIR.map(|node| vec![node]).to_vec())
}

fn pair(world: &World<Part>, lost: u64) -> Stage {
    let [one, other] = PAIR.map(|node| member(world, node));
    let above = vec![users(world), one, heartbeats(world), other];
    let mut below = vec![store(world, lost)];
    // The course's drawing has neither.
    if !world.config().is_printed() {
        let toggle = |number, on, text: &str, param| {
            let what = What::Toggle { on, text: text.into(), note: String::new() };
            Shown::new(Key("toggle", number), what).touch(Touch::Do(set(param, u64::from(!on))))
        };
        below.push(Shown::column(
            Key("toggles", 0),
            vec![
                toggle(0, world.config().fencing, "Storage checks the epoch", "fencing"),
                toggle(1, world.config().vote, "Storage has a vote", "vote"),
            ],
        ));
    }
    Stage {
        parts: vec![Shown::row(Key("servers", 0), above), Shown::row(Key("storage", 0), below)],
        acts: acts_of_pair(world),
        sayings: saying_of_pair(world, lost).into_iter().collect(),
    }
}

fn member(world: &World<Part>, node: NodeId) -> Shown {
    let member = members(world).find(|(id, _)| *id == node).map(|(_, member)| member);
    let leads = member.is_some_and(|member| member.leads);
    let number = u64::from(node.number());
    let epoch = match member {
        Some(member) if leads => format!("writes with epoch {}", member.epoch),
        Some(member) if member.epoch > 0 => format!("knows epoch {}", member.epoch),
        Some(_) | None => "knows no epoch".into(),
    };
    let inside = vec![
        Shown::text(Key("epoch", number), epoch, Size::Normal, Tone::Plain),
        power(world, node),
    ];
    let (note, tone) = if leads { ("primary", Tone::Special) } else { ("standby", Tone::Plain) };
    machine(world, node, ("Server", note, tone), inside)
}

/// What the primary sends to the standby.
fn heartbeats(world: &World<Part>) -> Shown {
    let [one, other] = PAIR;
    let sends = leaders(world).find(|(node, _)| world.condition(*node) == Some(Condition::Up));
    let cut_off = is_cut(world);
    let a_second = 1_000_000 / world.config().heartbeat.us().max(1);
    let text = match sends {
        _ if cut_off => "link is cut",
        Some(_) => "heartbeats",
        None => "no heartbeats",
    };
    let stream = Stream {
        look: Look::Waits,
        a_second: if sends.is_some() && !cut_off { a_second.max(1) } else { 0 },
        back: sends.is_some_and(|(node, _)| node == other),
        text: text.into(),
    };
    let lane = Lane { between: Some((one, other)), streams: vec![stream], cut: cut_off };
    let (head, input) = if cut_off { ("Join it", Input::HealAll) } else { ("Cut it", cut()) };
    let parts =
        vec![Shown::new(Key("link", 0), What::Lane(lane)), button(Key("scissors", 0), head, input)];
    Shown::column(Key("between", 0), parts)
}

fn store(world: &World<Part>, lost: u64) -> Shown {
    let mut inside = Vec::new();
    let mut news = |head: String| {
        let card = Card { sign: Some(Sign::Wrong), head, lines: Vec::new(), tone: Tone::Plain };
        inside.push(Shown::new(Key("news", inside.len() as u64), What::Card(card)));
    };
    let storage = storage(world);
    if let Some(Refusal { from, epoch, .. }) = storage.and_then(|storage| storage.refused) {
        news(format!("refused {from}: epoch {epoch} is old"));
    }
    if lost > 0 {
        news(format!("{lost} requests overwritten"));
    }
    let note =
        storage.map_or(String::new(), |storage| format!("has seen epoch {}", storage.disk.epoch));
    machine(world, STORAGE, ("Storage", &note, Tone::Plain), inside)
}

fn acts_of_pair(world: &World<Part>) -> Vec<Act> {
    if let Some(cure) = cure(world, &[PAIR[0], PAIR[1], STORAGE, BALANCER, USERS]) {
        return vec![cure];
    }
    let unchecked = !world.config().is_printed() && !world.config().fencing;
    let mut acts = Vec::new();
    if unchecked {
        acts.push(Act::new("Check the epoch again", vec![set("fencing", 1)]));
    }
    if is_cut(world) {
        acts.push(Act::new("Join the link", vec![Input::HealAll]));
    } else {
        acts.insert(0, Act::new("Cut the link between the servers", vec![cut()]));
        if world.config().is_fenced() {
            let inputs = vec![set("fencing", 0), cut()];
            acts.push(Act::new("Cut it without the epoch check", inputs));
        }
    }
    if let Some((leader, _)) = leaders(world).next() {
        acts.push(Act::new(format!("Kill the primary {leader}"), vec![Input::Crash(leader)]));
    }
    acts
}

fn saying_of_pair(world: &World<Part>, lost: u64) -> Option<Saying> {
    let point = |text: String, more: String| Some(Saying::new(Weight::Point, text, more));
    let is = |node: &NodeId, condition| world.condition(*node) == Some(condition);
    let dead = PAIR.into_iter().find(|node| is(node, Condition::Down));
    let paused = PAIR.into_iter().find(|node| is(node, Condition::Paused));
    let mut leaders = leaders(world).map(|(node, _)| node);
    let (leader, second) = (leaders.next(), leaders.next());
    let cut_off = is_cut(world);
    match (leader, second, dead, paused) {
        (Some(_), Some(_), None, None) if cut_off => point(
            "Nobody is dead, and two servers are in charge".into(),
            match lost {
                0 => "Only the link between them is cut.".into(),
                _ => "Each overwrites what the other has stored.".into(),
            },
        ),
        (Some(_), Some(_), None, None) if world.config().is_printed() => point(
            "The link is there again, and two servers are still in charge".into(),
            "The course's drawing does not say when a primary stops.".into(),
        ),
        (Some(_), Some(_), _, Some(paused)) => point(
            format!("{paused} stands still, and the other one has taken over"),
            format!("When it wakes, {paused} will still believe that it is primary."),
        ),
        (None, None, Some(dead), None) if !is(&STORAGE, Condition::Down) => Some(Saying::new(
            Weight::Failing,
            format!("{dead} is dead, and the standby still waits for a heartbeat"),
            format!("It takes over after {} without one.", world.config().silence()),
        )),
        (Some(leader), None, Some(dead), None) => {
            let text = format!("{dead} is dead, and {leader} is the primary");
            (outcome(world).failed == 0)
                .then(|| Saying::new(Weight::Point, text, "Now there is no standby."))
        }
        (Some(leader), None, None, None) => {
            let now = world.clock(STORAGE)?;
            match storage(world)?.refused {
                Some(it) if cut_off || now.since(it.at) < TOLD_FOR => point(
                    format!("{leader} has taken over, and the storage refuses {}", it.from),
                    format!(
                        "It has seen a newer epoch than {}, with which {} still wrote.",
                        it.epoch, it.from
                    ),
                ),
                _ if cut_off && world.config().vote => point(
                    "The link is cut, and nobody takes over".into(),
                    format!("The storage still gets writes from {leader}, and it has a vote."),
                ),
                _ => None,
            }
        }
        _ => None,
    }
}

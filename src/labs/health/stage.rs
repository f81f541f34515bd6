//! The stage: users, the balancer, a gate for each server, and the database that the checks ask for.

use faultline_kit::path::{flow::Counts, stage::fates};
use faultline_sim::stage::{
    Act, Card, Key, Machine, Part as Shown, Saying, Sign, Size, Stage, Tone, Touch, Weight, What,
};
use faultline_sim::{Condition, Input, NodeId, World};

use super::node::{BALANCER, CLIENT, DATABASE, Part};

/// What the stage needs to know of one server.
#[derive(Clone, Copy, Debug)]
pub struct Server {
    pub node: NodeId,
    /// Whether it gets requests.
    pub inside: bool,
    /// What is wrong with it, if anything.
    pub wrong: Option<&'static str>,
    /// Whether the balancer takes it for live, and for ready.
    pub verdicts: [bool; 2],
}

/// `last` are the pages of the last second; `database` is whether the database answers.
pub fn stage(world: &World<Part>, servers: &[Server], last: Counts, database: bool) -> Stage {
    let inside = servers.iter().filter(|server| server.inside).count();
    let balancer = Machine {
        title: format!("Load balancer {BALANCER}"),
        note: if world.node(BALANCER).is_some() { String::new() } else { "crashed".into() },
        tone: if world.node(BALANCER).is_some() { Tone::Plain } else { Tone::Gone },
        inside: vec![
            Shown::text(
                Key("in rotation", 0),
                format!("{inside} of {}", servers.len()),
                Size::Large,
                if inside < servers.len() { Tone::Bad } else { Tone::Good },
            ),
            Shown::text(Key("in rotation", 1), "servers get requests", Size::Small, Tone::Quiet),
        ],
    };
    let deep = world.config().deep || world.config().deep_live;
    let rows = servers.iter().map(|server| row(server, deep, database)).collect();
    let heads = vec!["Gate", "Server", "Check"];
    let text = format!("{} pages/s", last.offered);
    let people = Shown::new(Key::node(CLIENT), What::Users { text, note: String::new() });
    let people = vec![people.touch(Touch::Node(CLIENT)), fates(last, world.now())];
    let row = vec![
        Shown::column(Key("people", 0), people),
        Shown::new(Key::node(BALANCER), What::Machine(balancer)).touch(Touch::Node(BALANCER)),
        Shown::new(Key("servers", 0), What::Table { heads, rows }),
        store(world, database),
    ];
    let sayings = saying(servers, last, database, deep).into_iter().collect();
    Stage {
        parts: vec![Shown::row(Key("all", 0), row)],
        acts: acts(world, servers, database),
        sayings,
    }
}

fn row(server: &Server, deep: bool, database: bool) -> Vec<Shown> {
    let number = Key::node(server.node).1;
    let gate =
        What::Gate { open: server.inside, text: if server.inside { "in" } else { "out" }.into() };
    let (sign, tone) = match server.wrong {
        None => (Sign::Right, Tone::Plain),
        Some("down") => (Sign::Fault, Tone::Gone),
        Some(_) => (Sign::Fault, Tone::Plain),
    };
    let word = match server.wrong {
        None => "works",
        Some("down") => "crashed",
        Some(word) => word,
    };
    let head = format!("{}: {word}", server.node);
    let card = Card { sign: Some(sign), head, lines: Vec::new(), tone };
    let passes = server.verdicts == [true; 2];
    let check = match (passes, deep, database) {
        (true, _, _) => ("passes", Tone::Good),
        (false, true, false) if server.wrong.is_none() => ("no database", Tone::Bad),
        (false, _, _) => ("fails", Tone::Bad),
    };
    vec![
        Shown::new(Key("gate", number), gate),
        Shown::new(Key::node(server.node), What::Card(card)).touch(Touch::Node(server.node)),
        Shown::text(Key("check", number), check.0, Size::Small, check.1),
    ]
}

fn store(world: &World<Part>, answers: bool) -> Shown {
    let (note, tone) = match world.condition(DATABASE) {
        Some(Condition::Up) if answers => ("works", Tone::Plain),
        Some(Condition::Up) => ("refuses", Tone::Bad),
        Some(Condition::Paused) => ("paused", Tone::Bad),
        Some(Condition::Down) | None => ("crashed", Tone::Gone),
    };
    let machine = Machine {
        title: format!("Database {DATABASE}"),
        note: note.into(),
        tone,
        inside: Vec::new(),
    };
    Shown::new(Key::node(DATABASE), What::Machine(machine)).touch(Touch::Node(DATABASE))
}

fn acts(world: &World<Part>, servers: &[Server], database: bool) -> Vec<Act> {
    let mut acts = Vec::new();
    let floor = world.config().floor;
    let panic =
        |label: &str, percent| Act::new(label, vec![Input::Set("floor_percent".into(), percent)]);
    if database {
        let refuse = Input::Fault(DATABASE, "refuse".into());
        let (label, inputs) = match floor {
            0 => ("Make the database reject connections", vec![refuse]),
            _ => (
                "Make the database reject connections, with no panic threshold",
                vec![Input::Set("floor_percent".into(), 0), refuse],
            ),
        };
        acts.push(Act::new(label, inputs));
    } else {
        let (label, mend) = match world.condition(DATABASE) {
            Some(Condition::Down) => ("Restart the database", Input::Restart(DATABASE)),
            Some(Condition::Paused) => ("Resume the database", Input::Resume(DATABASE)),
            Some(Condition::Up) | None => {
                ("Mend the database", Input::Command(DATABASE, "mend".into()))
            }
        };
        acts.push(Act::new(label, vec![mend]));
        let (ready, live) = (world.config().deep, world.config().deep_live);
        if ready || live {
            let shallow = [(ready, "readiness"), (live, "liveness")].into_iter().filter(|it| it.0);
            let inputs = shallow.map(|(_, name)| Input::Set(name.into(), 0)).collect();
            acts.push(Act::new("Use shallow checks only", inputs));
        }
        if floor == 0 {
            acts.push(panic("Set the panic threshold to 50 %", 50));
        }
    }
    match servers.iter().find(|server| world.condition(server.node) == Some(Condition::Down)) {
        Some(server) => {
            acts.push(Act::new(
                format!("Restart server {}", server.node),
                vec![Input::Restart(server.node)],
            ));
        }
        None if database => {
            let node = servers[0].node;
            acts.push(Act::new(format!("Crash server {node}"), vec![Input::Crash(node)]));
        }
        None => {}
    }
    acts
}

fn saying(servers: &[Server], last: Counts, database: bool, deep: bool) -> Option<Saying> {
    let out = servers.iter().filter(|server| !server.inside);
    let (count, well) = (out.clone().count(), out.filter(|server| server.wrong.is_none()).count());
    let all = servers.len();
    if !database && count > 0 && well == count {
        let text = match count == all {
            true => format!("One database fails, and all {all} servers are taken out"),
            false => format!("One database fails, and {count} of {all} servers are taken out"),
        };
        return Some(Saying::new(
            Weight::Point,
            text,
            "They work, but their deep checks need the database.",
        ));
    }
    if !database && count == 0 && !deep && last.good > 0 {
        let text = format!(
            "The database fails, and {} of {} pages still come",
            last.good,
            last.good + last.bad
        );
        return Some(Saying::new(
            Weight::Point,
            text,
            "The checks are shallow: they do not need the database.",
        ));
    }
    if count > 0 && well == 0 {
        let text = match count {
            1 => "A server that does not work is taken out".to_string(),
            count => format!("{count} servers that do not work are taken out"),
        };
        return Some(Saying::new(Weight::Notable, text, "The others get its requests."));
    }
    None
}

//! The stage: users, the balancer, a gate for each server, and the database that deep checks query.

use faultline_kit::words::capitalized;
use faultline_sim::stage::{
    Figure, Key, Lane, Look, Part, PartKind, Places, Scale, Shape, Side, Sign, Stage, Stream,
    Stroke, SuggestedAction, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, RequestLog, Service, World};

use super::headlines::has_deep_checks;
use super::node::{BALANCER, CLIENT, DATABASE, Node};
use super::spec::ServerProblem;

/// Key of the box that groups the servers when there are too many to draw a wire to each.
const POOL_KEY: Key = Key("servers", 0);
/// Maximum number of servers for which the stage draws separate wires to each server. There is one limit for the wide
/// layout and one for the portrait layout.
const MAX_SERVERS_WITH_OWN_WIRES: [(VisibilityCondition, usize); 2] =
    [(VisibilityCondition::Wide, 7), (VisibilityCondition::Upright, 5)];

/// The latest results of one of a server's checks, oldest first.
pub type RecentChecks = [Option<bool>; 6];

/// The state of one server, as the stage shows it.
#[derive(Clone, Copy, Debug)]
pub struct ServerView {
    pub node: NodeId,
    /// Whether the server is in rotation.
    pub in_rotation: bool,
    /// Whether the balancer has taken the server out. A crashed balancer neither uses nor takes out any server.
    pub is_taken_out: bool,
    /// The server's problem, if it has one.
    pub problem: Option<ServerProblem>,
    /// Whether the balancer considers the server live and ready.
    pub verdicts: [bool; 2],
    /// Whether the server has restarted since the balancer last considered it live.
    pub has_restarted: bool,
    pub recent_checks: RecentChecks,
}

/// Builds the stage. `offered` is the number of pages requested in the last second.
pub fn stage(
    world: &World<Node>,
    servers: &[ServerView],
    requests: &RequestLog,
    offered: u64,
    database_answers: bool,
) -> Stage {
    let (inside, all) = (servers.iter().filter(|server| server.in_rotation).count(), servers.len());
    let deep = has_deep_checks(world);
    let tone = if inside < all { Tone::Bad } else { Tone::Good };
    let (note, tone) = match world.condition(BALANCER) {
        Some(Condition::Up) => (format!("Uses {inside} of {all} servers"), tone),
        Some(Condition::Paused) => ("Is paused".into(), Tone::Bad),
        Some(Condition::Down) | None => ("Has crashed".into(), Tone::Bad),
    };
    let balancer = Unit::card("Balancer").note(note, tone).into_node_part(BALANCER);
    // Cap the rate at the configured request rate. The one-second window includes both of its ends, so it can count one
    // request too many.
    let rate = offered.min(1_000_000_u64.div_ceil(world.config().request.us()));
    let is_sending = world.condition(CLIENT) == Some(Condition::Up);
    let users = Figure::new(Shape::Crowd).title("Users", Tone::Plain);
    let users = match is_sending {
        true => users.note(format!("{rate} pages/s"), Tone::Quiet),
        false => users.note("Send no requests", Tone::Bad),
    };
    let lane = request_lane(world, servers, requests, if is_sending { offered } else { 0 });
    let [wide, upright] = MAX_SERVERS_WITH_OWN_WIRES
        .map(|(when, most)| server_pool_part(servers, when, all <= most).only(when));
    let path = vec![
        users.into_node_part(CLIENT),
        Part::new(Key("lane", 0), PartKind::Lane(lane)),
        balancer,
        wide,
        upright,
        database_figure(world, database_answers, deep),
    ];
    let mut parts = vec![Part::along(path)];
    for (when, most) in MAX_SERVERS_WITH_OWN_WIRES {
        let wires = match all <= most {
            true => servers
                .iter()
                .flat_map(|server| server_wires(server, deep && !database_answers))
                .collect(),
            false => vec![
                Wire::new(BALANCER, POOL_KEY, Stroke::Line, Tone::Plain),
                Wire::new(POOL_KEY, DATABASE, Stroke::Line, Tone::Quiet)
                    .sign((deep && !database_answers).then_some(Sign::Wrong)),
            ],
        };
        parts.extend(wires.into_iter().map(|wire| wire.into_part().only(when)));
    }
    Stage { parts, acts: suggested_actions(world, servers, database_answers), ..Stage::default() }
}

/// Returns the traffic between the users and the balancer. `offered` is in requests per second.
fn request_lane(
    world: &World<Node>,
    servers: &[ServerView],
    requests: &RequestLog,
    offered: u64,
) -> Lane {
    let Service { failing, total, .. } = requests.service();
    let (served, waiting) = (total - failing, requests.waiting(world.now()));
    // A request that the network loses is not rejected.
    let rejects_all = servers.iter().all(|server| server.is_taken_out)
        && world.is_prompt(BALANCER)
        && world.config().network.loss.0 == 0;
    // The counts cover the last second, but answers are drawn only while they can still flow.
    let is_answering = world.reaches(CLIENT, BALANCER) && world.reaches(BALANCER, CLIENT);
    let is_serving = is_answering && servers.iter().any(|server| server.in_rotation) && served > 0;
    let answers = |look, count: u32, text: String| Stream {
        look,
        a_second: if is_answering { count.into() } else { 0 },
        back: true,
        text,
    };
    let successes = is_serving.then(|| answers(Look::Served, served, format!("{served} served")));
    let failures = match failing {
        0 if is_serving => None,
        0 => Some(answers(Look::Served, 0, "No answers".into())),
        _ if rejects_all => Some(answers(Look::Rejected, failing, format!("{failing} rejected"))),
        _ if requests.is_failure_fading() => {
            Some(answers(Look::Failed, 0, format!("{failing} failed earlier")))
        }
        _ => Some(answers(Look::Failed, failing, format!("{failing} failed"))),
    };
    let arriving = Stream {
        look: Look::Waits,
        a_second: offered,
        back: false,
        text: if waiting > 0 { format!("{waiting} waiting") } else { String::new() },
    };
    Lane {
        between: Some((CLIENT, BALANCER)),
        streams: [arriving].into_iter().chain(successes).chain(failures).collect(),
        cut: false,
    }
}

/// Returns the drawing of all servers. If each server has its own wires (`is_wired`), the servers are drawn in a single
/// line. Otherwise they are drawn in a box, in two lines.
fn server_pool_part(servers: &[ServerView], when: VisibilityCondition, is_wired: bool) -> Part {
    let mut rows = servers.iter().map(|server| server_row(server, servers.len()));
    if is_wired {
        return Part::across(rows.collect());
    }
    let across = if when == VisibilityCondition::Wide { 2 } else { servers.len().div_ceil(2) };
    let rows = (0..servers.len().div_ceil(across)).map(|_| rows.by_ref().take(across).collect());
    let table = Part::unkeyed(PartKind::Table { heads: Vec::new(), rows: rows.collect() });
    Unit { title: "Servers".into(), ..Unit::band(Tone::Plain, vec![table]) }.into_part(POOL_KEY)
}

/// Returns a server's wires from the balancer and to the database.
fn server_wires(server: &ServerView, deep_checks_fail: bool) -> [Wire; 2] {
    let fails = deep_checks_fail && server.problem.is_none() && server.verdicts != [true; 2];
    [
        Wire::new(BALANCER, gate_key(server), Stroke::Line, Tone::Plain)
            .link(BALANCER, server.node),
        Wire::new(server.node, DATABASE, Stroke::Line, Tone::Quiet)
            .link(server.node, DATABASE)
            .sign(fails.then_some(Sign::Wrong)),
    ]
}

fn gate_key(server: &ServerView) -> Key {
    Key("gate", server.node.number().into())
}

/// Returns the drawing of a server behind a gate that shows whether it is in rotation. The drawing is more compact if
/// `all`, the number of servers, exceeds five.
fn server_row(server: &ServerView, all: usize) -> Part {
    let node = server.node;
    let text = if server.is_taken_out && all <= 5 { "Taken out" } else { "" };
    let gate =
        Part::new(gate_key(server), PartKind::Gate { open: server.in_rotation, text: text.into() });
    let (state, tone, sign) = match server.problem {
        None if server.has_restarted => ("Restarted".into(), Tone::Doubt, Sign::Retry),
        None => ("Works".into(), Tone::Good, Sign::Right),
        Some(problem) => (capitalized(problem.label()), Tone::Bad, Sign::Fault),
    };
    let looks = server
        .recent_checks
        .into_iter()
        .flatten()
        .map(|is_good| if is_good { Look::Served } else { Look::Failed });
    let mut checks = Places::outcomes(
        Key("checks", node.number().into()),
        looks,
        if all > 5 { "" } else { "Checks" },
    );
    if let PartKind::Places(places) = &mut checks.what {
        places.places = Some(server.recent_checks.len() as u64);
    }
    let disc = Figure::process(node).scale(Scale::Small).sign(sign).into_node_part(node);
    let wide = match all {
        ..=5 => Unit::card(format!("Server {}", node.number()))
            .note(state, tone)
            .sign(sign)
            .corner(checks)
            .into_node_part(node),
        _ => Part::side_by_side(vec![disc.clone(), checks]),
    };
    Part::along(vec![
        gate,
        wide.only(VisibilityCondition::Wide),
        disc.only(VisibilityCondition::Upright),
    ])
}

fn database_figure(world: &World<Node>, answers: bool, is_checked: bool) -> Part {
    let (note, tone) = match world.condition(DATABASE) {
        Some(Condition::Up) if answers && is_checked => ("Deep checks use it", Tone::Plain),
        Some(Condition::Up) if answers => ("Checks do not use it", Tone::Plain),
        Some(Condition::Up) => ("Refuses connections", Tone::Bad),
        Some(Condition::Paused) => ("Is paused", Tone::Bad),
        Some(Condition::Down) | None => ("Has crashed", Tone::Bad),
    };
    let drum = Figure::new(Shape::Drum).tone(tone).title("Database", Tone::Plain).note(note, tone);
    let drum = drum.sign((!answers).then_some(Sign::Fault));
    let upright = drum
        .clone()
        .scale(Scale::Small)
        .caption_side(Side::Right)
        .into_node_part(DATABASE)
        .only(VisibilityCondition::Upright);
    Part::stacked(vec![
        drum.scale(Scale::Large).into_node_part(DATABASE).only(VisibilityCondition::Wide),
        upright,
    ])
}

fn suggested_actions(
    world: &World<Node>,
    servers: &[ServerView],
    database: bool,
) -> Vec<SuggestedAction> {
    let mut acts = Vec::new();
    let floor = world.config().floor;
    let panic = |label: &str, percent| {
        SuggestedAction::new(label, vec![Input::Set("floor_percent".into(), percent)])
    };
    if database {
        let refuse = Input::Fault(DATABASE, "refuse".into());
        let (label, inputs) = match floor {
            0 => ("Break the database", vec![refuse]),
            _ => (
                "Break the database, trust every check",
                vec![Input::Set("floor_percent".into(), 0), refuse],
            ),
        };
        acts.push(SuggestedAction::new(label, inputs));
    } else {
        let (label, mend) = match world.condition(DATABASE) {
            Some(Condition::Down) => ("Restart the database", Input::Restart(DATABASE)),
            Some(Condition::Paused) => ("Resume the database", Input::Resume(DATABASE)),
            Some(Condition::Up) | None => {
                ("Repair the database", Input::Command(DATABASE, "mend".into()))
            }
        };
        acts.push(SuggestedAction::new(label, vec![mend]));
        let (ready, live) = (world.config().deep, world.config().deep_live);
        if ready || live {
            let shallow = [(ready, "readiness"), (live, "liveness")].into_iter().filter(|it| it.0);
            let inputs = shallow.map(|(_, name)| Input::Set(name.into(), 0)).collect();
            acts.push(SuggestedAction::new("Use shallow checks only", inputs));
        }
        if floor == 0 {
            acts.push(panic("Set the panic threshold to 50 %", 50));
        }
    }
    match servers.iter().find(|server| world.condition(server.node) == Some(Condition::Down)) {
        Some(server) => {
            acts.push(SuggestedAction::new(
                format!("Restart server {}", server.node.number()),
                vec![Input::Restart(server.node)],
            ));
        }
        None if database => {
            let node = servers[0].node;
            acts.push(SuggestedAction::new(
                format!("Kill server {}", node.number()),
                vec![Input::Crash(node)],
            ));
        }
        None => {}
    }
    acts
}

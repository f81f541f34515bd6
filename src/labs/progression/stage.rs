//! The stage: the four links of the chain from fault to failure, and where each can be cut. When the order service
//! fails, a second chain begins below: that failure is the fault of the website.

use faultline_sim::stage::{
    Act, Card, Chain, Dot, Key, Look, Part as Shown, Places, Saying, Sign, Size, Stage, Step, Tank,
    Tone, Touch, Way, Weight, What,
};
use faultline_sim::{Condition as Up, Input, World};

use super::config::{NIGHT, SALE};
use super::faults::{Condition, Effect, KINDS, Kind};
use super::node::{Part, SERVICE, SPARE, WEBSITE};
use super::service::Defect;
use super::spec::{people, service, waiting};
use super::website::THREADS;

/// How far the fault has come that has come farthest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Reached {
    Nothing,
    Fault,
    Activated,
    Error,
    Failure,
}

/// What there is to see of the order service.
struct View {
    defect: Option<Defect>,
    reached: Reached,
    /// How many of the ten people are not served.
    failing: usize,
    /// How many threads of the website wait for an answer, if the service gives none.
    stuck: usize,
    spare: bool,
    rate: u64,
    unusual: u64,
}

impl View {
    fn of(world: &World<Part>) -> View {
        let (service, config) = (service(world, SERVICE), world.config());
        let far = |defect: &Defect| (defect.is_error(), defect.awake, defect.damage, !defect.fixed);
        let all = service.map(|it| it.defects.as_slice()).unwrap_or_default();
        // What is fixed and has done no damage is over.
        let there = all.iter().filter(|it| !it.fixed || it.damage > 0);
        let defect = there.reduce(|best, next| if far(next) > far(best) { next } else { best });
        let failing = people(world).map_or(0, |people| people.failing());
        let stops = service.is_some_and(|it| it.stopped_by.is_some());
        let sells_twice = |defect: &Defect| defect.fault.kind().effect == Effect::SellsTwice;
        let reached = match defect {
            None => Reached::Nothing,
            Some(it) if stops || it.is_error() && (failing > 0 || sells_twice(it)) => {
                Reached::Failure
            }
            Some(it) if it.is_error() => Reached::Error,
            Some(it) if it.awake => Reached::Activated,
            Some(_) => Reached::Fault,
        };
        View {
            defect: defect.copied(),
            reached,
            failing,
            stuck: if stops { waiting(world) } else { 0 },
            spare: config.spare,
            rate: config.rate,
            unusual: config.unusual,
        }
    }

    /// Returns whether users notice nothing. An order for an article that is sold twice looks successful.
    fn is_masked(&self) -> bool {
        self.failing == 0 && self.kind().is_none_or(|kind| kind.effect != Effect::SellsTwice)
    }

    fn kind(&self) -> Option<&'static Kind> {
        self.defect.map(|defect| defect.fault.kind())
    }
}

pub fn stage(world: &World<Part>) -> Stage {
    let view = View::of(world);
    let steps = vec![fault(&view), activated(&view), error(&view), failure(world, &view)];
    let mut parts = vec![Shown::new(Key("chain", 0), What::Chain(Chain { steps, back: false }))];
    if view.stuck > 0 {
        parts.push(next_chain(&view));
    }
    let up = world.condition(SERVICE) == Some(Up::Up);
    let sayings = if up { saying(&view).into_iter().collect() } else { Vec::new() };
    Stage { parts, acts: acts(world, &view), sayings }
}

/// One link. It is dashed until it is `reached`.
fn step(view: &View, link: Reached, head: &str, inside: Vec<Shown>) -> Step {
    let reached = view.reached >= link;
    let sign = match (reached, link) {
        (true, Reached::Nothing | Reached::Fault | Reached::Activated) => Some(Sign::Fault),
        (true, Reached::Error | Reached::Failure) => Some(Sign::Wrong),
        (false, _) => None,
    };
    Step {
        key: Key("link", link as u64),
        sign,
        head: head.into(),
        tone: if reached { Tone::Plain } else { Tone::Pending },
        inside,
        way: if reached { Way::Taken } else { Way::Open },
        touch: None,
    }
}

fn small(number: u64, text: impl Into<String>) -> Shown {
    Shown::text(Key("small", number), text, Size::Small, Tone::Quiet)
}

fn figure(number: u64, text: impl Into<String>) -> Shown {
    Shown::text(Key("figure", number), text, Size::Normal, Tone::Plain)
}

/// A place where the chain can be cut.
fn cut(number: u64, head: &str, input: Input) -> Shown {
    let card = Card { sign: None, head: head.into(), lines: Vec::new(), tone: Tone::Plain };
    Shown::new(Key("cut", number), What::Card(card)).touch(Touch::Do(input))
}

fn set(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

fn command(text: impl Into<String>) -> Input {
    Input::Command(SERVICE, text.into())
}

fn fault(view: &View) -> Step {
    let mut inside = Vec::new();
    match (view.defect, view.kind()) {
        (Some(defect), Some(kind)) => {
            inside.push(figure(0, kind.title));
            if defect.fixed {
                inside.push(small(0, "Fixed. Its damage remains."));
            } else {
                inside.push(small(0, kind.what));
                inside.push(cut(0, "Fix it", command(format!("fix {}", kind.name))));
            }
        }
        _ => inside.push(small(0, "The order service has none.")),
    }
    step(view, Reached::Fault, "Fault", inside)
}

fn activated(view: &View) -> Step {
    let mut inside = Vec::new();
    let orders = view.rate / 2;
    match view.kind().map(|kind| (kind, kind.condition)) {
        None => inside.push(small(1, "A fault waits for its condition.")),
        Some((kind, condition @ (Condition::ManyOrders | Condition::OrdersAtOnce))) => {
            inside.push(figure(1, format!("{orders} orders per second")));
            inside.push(small(
                1,
                match condition {
                    Condition::OrdersAtOnce => "Harmless if they arrive one by one.".to_string(),
                    _ => format!("Harmless up to {}.", kind.back / kind.each),
                },
            ));
            inside.push(match view.rate > NIGHT {
                true => cut(1, "Fewer visits", set("rate", NIGHT)),
                false => cut(1, "Begin the sale", set("rate", SALE)),
            });
        }
        Some((_, Condition::UnusualOrder)) => {
            inside.push(figure(1, format!("{} % unusual orders", view.unusual)));
            inside.push(small(1, "Harmless until one comes."));
            inside.push(match view.unusual > 0 {
                true => cut(1, "Stop them", set("unusual_percent", 0)),
                false => cut(1, "Send some", set("unusual_percent", 10)),
            });
        }
        Some((_, Condition::Restart)) => {
            let started = view.reached >= Reached::Activated;
            inside.push(figure(1, if started { "It was restarted" } else { "No restart so far" }));
            inside.push(small(1, "Harmless until the next restart."));
            if !started {
                inside.push(cut(1, "Restart it", command("restart")));
            }
        }
    }
    step(view, Reached::Activated, "Activated", inside)
}

fn error(view: &View) -> Step {
    let mut inside = Vec::new();
    match (view.defect, view.kind()) {
        (Some(defect), Some(kind)) if kind.condition != Condition::Restart => {
            let wrong = defect.is_error();
            let tank = Tank {
                value: kind.usual + defect.damage / 1_000,
                max: kind.usual + kind.limit,
                limit: Some((kind.usual + kind.limit, String::new())),
                text: kind.reading(defect.damage),
                tone: if wrong { Tone::Bad } else { Tone::Plain },
                upright: false,
            };
            inside.push(Shown::new(Key("damage", 0), What::Tank(tank)));
        }
        (Some(defect), Some(kind)) if defect.is_error() => inside.push(small(2, kind.gauge)),
        _ => inside.push(small(2, "Nothing is wrong inside.")),
    }
    if view.reached >= Reached::Error {
        inside.push(cut(2, "Restart it", command("restart")));
    }
    step(view, Reached::Error, "Error", inside)
}

fn failure(world: &World<Part>, view: &View) -> Step {
    let look = |served: bool| if served { Look::Served } else { Look::Failed };
    let dot = |(place, served)| Dot {
        key: Key("person", place as u64),
        look: look(served),
        letter: None,
        place: place as u32,
        touch: None,
    };
    let each = people(world).map(|people| people.each.map(|person| person.served));
    let dots: Vec<Dot> = each.into_iter().flatten().enumerate().map(dot).collect();
    let text = format!("{} of {} people served", dots.len() - view.failing, dots.len());
    let mut places = Places::bare(dots, text);
    places.across = 5;
    let mut inside = vec![Shown::new(Key("people", 0), What::Places(places))];
    if view.reached >= Reached::Error || view.spare {
        inside.push(match view.spare {
            false => cut(3, "Second server", set("spare", 1)),
            true => cut(3, "One server only", set("spare", 0)),
        });
    }
    let mut step = step(view, Reached::Failure, "Failure", inside);
    if view.reached == Reached::Failure && view.is_masked() {
        step.head = "Failure, masked".into();
    }
    step
}

/// The chain of the website, which waits for the order service.
fn next_chain(view: &View) -> Shown {
    let full = view.stuck == THREADS;
    let step = |place: u64, head: &str, reached: bool, sign, text: String| Step {
        key: Key("next link", place),
        sign: reached.then_some(sign),
        head: head.into(),
        tone: if reached { Tone::Plain } else { Tone::Pending },
        inside: vec![Shown::text(Key("next", place), text, Size::Small, Tone::Quiet)],
        way: if reached { Way::Taken } else { Way::Open },
        touch: None,
    };
    let threads = format!("{} of {THREADS} threads wait.", view.stuck);
    let steps = vec![
        step(0, "Website: fault", true, Sign::Fault, format!("{SERVICE} gives no answer.")),
        step(1, "Activated", true, Sign::Fault, "An order arrives.".into()),
        step(2, "Error", view.stuck * 2 > THREADS, Sign::Wrong, threads),
        step(
            3,
            "Failure",
            full,
            Sign::Wrong,
            match full {
                true => "No visitor gets a page.".into(),
                false => "Other visits still work.".into(),
            },
        ),
    ];
    Shown::new(Key("chain", 1), What::Chain(Chain { steps, back: false }))
}

fn acts(world: &World<Part>, view: &View) -> Vec<Act> {
    if let Some(down) = [SERVICE, WEBSITE, SPARE, super::node::PEOPLE]
        .into_iter()
        .find(|node| world.condition(*node) == Some(Up::Down))
    {
        return vec![Act::new(format!("Start {down} again"), vec![Input::Restart(down)])];
    }
    let put = |kind: &Kind| Input::Fault(SERVICE, kind.name.into());
    let clean = || Act::new("Fix everything and restart", vec![command("mend")]);
    let mut acts = Vec::new();
    match (view.reached, view.kind().map(|kind| kind.condition)) {
        (Reached::Nothing, _) | (_, None) => {
            acts.push(Act::new("Put a memory leak into the code", vec![put(&KINDS[0])]));
            acts.push(Act::new("Put in all 12 faults", KINDS.iter().map(put).collect()));
        }
        (Reached::Fault, Some(condition)) => {
            acts.push(match condition {
                Condition::ManyOrders | Condition::OrdersAtOnce => {
                    Act::new("Begin the sale: 40 visits a second", vec![set("rate", SALE)])
                }
                Condition::UnusualOrder => {
                    Act::new("Let unusual orders come", vec![set("unusual_percent", 10)])
                }
                Condition::Restart => Act::new("Restart the service", vec![command("restart")]),
            });
            acts.push(Act::new("Put in all 12 faults", KINDS.iter().map(put).collect()));
        }
        (Reached::Activated | Reached::Error | Reached::Failure, Some(_)) => {
            acts.push(clean());
            if view.stuck > 0 && world.config().timeout.us() > 250_000 {
                let wait = vec![set("timeout_ms", 250)];
                acts.push(Act::new("Let the website wait only 0.25 s", wait));
            }
        }
    }
    acts
}

fn saying(view: &View) -> Option<Saying> {
    let kind = view.kind()?;
    let point = |text: &str, more: String| Some(Saying::new(Weight::Point, text, more));
    match view.reached {
        Reached::Nothing => None,
        Reached::Fault if view.failing == 0 => point(
            "There is a fault, but it does no harm",
            match kind.condition {
                Condition::ManyOrders if view.rate / 2 > kind.back / kind.each => {
                    "Orders now come faster than it can bear, and the damage begins to grow."
                }
                Condition::ManyOrders => "It is dormant until more orders come.",
                Condition::OrdersAtOnce => {
                    "It is dormant until two orders arrive at the same time."
                }
                Condition::UnusualOrder => "It is dormant until an unusual order arrives.",
                Condition::Restart => "It is dormant until the service restarts.",
            }
            .into(),
        ),
        Reached::Activated if view.failing == 0 => point(
            "The condition has occurred: the fault is active",
            "The state is still correct.".into(),
        ),
        Reached::Error => point(
            "The internal state is wrong, but no user has noticed yet",
            "There is still time to break the chain.".into(),
        ),
        Reached::Failure if view.is_masked() => point(
            "The order service fails, but no user notices",
            "The second server answers instead.".into(),
        ),
        Reached::Failure if view.stuck == THREADS => point(
            "The failure of the order service is a fault of the website",
            "All of its threads wait for the order service, so no visitor gets a page.".into(),
        ),
        Reached::Failure => {
            point("The error has reached the users: this is a failure", format!("{}.", kind.title))
        }
        Reached::Fault | Reached::Activated => None,
    }
}

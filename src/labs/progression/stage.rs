//! The stage: orders pass a fault in the order service, and the resulting error is drawn as a tank that fills up. The
//! failure then reaches people through the website.

use std::iter::repeat_n;

use faultline_sim::stage::{
    Dot, Figure, Key, Lane, Look, Part, PartKind, People, PlaceKind, Places, Route, Scale, Shape,
    Side, Sign, Stage, Stream, Stroke, SuggestedAction, Tank, Tone, Unit, VisibilityCondition,
    Wire,
};
use faultline_sim::{Condition as Up, Input, NodeId, RequestLog, World};

use super::config::SALE_RATE;
use super::faults::{ActivationCondition, FAULT_KINDS, FailureEffect, FaultKind};
use super::node::{Node, ORDER_SERVICE, PEOPLE, SPARE_SERVICE, WEBSITE};
use super::service::Defect;
use super::spec::{blocked_thread_count, people, service};
use super::website::THREAD_COUNT;
use super::{LAB, headlines};

const FAULT_KEY: Key = Key("fault", 0);
const TANK_KEY: Key = Key("tank", 0);
const ERROR_KEY: Key = Key("error", 0);
const FAILURE_KEY: Key = Key("failure", 0);

/// How far the most advanced fault has progressed through the stages: present, activated, error, failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum FaultProgress {
    NoFault,
    Fault,
    Activated,
    Error,
    Failure,
}

/// A summary of the order service's state, for drawing the stage.
struct ServiceView {
    defect: Option<Defect>,
    progress: FaultProgress,
    /// Number of people who are not served.
    unserved_people: usize,
    /// Number of website threads blocked by an order service that does not answer.
    stuck_threads: usize,
    /// Number of orders per second that reach the order service.
    arriving_orders: u64,
    /// Whether the order service runs and does not hang.
    is_working: bool,
    /// Whether answers of the order service reach the website.
    is_heard: bool,
    unusual_percent: u64,
}

impl ServiceView {
    fn new(world: &World<Node>, requests: &RequestLog, has_failed_order: bool) -> ServiceView {
        let (service, config) = (service(world, ORDER_SERVICE), world.config());
        let hang_cause = service.and_then(|it| it.hang_cause);
        let failing = requests.service().failing as usize;
        let causes_failure = |defect: &Defect| {
            let kind = defect.fault.kind();
            let is_refusing = has_failed_order && (failing > 0 || config.spare);
            match kind.effect {
                FailureEffect::Hangs => hang_cause == Some(defect.fault),
                _ if hang_cause.is_some() || !defect.is_error() => false,
                FailureEffect::SellsTwice => has_failed_order,
                FailureEffect::RefusesDamaged => is_refusing,
                FailureEffect::RefusesWhenFull => {
                    is_refusing && defect.damage >= kind.failure_threshold()
                }
            }
        };
        let progress = |defect: &Defect| match () {
            () if causes_failure(defect) => FaultProgress::Failure,
            () if defect.is_error() => FaultProgress::Error,
            () if defect.is_active => FaultProgress::Activated,
            () => FaultProgress::Fault,
        };
        let rank = |defect: &Defect| (progress(defect), defect.damage, !defect.is_fixed);
        // The faults of a crashed service remain in its code and files.
        let all = service.map(|it| &it.defects).or(world.durable(ORDER_SERVICE));
        // Ignore faults that are fixed and have left no damage.
        let relevant = all.into_iter().flatten().filter(|it| !it.is_fixed || it.damage > 0);
        let defect =
            relevant.reduce(|best, next| if rank(next) > rank(best) { next } else { best });
        let is_working = world.condition(ORDER_SERVICE) == Some(Up::Up) && hang_cause.is_none();
        let (is_asked, is_heard) =
            (world.reaches(WEBSITE, ORDER_SERVICE), world.reaches(ORDER_SERVICE, WEBSITE));
        let blocked = blocked_thread_count(world);
        let gets_orders = world.reaches(PEOPLE, WEBSITE) && is_asked && blocked < THREAD_COUNT;
        ServiceView {
            defect: defect.copied(),
            progress: defect.map_or(FaultProgress::NoFault, progress),
            unserved_people: failing,
            stuck_threads: if is_working && is_asked && is_heard { 0 } else { blocked },
            arriving_orders: if gets_orders { config.rate.div_ceil(2) } else { 0 },
            is_working,
            is_heard,
            unusual_percent: config.unusual,
        }
    }

    /// Returns the number of answers per second that reach the website.
    fn answers(&self) -> u64 {
        if self.is_working && self.is_heard { self.arriving_orders } else { 0 }
    }

    /// Returns whether users are unaffected: every person was served, and the fault is not of a kind that confirms
    /// orders for articles that are already sold.
    fn is_masked(&self) -> bool {
        self.unserved_people == 0
            && self.fault_kind().is_none_or(|kind| kind.effect != FailureEffect::SellsTwice)
    }

    fn fault_kind(&self) -> Option<&'static FaultKind> {
        self.defect.map(|defect| defect.fault.kind())
    }
}

/// Builds the stage. `has_failed_order` is whether the order service has refused, ignored or oversold an order since it
/// started, and `is_interrupted` whether its path has been broken since the last order arrived.
pub fn stage(
    world: &World<Node>,
    requests: &RequestLog,
    has_failed_order: bool,
    is_interrupted: bool,
) -> Stage {
    let mut view = ServiceView::new(world, requests, has_failed_order);
    if is_interrupted {
        view.arriving_orders = 0;
    }
    let has_taken_over = headlines::claim(world, requests, has_failed_order)
        .is_some_and(|it| it.id == "failure_masked");
    let users = Part::stacked(vec![
        website_card(world, &view),
        failure_part(world, &view),
        crowd_part(world, &view, requests),
    ]);
    let spare = match world.config().spare {
        true => spare_server(world, has_taken_over),
        false => spare_server(world, false).only(VisibilityCondition::Wide),
    };
    let servers = Part::stacked(vec![spare, order_service_card(world, &view)]);
    let mut parts = vec![Part::along(vec![servers, users])];
    let is_harming = view.defect.is_some_and(|it| it.is_active && !it.is_fixed)
        && view.progress < FaultProgress::Failure
        && view.arriving_orders > 0;
    let drops = Wire::new(FAULT_KEY, TANK_KEY, Stroke::Track, Tone::Doubt)
        .stream(Look::Waits, if is_harming { 64 } else { 0 });
    parts.push(drops.route(Route::AxisAligned).into_part().only(VisibilityCondition::Wide));
    parts.push(
        Wire::track(ORDER_SERVICE, WEBSITE, view.answers())
            .link(ORDER_SERVICE, WEBSITE)
            .route(Route::AxisAligned)
            .into_part(),
    );
    if view.progress >= FaultProgress::Error {
        let stroke = if view.progress == FaultProgress::Failure && !view.is_masked() {
            (Stroke::Arrow, Tone::Bad)
        } else {
            (Stroke::Dashed, Tone::Quiet)
        };
        parts.push(
            Wire::new(ERROR_KEY, FAILURE_KEY, stroke.0, stroke.1)
                .into_part()
                .only(VisibilityCondition::Wide),
        );
    }
    Stage { parts, acts: suggested_actions(world, &view), sayings: Vec::new() }
}

/// Returns the caption of a node that has crashed or is paused.
fn stopped_note(world: &World<Node>, node: NodeId) -> Option<&'static str> {
    match world.condition(node)? {
        Up::Up => None,
        Up::Paused => Some("Is paused"),
        Up::Down => Some("Has crashed"),
    }
}

fn spare_server(world: &World<Node>, has_taken_over: bool) -> Part {
    let hangs = service(world, SPARE_SERVICE).is_some_and(|it| it.hang_cause.is_some());
    let (note, tone) = match stopped_note(world, SPARE_SERVICE) {
        Some(note) => (note, Tone::Bad),
        None if hangs => ("Hangs", Tone::Bad),
        None if !world.config().spare => ("Not in use", Tone::Quiet),
        None if has_taken_over => ("Answers the orders instead", Tone::Good),
        None => ("For orders that fail at the first", Tone::Quiet),
    };
    Unit::card(LAB.node_name(SPARE_SERVICE))
        .note(note, tone)
        .sign((has_taken_over && !hangs).then_some(Sign::Right))
        .into_node_part(SPARE_SERVICE)
}

fn order_service_card(world: &World<Node>, view: &ServiceView) -> Part {
    let (orders, answers) = (view.arriving_orders, view.answers());
    let lane = |look, a_second, text: String| {
        Part::unkeyed(PartKind::Lane(Lane {
            between: None,
            streams: vec![Stream { look, a_second, back: false, text }],
            cut: false,
        }))
    };
    let unusual = if view.unusual_percent > 0 {
        format!(", {} % unusual", view.unusual_percent)
    } else {
        String::new()
    };
    let arriving = match orders {
        0 if !view.is_working => lane(Look::Waits, 0, "Takes no orders".into()),
        0 => lane(Look::Waits, 0, "No orders arrive".into()),
        _ => lane(Look::Waits, orders, format!("{orders} orders/s{unusual}")),
    };
    let failure = view.defect.filter(|_| view.progress == FaultProgress::Failure);
    let (look, text) = match failure.map(|it| (it.fault.kind().effect, it.is_fixed)) {
        _ if !view.is_working || orders == 0 => (Look::Failed, "No answers"),
        _ if !view.is_heard => (Look::Failed, "Answers are lost"),
        None | Some((FailureEffect::SellsTwice, true)) => (Look::Served, "All confirmed"),
        Some((FailureEffect::SellsTwice, false)) => (Look::Waits, "Some sold twice"),
        Some(_) => (Look::Rejected, "Orders refused"),
    };
    let leaving = lane(look, answers, text.into());
    let (fault, error) = (fault_figure(world, view), error_figure(view));
    let remark = Part::from(
        Figure::label("", Tone::Plain)
            .note(view.fault_kind().map_or("", |kind| kind.description), Tone::Quiet),
    );
    let wide = [
        Part::along(vec![
            arriving,
            fault.clone().caption_side(Side::Above).into_part(FAULT_KEY),
            leaving,
        ]),
        Part::space(),
        Part::along(vec![remark, damage_tank(world, view), error.clone().into_part(ERROR_KEY)]),
    ];
    let compact =
        |figure: Figure| Part::from(figure.scale(Scale::Medium).caption_side(Side::Right));
    let upright =
        [Part::side_by_side(vec![compact(fault), compact(error)]), damage_tank(world, view)];
    let inside = wide
        .map(|part| part.only(VisibilityCondition::Wide))
        .into_iter()
        .chain(upright.map(|part| part.only(VisibilityCondition::Upright)));
    Unit::card("Order service")
        .note(stopped_note(world, ORDER_SERVICE).unwrap_or_default(), Tone::Bad)
        .children(inside.collect())
        .into_node_part(ORDER_SERVICE)
}

/// Returns the figure for one link of the chain of fault, error and failure. The figure is dashed until the fault has
/// progressed as far as `link`.
fn chain_link_figure(
    view: &ServiceView,
    link: FaultProgress,
    (title, sign, tone): (&str, Sign, Tone),
    note: &str,
) -> Figure {
    let figure = Figure::new(Shape::Sign)
        .sign(sign)
        .scale(Scale::Large)
        .caption_side(Side::Right)
        .note(note, Tone::Quiet);
    if view.progress >= link {
        figure.title(title, tone)
    } else {
        figure.title(title, Tone::Quiet).tone(Tone::Pending)
    }
}

fn fault_figure(world: &World<Node>, view: &ServiceView) -> Figure {
    // A crash or a pause is a fault even if the service has no defect.
    let (link, fallback) = match world.condition(ORDER_SERVICE) {
        Some(Up::Down) => (FaultProgress::NoFault, "Crash"),
        Some(Up::Paused) => (FaultProgress::NoFault, "Pause"),
        _ => (FaultProgress::Fault, "No defect"),
    };
    let note = match (view.defect, view.fault_kind()) {
        (Some(defect), Some(kind)) if defect.is_fixed => format!("{}, fixed", kind.title),
        (Some(defect), Some(kind)) => {
            format!("{}, {}", kind.title, if defect.is_active { "active" } else { "dormant" })
        }
        _ => fallback.into(),
    };
    chain_link_figure(view, link, ("Fault", Sign::Fault, Tone::Bad), &note)
}

fn error_figure(view: &ServiceView) -> Figure {
    let is_outage = view.defect.is_none() && !view.is_working && view.unserved_people > 0;
    let link = if is_outage { FaultProgress::NoFault } else { FaultProgress::Error };
    let note = match view.progress {
        _ if is_outage => "Not running",
        FaultProgress::Error | FaultProgress::Failure => "The state is wrong",
        _ if view.unserved_people > 0 || view.stuck_threads > 0 => "None here",
        _ => "None",
    };
    chain_link_figure(view, link, ("Error", Sign::Alert, Tone::Doubt), note)
}

fn failure_part(world: &World<Node>, view: &ServiceView) -> Part {
    let is_connected = |node| world.reaches(WEBSITE, node) && world.reaches(node, WEBSITE);
    let has_spare = world.config().spare && is_connected(SPARE_SERVICE);
    let note = match view.progress {
        FaultProgress::Failure if !is_connected(PEOPLE) || !is_connected(ORDER_SERVICE) => {
            "Hidden by another fault"
        }
        FaultProgress::Failure if view.is_masked() && has_spare => "Masked by the second server",
        FaultProgress::Failure if view.is_masked() => "Not noticed yet",
        FaultProgress::Failure => "Users notice it",
        // The users can also go without service because of a crash or a cut link.
        FaultProgress::NoFault if view.unserved_people > 0 => "Users notice it",
        FaultProgress::NoFault => "None from a defect",
        _ => "None from this defect",
    };
    let link = if view.defect.is_some() { FaultProgress::Failure } else { FaultProgress::NoFault };
    let figure = chain_link_figure(view, link, ("Failure", Sign::Wrong, Tone::Bad), note);
    // As in the fault chain, a failure is lit only if users notice it.
    match view.is_masked() {
        true => figure.title("Failure", Tone::Quiet).tone(Tone::Pending).into_part(FAILURE_KEY),
        false => figure.into_part(FAILURE_KEY),
    }
}

/// Returns the tank that shows the damage relative to its limit.
fn damage_tank(world: &World<Node>, view: &ServiceView) -> Part {
    let (kind, damage) = view
        .fault_kind()
        .zip(view.defect.map(|defect| defect.damage))
        .unwrap_or((&FAULT_KINDS[0], 0));
    let is_down = world.condition(ORDER_SERVICE) == Some(Up::Down);
    let text = match kind.condition {
        _ if is_down => "Stopped".into(),
        ActivationCondition::Restart if damage > 0 => "Loaded at the last start".into(),
        ActivationCondition::Restart => "Harmless until the next restart".into(),
        _ => kind.gauge_text(damage),
    };
    let tone = if view.progress >= FaultProgress::Error { Tone::Doubt } else { Tone::Plain };
    let value = if is_down { 0 } else { kind.base_reading + damage / 1_000 };
    let max = kind.base_reading + kind.damage_limit;
    Part::new(TANK_KEY, PartKind::Tank(Tank { value, max, limit: None, text, tone, upright: true }))
}

fn website_card(world: &World<Node>, view: &ServiceView) -> Part {
    let busy = blocked_thread_count(world);
    let dot = |place| Dot {
        key: Key("thread", place),
        look: Look::Waits,
        letter: None,
        place: place as u32,
        touch: None,
    };
    let stopped = stopped_note(world, WEBSITE);
    let (note, tone) = match (stopped, view.stuck_threads) {
        (Some(note), _) => (note.into(), Tone::Bad),
        (None, 0) => {
            (format!("{} of {THREAD_COUNT} threads are free", THREAD_COUNT - busy), Tone::Good)
        }
        (None, stuck) => {
            (format!("{stuck} of {THREAD_COUNT} threads wait for the service"), Tone::Bad)
        }
    };
    let dots = Places::bare((0..busy as u64).map(dot).collect(), "");
    let threads = Places {
        kind: PlaceKind::Slots,
        places: Some(THREAD_COUNT as u64),
        tone,
        across: THREAD_COUNT,
        ..dots
    };
    let unit = Unit::card("Website").note(note, tone).sign(
        (stopped.is_none() && view.stuck_threads > 0 && view.progress == FaultProgress::Failure)
            .then_some(Sign::Fault),
    );
    unit.children(vec![Part::new(Key("threads", 0), PartKind::Places(threads))])
        .into_node_part(WEBSITE)
}

/// Returns the people, each marked as served or not served if that is known.
fn crowd_part(world: &World<Node>, view: &ServiceView, requests: &RequestLog) -> Part {
    let (waiting, is_stalled) =
        (requests.waiting(world.now()) as usize, requests.is_stalled(world.now()));
    let stopped = stopped_note(world, PEOPLE);
    let Some(people) = people(world).filter(|_| stopped.is_none()) else {
        return Figure::new(Shape::Crowd)
            .title("People's browser", Tone::Plain)
            .note(stopped.unwrap_or_default(), Tone::Bad)
            .into_node_part(PEOPLE);
    };
    // The request log gives the number of crosses. They go to the people who got no page, then to those who have
    // waited longest.
    let mut order: Vec<_> = people.persons.iter().enumerate().collect();
    order.sort_by_key(|(_, it)| {
        (it.was_served, it.pending_visit.is_none(), it.pending_visit.map(|(_, since)| since))
    });
    // An earlier page says nothing about the present if no page can arrive.
    let is_connected = world.reaches(PEOPLE, WEBSITE) && world.reaches(WEBSITE, PEOPLE);
    let mut each = vec![(is_connected && !is_stalled).then_some(Sign::Right); order.len()];
    let signs = repeat_n(Some(Sign::Wrong), view.unserved_people).chain(repeat_n(None, waiting));
    for ((index, _), sign) in order.into_iter().zip(signs) {
        each[index] = sign;
    }
    let caption = match view.unserved_people {
        _ if is_stalled => Part::note("No person is served", Tone::Bad),
        0 if waiting > 0 => Part::note(format!("{waiting} of {} waiting", each.len()), Tone::Doubt),
        0 if !is_connected => Part::note("No pages arrive", Tone::Doubt),
        0 => Part::note(format!("All {} people are served", each.len()), Tone::Good),
        failing => Part::note(format!("{failing} of {} people not served", each.len()), Tone::Bad),
    };
    Part::stacked(vec![
        Part::unkeyed(PartKind::People(People { outcomes: each, rows: 2, is_unaffected: false })),
        caption,
    ])
    .for_node(PEOPLE)
}

fn set_param_input(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

fn service_command(text: impl Into<String>) -> Input {
    Input::Command(ORDER_SERVICE, text.into())
}

fn suggested_actions(world: &World<Node>, view: &ServiceView) -> Vec<SuggestedAction> {
    if let Some(down) = [ORDER_SERVICE, WEBSITE, SPARE_SERVICE, PEOPLE]
        .into_iter()
        .find(|node| world.condition(*node) == Some(Up::Down))
    {
        let label = format!("Restart {}", LAB.node_in_sentence(down));
        return vec![SuggestedAction::new(label, vec![Input::Restart(down)])];
    }
    let put = |kind: &FaultKind| Input::Fault(ORDER_SERVICE, kind.name.into());
    let clean =
        || SuggestedAction::new("Fix everything and restart", vec![service_command("mend")]);
    let mut actions = Vec::new();
    match (view.progress, view.fault_kind().map(|kind| kind.condition)) {
        (FaultProgress::NoFault, _) | (_, None) => {
            actions.push(SuggestedAction::new("Add a memory leak", vec![put(&FAULT_KINDS[0])]));
            actions.push(SuggestedAction::new(
                "Add all 12 faults",
                FAULT_KINDS.iter().map(put).collect(),
            ));
        }
        (FaultProgress::Fault, Some(condition)) => {
            actions.push(match condition {
                ActivationCondition::ManyOrders | ActivationCondition::ConcurrentOrders => {
                    SuggestedAction::new(
                        "Begin the sale: 40 visits a second",
                        vec![set_param_input("rate", SALE_RATE)],
                    )
                }
                ActivationCondition::UnusualOrder => SuggestedAction::new(
                    "Send unusual orders",
                    vec![set_param_input("unusual_percent", 10)],
                ),
                ActivationCondition::Restart => SuggestedAction::new(
                    "Restart the order service",
                    vec![service_command("restart")],
                ),
            });
            actions.push(SuggestedAction::new(
                "Add all 12 faults",
                FAULT_KINDS.iter().map(put).collect(),
            ));
        }
        (FaultProgress::Activated | FaultProgress::Error | FaultProgress::Failure, Some(_)) => {
            actions.push(clean());
            actions.push(SuggestedAction::new(
                "Restart the order service",
                vec![service_command("restart")],
            ));
            if view.stuck_threads > 0 && world.config().timeout.us() > 250_000 {
                let wait = vec![set_param_input("timeout_ms", 250)];
                actions.push(SuggestedAction::new("Set a website timeout of 0.25 s", wait));
            }
        }
    }
    actions
}

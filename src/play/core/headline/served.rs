//! The served count: how many users are served, in the same noun that the headline uses.

use faultline_kit::Run;
use faultline_kit::headline::Facts;
use faultline_kit::scene::SceneExt;
use faultline_sim::faults::{FaultRecord, HOLD_MAX};
use faultline_sim::requests::WINDOW;
use faultline_sim::view::{Look, SceneNode};
use faultline_sim::{Audience, Condition, NodeId, Outcome, RequestLog, Scene, Service, Span, tr};

use super::audience::{
    GOAL_WINDOW_JOBS, GOAL_WINDOW_USERS, SERVED, SERVED_AND_WAITING, WAITING, user_noun,
};
use crate::fault_action::FaultAction;
use crate::words::format_span;

/// After this time without a good answer, the earlier ones of individual users say nothing about the present.
pub(super) const SILENCE: Span = Span::from_secs(2);

/// The same for anonymous users who send requests all the time.
const CROWD_SILENCE: Span = Span::from_ms(500);

/// An answer that arrives this soon after a fault may not have met it.
const ANSWER_TRANSIT: Span = Span::from_ms(100);

/// Returns the nodes that send the users' requests.
pub(crate) fn clients(scene: &Scene) -> impl Iterator<Item = &SceneNode> {
    scene.nodes.iter().filter(|node| match node.id.letter() {
        'w' => node.view.look == Look::Client,
        letter => letter == 'c',
    })
}

/// How many users are served, for the status beside the fault chain.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ServedCount {
    /// Number of users that are served.
    pub served: u32,
    /// Number of users that are waiting for an answer, and are neither served nor failing.
    pub waiting: u32,
    /// Number of users in all.
    pub total: u32,
    /// The count in words: "63 of 64 requests served".
    pub text: String,
    /// Whether the count covers the requests that ended in the last second, rather than users.
    pub covers_last_second: bool,
    /// Whether the count rests on a late answer, or on one from before a crash, a pause, a cut or a harmful fault.
    pub predates_fault: bool,
    /// The period that the count covers, as a note for `text`: "(5 s window)".
    pub period: Option<&'static str>,
    /// The time since the last successful request, if `text` shows it instead of a count.
    pub silence: Option<Span>,
}

impl ServedCount {
    /// Counts the users of a run in its current scene.
    pub fn new(run: &dyn Run, scene: &Scene) -> ServedCount {
        let service = &scene.service;
        let log = run.requests();
        let is_crowd = log.is_some_and(|log| matches!(log.audience(), Audience::Crowd(_)));
        let has_no_client = has_no_client(scene);
        let (served, waiting, total) =
            if has_no_client { (0, 0, 0) } else { count_users(run, scene) };
        let has_restarted = !has_no_client && log.is_some_and(|log| log.are_outcomes_outdated());
        let has_outcome =
            service.failed || (!has_restarted && scene.requests.totals().served() > 0);

        // Users behind one client node share their path, so they are stalled together.
        let is_stalled =
            clients(scene).count() == 1 && log.is_some_and(|log| log.is_stalled(scene.time));
        let served = if has_outcome && !is_stalled && !has_restarted { served } else { 0 };
        let caveat = log.filter(|_| served > 0).and_then(|log| caveat(log, scene, served == total));
        let is_outdated = run.fact("outdated-answers", &[]) == Some(true.into());
        let caveat = is_outdated.then_some(tr!("(unconfirmed)")).filter(|_| served > 0).or(caveat);
        let has_slow_client = clients(scene).any(|it| it.slow > Span::ZERO);
        let has_late_item = log.is_some_and(|it| {
            matches!(it.audience(), Audience::Items(..)) && it.is_latest_answer_late()
        });
        let is_in_doubt =
            service.failed || has_late_item || (is_crowd || has_slow_client) && waiting > 0;
        let are_rare = run.fact("rare-requests", &[]).is_some();
        let silence = log
            .filter(|it| {
                (served > 0 || service.failed && !has_no_client && it.is_crowd_silent(scene.time))
                    && is_in_doubt
                    && !are_rare
            })
            .and_then(|it| silence(it, scene));
        // Users who have not asked since the service stalled are neither served nor failing.
        let has_untested_users = served == 0
            && !is_crowd
            && clients(scene).count() == 1
            && service.failed
            && service.failing + waiting < total;
        let gap = log.and_then(RequestLog::last_served_at).map(|it| scene.time.since(it));
        let silence = silence.or(gap.filter(|it| has_untested_users && *it >= CROWD_SILENCE));
        let (served, caveat) = if silence.is_some() { (0, None) } else { (served, caveat) };
        let count = |template| user_noun(service).count(template, [served, waiting, total]);
        let (failing, isolated) =
            (service.failing, clients(scene).filter(|it| is_isolated(it, scene)).count() as u32);
        // The clients who failed may well be served by now.
        let has_two_outages = failing > 0
            && isolated > 0
            && failing + isolated == total
            && clients(scene).enumerate().all(|(index, it)| {
                log.is_some_and(|log| log.serves_client(index)) == is_isolated(it, scene)
            })
            && !is_crowd
            && scene.faults.iter().all(|it| !it.present || !it.harms());
        let newcomers = log.map_or(0, |it| count_newcomers(it, scene));
        let has_newcomers = newcomers > 0 && served > 0 && served + newcomers == total;
        let text = match (served, waiting) {
            _ if has_newcomers => tr!("{served} served, {newcomers} yet to ask"),
            (0, 0) if has_two_outages && silence.is_none() => {
                tr!("Failed earlier: {failing}, cut off: {isolated}")
            }
            _ if let Some(time) = silence.map(format_span) => match waiting {
                0 => tr!("None served for {time}"),
                _ => tr!("None served for {time}, {waiting} waiting"),
            },
            (0, 1..) if waiting == total || service.failing == 0 => {
                user_noun(service).count(WAITING, [0, waiting, waiting])
            }
            _ if has_no_client && run.fact("unsolicited-answers", &[]).is_some() => {
                tr!("Not served").into()
            }
            _ if has_no_client => tr!("No requests are sent").into(),
            (_, 0)
                if !has_outcome
                    && (has_restarted || scene.requests.totals()[Outcome::Late] > 0) =>
            {
                tr!("No recent answers").into()
            }
            (_, 0) if !has_outcome => tr!("No answers yet").into(),
            (_, 0) if total == 0 => tr!("No recent answers").into(),
            (_, 0) => count(SERVED),
            _ if is_crowd && !service.failed => tr!("{served} served, {waiting} waiting"),
            _ => count(SERVED_AND_WAITING),
        };
        let covers_last_second = is_crowd && waiting == 0 && served > 0;
        let predates_fault = caveat.is_some();
        let is_forecast = has_outcome
            && !has_newcomers
            && (served > 0 || waiting == 0 || service.failing > 0)
            && !is_stalled
            && silence.is_none()
            && !is_crowd
            && clients(scene).count() == total as usize
            && clients(scene).filter(|it| it.condition == Condition::Up).count()
                > (served + waiting + service.failing) as usize;
        let is_reach_known = run
            .fact("reachable-users", &[])
            .and_then(|it| it.number())
            .is_some_and(|it| it as u32 <= served + waiting);
        let period = match service.users {
            _ if silence.is_some()
                && !is_crowd
                && log.is_some_and(RequestLog::is_latest_answer_late) =>
            {
                Some(tr!("(only late answers)"))
            }
            _ if is_forecast && served > 0 && predates_fault && !is_reach_known => caveat,
            _ if is_forecast
                && (service.failed
                    || !is_reach_known && !clients(scene).any(|it| is_isolated(it, scene))) =>
            {
                Some(tr!("(unconfirmed)"))
            }
            // Translators: follows "1 of 2 clients served", if the other one has not sent a request since it lost its server.
            _ if is_forecast => Some(tr!("(if all asked now)")),
            "loyal generals" if has_outcome => Some(tr!("(latest decisions)")),
            _ if predates_fault && !service.failed => caveat,
            GOAL_WINDOW_USERS | GOAL_WINDOW_JOBS if served > 0 => Some(tr!("(5 s window)")),
            _ if covers_last_second && run.fact("usual-failures", &[]) == Some(true.into()) => {
                // Translators: follows "98 of 98 requests served", if a few requests fail even without a fault.
                Some(tr!("(usual failures aside)"))
            }
            _ if is_crowd && are_rare && served > 0 => Some(tr!("(last second)")),
            _ => covers_last_second.then_some(tr!("(last second)")).or(caveat),
        };
        ServedCount {
            served,
            waiting,
            total,
            text,
            covers_last_second,
            predates_fault,
            period,
            silence,
        }
    }
}

/// Returns the time since the last successful request, if it is long enough to make the count stale.
fn silence(log: &RequestLog, scene: &Scene) -> Option<Span> {
    let is_at_client = |fault: &FaultRecord| {
        let action = FaultAction::of(fault);
        clients(scene).any(|it| action.touches(it.id))
    };
    let limit = match (scene.service.users, log.audience()) {
        // The log's answers go to users, not to jobs.
        (GOAL_WINDOW_JOBS, _) => return None,
        (GOAL_WINDOW_USERS, _) | (_, Audience::Crowd(_)) => CROWD_SILENCE,
        // One client's fault says nothing about another one, which may be between two requests.
        (_, Audience::Clients(_, 2..)) if scene.faults.iter().all(is_at_client) => return None,
        (_, Audience::Clients(..) | Audience::Items(..)) => SILENCE,
        _ => return None,
    };
    log.last_served_at().map(|it| scene.time.since(it)).filter(|it| *it >= limit)
}

/// Returns whether the count covers the 5 s window of a design's goal.
pub fn has_goal_window(service: &Service) -> bool {
    [GOAL_WINDOW_USERS, GOAL_WINDOW_JOBS].contains(&service.users)
}

/// Returns the only client, if it is so slow that answers have been waiting for it for a second.
pub(crate) fn swamped_client(scene: &Scene) -> Option<NodeId> {
    let client = clients(scene).next().filter(|_| clients(scene).count() == 1)?;
    (lag(client, scene) > WINDOW).then_some(client.id)
}

/// Returns the age of the oldest message that a slow node has not read yet, or zero if the node is not slow.
pub(crate) fn lag(node: &SceneNode, scene: &Scene) -> Span {
    let messages = scene.messages.iter().map(|it| &it.message);
    let unread = messages.filter(|it| it.to == node.id && node.slow > Span::ZERO);
    unread.map(|it| scene.time.since(it.sent_at)).max().unwrap_or(Span::ZERO)
}

/// Returns whether the lab has clients, and all of them have stopped.
pub(super) fn has_no_client(scene: &Scene) -> bool {
    // A design's parts have free names, and its goal keeps its window.
    !has_goal_window(&scene.service)
        && clients(scene).next().is_some()
        && clients(scene).all(|it| it.condition != Condition::Up)
}

/// Returns the numbers of served users, of waiting users, and of all users.
fn count_users(run: &dyn Run, scene: &Scene) -> (u32, u32, u32) {
    let (service, log) = (&scene.service, run.requests());
    // A lab that follows its users by itself knows how many are waiting, or how many an answer can reach.
    let reported = |name| run.fact(name, &[]).and_then(|it| it.number()).map(|it| it as u32);
    let held_up = log.map_or(0, |log| held_up(log, scene));
    let logged = Facts::new(Some(run), scene).waiting().max(held_up);
    let reported_waiting = reported("waiting-users");

    let unharmed =
        service.total.saturating_sub(service.failing + reported("stopped-users").unwrap_or(0));
    let waiting = match log.map(|log| log.audience()) {
        Some(Audience::Clients(..) | Audience::Items(..)) => {
            reported_waiting.unwrap_or(logged).min(unharmed)
        }
        _ => reported_waiting.unwrap_or(logged),
    };
    // Results that need no request can arrive over a link that is cut in the other direction.
    let gets_results = service.total == 1
        && log.and_then(RequestLog::last_served_at).is_some_and(|at| {
            scene.time.since(at) < CROWD_SILENCE
                && scene.faults.iter().all(|it| it.introduced().time < at)
        });
    // A stopped client gets no answers, but that is not a failure of the service.
    let (served, total) = match log.map(|log| log.audience()) {
        Some(Audience::Clients(_, count)) if count == clients(scene).count() && !service.failed => {
            let is_served = |(index, node): &(usize, &SceneNode)| {
                let is_delayed = log.is_some_and(|log| log.is_client_delayed(*index, scene.time));
                let is_untested =
                    scene.faults.len() > 1 && log.is_some_and(|log| !log.serves_client(*index));
                node.condition == Condition::Up
                    && !(is_isolated(node, scene) && !gets_results
                        || waiting > 0 && is_delayed
                        || is_untested)
            };
            let served = clients(scene).enumerate().filter(is_served).count() as u32;
            let is_absent = |(index, node): &(usize, &SceneNode)| {
                node.condition != Condition::Up
                    && !log.is_some_and(|log| log.is_client_delayed(*index, scene.time))
            };
            let absent = clients(scene).enumerate().filter(is_absent).count() as u32;
            (served.min(unharmed.saturating_sub(waiting + absent)), service.total)
        }
        Some(Audience::Clients(_, count)) if count == clients(scene).count() => {
            let is_served = |(index, node): &(usize, &SceneNode)| {
                node.condition == Condition::Up
                    && !is_isolated(node, scene)
                    && log.is_some_and(|log| log.serves_client(*index))
            };
            let served = clients(scene).enumerate().filter(is_served).count() as u32;
            (served.min(unharmed.saturating_sub(waiting)), service.total)
        }
        Some(Audience::Clients(..) | Audience::Items(..)) => {
            (unharmed.saturating_sub(waiting), service.total)
        }
        _ if reported_waiting.is_some() => (unharmed.saturating_sub(waiting), service.total),
        _ if waiting > 0
            && !service.failed
            && log.is_some_and(|it| it.is_crowd_silent(scene.time)) =>
        {
            (0, waiting)
        }
        _ => (unharmed, service.total + waiting),
    };
    let served = served.min(reported("reachable-users").unwrap_or(served));
    // If nobody is served, even the newest request is in doubt.
    let is_stuck = |log: &&RequestLog| {
        served == 0
            && waiting > 0
            && reported_waiting.is_none()
            && matches!(log.audience(), Audience::Clients(..))
    };
    let open = log.filter(is_stuck).map_or(0, |log| log.waiting(faultline_sim::Time(u64::MAX)));
    (served, waiting.max(open.min(unharmed)), total)
}

/// Counts the running, connected clients that have never sent a request.
fn count_newcomers(log: &RequestLog, scene: &Scene) -> u32 {
    let is_quiet = matches!(log.audience(), Audience::Clients(_, count) if count == clients(scene).count())
        && scene.service.failing == 0
        && log.waiting(faultline_sim::Time(u64::MAX)) == 0;
    let is_new = |(index, node): &(usize, &SceneNode)| {
        is_quiet
            && node.condition == Condition::Up
            && !is_isolated(node, scene)
            && !log.serves_client(*index)
    };
    clients(scene).enumerate().filter(is_new).count() as u32
}

/// Returns whether a client can exchange no messages with any server.
fn is_isolated(client: &SceneNode, scene: &Scene) -> bool {
    let mut servers = scene.nodes.iter().filter(|it| it.id.letter() != client.id.letter());
    servers.all(|it| scene.is_cut(client.id, it.id) || scene.is_cut(it.id, client.id))
}

/// Counts the users whom a fault delays. Only the requests that have ended are judged, so the service looks perfect
/// until the first deadline passes.
fn held_up(log: &RequestLog, scene: &Scene) -> u32 {
    let is_untested = |it: &FaultRecord| {
        !it.present && it.harms() && log.last_served_at() < Some(it.introduced().time)
    };
    match log.audience() {
        // Hardly any time passes in a manual network, so every open request counts.
        _ if scene.is_network_manual() => log.waiting(faultline_sim::Time(u64::MAX)),
        Audience::Crowd(_) => {
            log.crowd_waiting(scene.time, scene.service.failed, scene.error.is_some())
        }
        Audience::Clients(..) | Audience::Items(..)
            if scene.error.is_some()
                || log.held_up(scene.time, false) > 0
                || scene.faults.iter().any(is_untested) =>
        {
            log.delayed_clients(scene.time)
        }
        _ => 0,
    }
}

/// Returns a note if the counted answers were late, or are older than a fault that may have ended the service.
fn caveat(log: &RequestLog, scene: &Scene, are_all_served: bool) -> Option<&'static str> {
    let blocks = |fault: &FaultRecord| {
        let action = FaultAction::of(fault);
        let has_stopped_client = action.is_stop() && clients(scene).any(|it| action.targets(it.id));
        let joins_clients = action.keyword == "cut"
            && clients(scene).filter(|it| action.mentions(it.id)).count() == 2;
        has_stopped_client
            || fault.present && (action.is_stop() || action.is_cut() && !joins_clients)
    };
    if matches!(log.audience(), Audience::Clients(..) | Audience::Items(..))
        && log.is_latest_answer_late()
    {
        return Some(tr!("(late)"));
    }
    if swamped_client(scene).is_some() {
        return Some(tr!("(old answers)"));
    }
    let outage_end = scene.failures.last().map(|it| it.1).filter(|_| !scene.service.failed);
    if matches!(log.audience(), Audience::Items(..))
        && log.served_as_of() < outage_end
        && scene.faults.iter().any(|it| it.present)
    {
        return Some(tr!("(unconfirmed)"));
    }
    let since = |time| scene.faults.iter().filter(move |it| it.introduced().time > time);
    let recent = scene.requests.recent_intervals(scene.time, CROWD_SILENCE);
    if are_all_served && recent.iter().any(|it| it.harmed() > 0) {
        let is_late = recent.last().is_some_and(|it| it.served() == 0 && it[Outcome::Late] > 0);
        return Some(if is_late { tr!("(late)") } else { tr!("(recent failures)") });
    }
    let last_served_at = log.last_served_at()?;
    if since(last_served_at).any(blocks) {
        // A failure that has ended without a good answer has ended with late ones.
        let is_unchanged = are_all_served && scene.failures.iter().all(|it| it.0 <= last_served_at);
        let precedes_all = since(last_served_at).count() == scene.faults.len();
        return Some(if is_unchanged && precedes_all {
            tr!("(before the fault)")
        } else {
            tr!("(unconfirmed)")
        });
    }
    let is_old = scene.time.since(last_served_at) >= Span::from_secs(1);
    let is_lagging = matches!(log.audience(), Audience::Crowd(_))
        && scene.time.since(last_served_at) >= CROWD_SILENCE
        && clients(scene).any(|it| it.slow > Span::ZERO);
    if log.is_stalled(scene.time) || is_lagging || scene.service.failed && is_old {
        return Some(tr!("(unconfirmed)"));
    }
    let served_at = log.served_as_of()?;
    // Faults that are harmless alone can add up, and an answer may have been on its way already.
    let is_untested = |it: &FaultRecord| {
        let start = it.introduced().time;
        it.present
            && (blocks(it) || !FaultAction::of(it).is_cut())
            && served_at < start + ANSWER_TRANSIT
            && scene.time < start + HOLD_MAX
    };
    let may_add_up = matches!(log.audience(), Audience::Clients(..))
        && scene.faults.len() > 1
        && scene.faults.iter().any(is_untested);
    (may_add_up || !scene.service.failed && since(served_at).any(FaultRecord::harms))
        .then_some(tr!("(unconfirmed)"))
}

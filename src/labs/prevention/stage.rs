//! The stage: a new version passes the barriers, then reaches the canary and all other users. The gate's statistics are
//! shown below.

use faultline_sim::stage::{
    ClickAction, Figure, Key, Part, PartKind, People, Range, Ranges, Scale, Shape, Side, Sign,
    Size, Stage, Stroke, SuggestedAction, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, RequestLog, World};

use super::LAB;
use super::change::{Build, Change, FeatureFlag, ReleaseBarrier};
use super::gate::RequestCounts;
use super::node::{Durable, Node, RELEASE_SERVICE, ROUTER, SERVERS, USERS};
use super::release::{ReleaseService, Rollout, RolloutPhase};
use super::router::TrafficSplit;
use super::spec::{release_service, router, server};

/// The failure-rate axis ends at a multiple of this, in hundredths of a percent.
const FAILURE_AXIS_STEP: u64 = 2_000;

/// Maximum number of people drawn for a group on a phone. More people would push the statistics out of view.
const MAX_PEOPLE_IN_PORTRAIT: u64 = 20;

const VERSION_KEY: Key = Key("version", 0);
const BARRIER_KEYS: [Key; 2] = [Key("validation", 0), Key("review", 0)];
const CANARY_KEY: Key = Key("canary", 0);
const GATE_KEY: Key = Key("gate", 0);
const OTHERS_KEY: Key = Key("others", 0);

/// Builds the stage. `failed_requests` is the number of requests that have failed with a bad version.
pub fn stage(world: &World<Node>, requests: &RequestLog, failed_requests: u64) -> Stage {
    let (plan, config) = (rollout(world), world.config());
    let (phase, build) = (plan.phase, plan.new_build());
    let is_running = world.condition(RELEASE_SERVICE) == Some(Condition::Up);
    // The number of barriers that the version has passed, and whether the next barrier has stopped the version.
    let (passed, is_stopped) = match phase {
        RolloutPhase::Idle
        | RolloutPhase::Validating
        | RolloutPhase::RollingBack(ReleaseBarrier::Operator)
        | RolloutPhase::Stopped(ReleaseBarrier::Operator) => (0, false),
        RolloutPhase::Reviewing => (1, false),
        RolloutPhase::Installing | RolloutPhase::Canary => (2, false),
        RolloutPhase::Released | RolloutPhase::Redeploying => (3, false),
        RolloutPhase::RollingBack(by) | RolloutPhase::Stopped(by) => (by as usize, true),
    };
    let is_bad = build.change != Change::Good && phase != RolloutPhase::Idle;
    let mut row = vec![version_tile(&plan, is_bad)];
    for (index, (title, param, is_on)) in
        [("Validation", "validation", config.validation), ("Review", "review", config.review)]
            .into_iter()
            .enumerate()
    {
        let stops = is_stopped && passed == index;
        let note = match () {
            () if !is_on => ("turned off", Tone::Quiet),
            () if stops => ("stopped it", Tone::Seen),
            () if passed > index => (if is_bad { "missed it" } else { "passed" }, Tone::Quiet),
            () if !is_running => ("is halted", Tone::Bad),
            () if matches!(phase, RolloutPhase::Validating | RolloutPhase::Reviewing)
                && passed == index =>
            {
                ("is checking", Tone::Doubt)
            }
            () => ("ready", Tone::Quiet),
        };
        let barrier = barrier_part(
            title,
            note,
            (!stops).then_some([30, 72][index]),
            if is_on { Tone::Plain } else { Tone::Pending },
        );
        row.push(
            Part::new(BARRIER_KEYS[index], barrier)
                .touch(ClickAction::Do(set_param_input(param, u64::from(!is_on)))),
        );
    }
    row.extend(user_groups(world, requests, &plan, is_stopped && passed == 2));
    let mut parts = vec![Part::along(row)];
    parts.extend(progress_wires(world, &plan, passed, is_bad));
    parts.push(Part::along(statistics_row(release_service(world), &plan, failed_requests)));
    parts.push(machines_row(world).only(VisibilityCondition::Wide));
    Stage { parts, acts: suggested_actions(world, phase), sayings: Vec::new() }
}

/// Returns the wires that show how far the version has come, after `passed` barriers.
fn progress_wires(world: &World<Node>, plan: &Rollout, passed: usize, is_bad: bool) -> Vec<Part> {
    let (phase, mut parts) = (plan.phase, Vec::new());
    let stops = [VERSION_KEY, BARRIER_KEYS[0], BARRIER_KEYS[1], CANARY_KEY];
    let reached = match phase {
        RolloutPhase::Idle
        | RolloutPhase::RollingBack(ReleaseBarrier::Operator)
        | RolloutPhase::Stopped(ReleaseBarrier::Operator) => 0,
        _ => (passed + 1).min(3),
    };
    let is_on_its_way = matches!(phase, RolloutPhase::Installing | RolloutPhase::Canary)
        && new_version_percent(world, plan) == 0;
    let tone = if is_bad { Tone::Bad } else { Tone::Special };
    for (index, pair) in stops.windows(2).enumerate().take(reached) {
        let stroke = match index {
            2 if is_on_its_way => Stroke::Dashed,
            2 => Stroke::Arrow,
            _ => Stroke::Line,
        };
        parts.push(Wire::new(pair[0], pair[1], stroke, tone).into_part());
    }
    if phase == RolloutPhase::Released && new_version_percent(world, plan) == 100 {
        let onward = [
            Wire::new(CANARY_KEY, GATE_KEY, Stroke::Line, tone),
            Wire::new(GATE_KEY, OTHERS_KEY, Stroke::Arrow, tone),
        ];
        parts.extend(onward.map(|wire| wire.into_part().only(VisibilityCondition::Wide)));
    }
    parts
}

/// Returns the nodes behind the release, each with its job or the version that it runs.
fn machines_row(world: &World<Node>) -> Part {
    let figure = |(node, job): (NodeId, &str)| {
        let (note, tone) = match (world.condition(node), server(world, node)) {
            (Some(condition), _) if condition != Condition::Up => {
                (condition.word().to_string(), Tone::Bad)
            }
            (_, Some(server)) => (format!("has version {}", server.build.version), Tone::Quiet),
            _ => (job.to_string(), Tone::Quiet),
        };
        Figure::new(Shape::Disc)
            .scale(Scale::Small)
            .caption_side(Side::Right)
            .title(LAB.node_name(node), Tone::Plain)
            .note(note, tone)
            .into_node_part(node)
    };
    let nodes = [
        (RELEASE_SERVICE, "runs the gate"),
        (SERVERS[0], ""),
        (SERVERS[1], ""),
        (ROUTER, "splits traffic"),
        (USERS, "send requests"),
    ];
    Part::side_by_side(nodes.map(figure).into())
}

/// Returns the state of the rollout, which remains on disk while the release service is down.
fn rollout(world: &World<Node>) -> Rollout {
    match (release_service(world), world.durable(RELEASE_SERVICE)) {
        (Some(release), _) => release.rollout,
        (None, Some(Durable::Rollout(plan))) => *plan,
        (None, _) => Rollout::default(),
    }
}

/// Returns the router's traffic split, which remains on disk while the router is down.
fn traffic_split(world: &World<Node>) -> TrafficSplit {
    match world.durable(ROUTER) {
        Some(Durable::TrafficSplit(split)) => *split,
        _ => TrafficSplit::default(),
    }
}

/// Returns the percentage of users who have the new version. The router may not have received the planned split yet.
fn new_version_percent(world: &World<Node>, plan: &Rollout) -> u64 {
    traffic_split(world).percent_per_server()[plan.new_server_index()]
}

fn is_connected_to_router(world: &World<Node>, node: NodeId) -> bool {
    world.reaches(ROUTER, node) && world.reaches(node, ROUTER)
}

/// Returns the percentage of requests that fail among the users of the server with this index.
fn failure_percent(world: &World<Node>, index: usize) -> u64 {
    let (config, node) = (world.config(), SERVERS[index]);
    let per_second = config.rate * traffic_split(world).percent_per_server()[index] / 100;
    let is_reached = is_connected_to_router(world, USERS) && is_connected_to_router(world, node);
    let server = server(world, node).filter(|_| is_reached);
    server.map_or(100, |it| it.build.failure_percent(config, per_second))
}

fn version_tile(plan: &Rollout, is_bad: bool) -> Part {
    let is_idle = plan.phase == RolloutPhase::Idle;
    let build =
        if is_idle { plan.builds[plan.traffic_split.old_server_index] } else { plan.new_build() };
    let note = match build.change {
        _ if is_idle => "is the current one",
        Change::Good => "is good",
        Change::Typo => "has a syntax error",
        Change::WrongValue => "has a wrong value",
        _ if build.flag == FeatureFlag::Off => "is turned off",
        Change::Bug => "has a bug",
        Change::LoadBug => "fails under load",
    };
    let tile = Figure::new(Shape::Tile)
        .name(format!("v{}", build.version))
        .sign(is_bad.then_some(Sign::Fault));
    let tile = tile
        .title(format!("Version {}", build.version), Tone::Plain)
        .note(note, if is_bad { Tone::Bad } else { Tone::Quiet });
    let upright = tile
        .clone()
        .scale(Scale::Small)
        .caption_side(Side::Right)
        .into_part(VERSION_KEY)
        .only(VisibilityCondition::Upright);
    Part::stacked(vec![
        tile.scale(Scale::Large).into_part(VERSION_KEY).only(VisibilityCondition::Wide),
        upright,
    ])
}

/// Returns the drawing of a release barrier. `gap` is the position of the opening through which the change passes, or
/// `None` if the barrier blocks the change.
fn barrier_part(
    title: &str,
    (note, note_tone): (&str, Tone),
    gap: Option<u8>,
    tone: Tone,
) -> PartKind {
    let sign = (note_tone == Tone::Seen).then_some(Sign::Seen);
    PartKind::Barrier(faultline_sim::stage::Barrier {
        gap,
        tone,
        sign,
        title: title.into(),
        note: (note.into(), note_tone),
    })
}

/// Returns the drawings of the canary users, the gate and the remaining users.
fn user_groups(
    world: &World<Node>,
    requests: &RequestLog,
    plan: &Rollout,
    has_stopped: bool,
) -> [Part; 3] {
    let (phase, step) = (plan.phase, world.config().step.clamp(1, 99));
    let percent = new_version_percent(world, plan);
    let canary = if (1..100).contains(&percent) { percent } else { step };
    let is_failing = requests.service().failed && world.condition(USERS) == Some(Condition::Up);
    let group = |count: u64, has_it: bool, title: &str, note: String| {
        let index =
            if has_it { plan.new_server_index() } else { plan.traffic_split.old_server_index };
        let failing_percent = if is_failing { failure_percent(world, index) } else { 0 };
        let people = |count: u64| {
            let failing = (count * failing_percent).div_ceil(100);
            let each = (0..count)
                .map(|index| {
                    (index * failing / count != (index + 1) * failing / count)
                        .then_some(Sign::Wrong)
                })
                .collect();
            Part::unkeyed(PartKind::People(People {
                outcomes: each,
                rows: 5,
                is_unaffected: !has_it && failing == 0,
            }))
        };
        let people = vec![
            people(count).only(VisibilityCondition::Wide),
            people(count.min(MAX_PEOPLE_IN_PORTRAIT)).only(VisibilityCondition::Upright),
        ];
        let tone = if has_it { Tone::Doubt } else { Tone::Plain };
        Unit { title: title.into(), ..Unit::band(tone, people) }
            .note(note, tone)
            .sign((failing_percent > 0).then_some(Sign::Wrong))
    };
    let users = |count: u64| format!("{count} {}", if count == 1 { "user" } else { "users" });
    let rest = if percent == 100 {
        plan.new_build()
    } else {
        plan.builds[plan.traffic_split.old_server_index]
    };
    let title = if phase == RolloutPhase::Redeploying { "Not rolled back" } else { "Canary" };
    let gate = match phase {
        _ if has_stopped => barrier_part("Gate", ("shut", Tone::Seen), None, Tone::Plain),
        RolloutPhase::Released | RolloutPhase::Redeploying => {
            barrier_part("Gate", ("open", Tone::Quiet), Some(50), Tone::Plain)
        }
        _ if world.condition(RELEASE_SERVICE) != Some(Condition::Up) => {
            barrier_part("Gate", ("is halted", Tone::Bad), None, Tone::Plain)
        }
        RolloutPhase::Canary if !is_connected_to_router(world, RELEASE_SERVICE) => {
            barrier_part("Gate", ("gets no data", Tone::Bad), None, Tone::Plain)
        }
        RolloutPhase::Canary => barrier_part("Gate", ("watches", Tone::Doubt), None, Tone::Plain),
        _ => barrier_part("Gate", ("ready", Tone::Quiet), None, Tone::Plain),
    };
    [
        group(canary, percent > 0, title, users(canary)).into_part(CANARY_KEY),
        Part::new(GATE_KEY, gate),
        group(
            100 - canary,
            percent == 100,
            "Everybody else",
            format!("{} with version {}", users(100 - canary), rest.version),
        )
        .into_part(OTHERS_KEY),
    ]
}

/// Returns the bottom row: the failure rates of both versions, the feature flag, and the harm so far.
fn statistics_row(
    release: Option<&ReleaseService>,
    plan: &Rollout,
    failed_requests: u64,
) -> Vec<Part> {
    let Build { version, flag, .. } = plan.new_build();
    let before = plan.builds[plan.traffic_split.old_server_index].version;
    let counts = release.and_then(|release| match plan.phase {
        RolloutPhase::Canary => Some((release.old_counts, release.new_counts)),
        RolloutPhase::Released | RolloutPhase::Redeploying => {
            Some((plan.baseline, release.new_counts))
        }
        RolloutPhase::RollingBack(ReleaseBarrier::Canary)
        | RolloutPhase::Stopped(ReleaseBarrier::Canary) => Some(release.evaluated_counts),
        _ => None,
    });
    let range = |version: u64, count: RequestCounts, tone| {
        let (least, value, greatest) = count.confidence_interval();
        // Switching the flag starts a new count.
        let subject = match flag {
            FeatureFlag::Off if version != before => "Since flag off".into(),
            _ => format!("Version {version}"),
        };
        let text = format!("{subject}: {} of {} failed", count.failed, count.total);
        Range { least, value, greatest, text, tone }
    };
    let mut parts = Vec::new();
    if let Some((old, new)) = counts.filter(|(old, new)| old.total > 0 && new.total > 0) {
        let highest = old.confidence_interval().1.max(new.confidence_interval().1);
        let max = highest.max(1).next_multiple_of(FAILURE_AXIS_STEP);
        let ranges = Ranges {
            ranges: vec![
                range(before, old, Tone::Plain),
                range(
                    version,
                    new,
                    if new.confidence_interval().0 > old.confidence_interval().2 {
                        Tone::Bad
                    } else {
                        Tone::Doubt
                    },
                ),
            ],
            max,
            ends: ("0 %".into(), format!("{} % fail", max / 100)),
        };
        parts.push(Part::new(Key("ranges", 0), PartKind::Ranges(ranges)));
    }
    let is_used = matches!(
        plan.phase,
        RolloutPhase::Canary | RolloutPhase::Released | RolloutPhase::Redeploying
    );
    if is_used && flag != FeatureFlag::None {
        let (on, text) = (flag == FeatureFlag::On, format!("Flag of version {version}"));
        let turn = release_command(if on { "flag-off" } else { "flag-on" });
        let toggle = PartKind::Toggle { on, text, note: String::new() };
        parts.push(Part::new(Key("flag", 0), toggle).touch(ClickAction::Do(turn)));
    }
    // The gate's counts lag by up to half a second, so a second, current count would seem to contradict them.
    if failed_requests > 0 && (plan.phase != RolloutPhase::Canary || counts.is_none()) {
        let requests = if failed_requests == 1 { "request" } else { "requests" };
        let text = format!("In total, {failed_requests} {requests} failed with a bad version");
        parts.push(
            Part::text(Key("hurt", 0), text, Size::Small, Tone::Bad)
                .only(VisibilityCondition::Wide),
        );
    }
    parts
}

fn release_command(text: &str) -> Input {
    Input::Command(RELEASE_SERVICE, text.into())
}

fn set_param_input(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

fn suggested_actions(world: &World<Node>, phase: RolloutPhase) -> Vec<SuggestedAction> {
    let is_down = |node: &_| world.condition(*node) == Some(Condition::Down);
    let nodes = [RELEASE_SERVICE, ROUTER, SERVERS[0], SERVERS[1], USERS];
    if let Some(down) = nodes.into_iter().find(is_down) {
        let label = format!("Restart {}", LAB.node_in_sentence(down));
        return vec![SuggestedAction::new(label, vec![Input::Restart(down)])];
    }
    let config = world.config();

    let with_steps = |label: &str, percent: u64, fault: &str| {
        let mut action = release_action(label, fault);
        action.inputs.insert(0, set_param_input("step_percent", percent));
        action
    };
    // With two steps of 25 %, the version reaches all users in half a minute.
    let load = with_steps("Release a bug that needs many users", 25, "load-bug");
    match phase {
        RolloutPhase::Idle => vec![
            release_action("Release a version with a bug", "bug"),
            release_action("Release a syntax error", "typo"),
            load,
        ],
        RolloutPhase::Stopped(by) => {
            let again = match (by, config.step) {
                (ReleaseBarrier::Canary, 2..) => {
                    with_steps("Release a bug to 1 % of the users first", 1, "bug")
                }
                (_, 1) => with_steps("Release a bug to 10 % of the users first", 10, "bug"),
                _ => release_action("Release a version with a bug", "bug"),
            };
            vec![again, load, release_action("Release a wrong value", "wrong-value")]
        }
        RolloutPhase::Canary => {
            let next = match config.next_canary_percent(
                router(world).map_or(0, |it| it.traffic_split.new_version_percent),
            ) {
                Some(next) => format!("Continue with {next} % now"),
                None => "Continue with all users now".into(),
            };
            vec![
                SuggestedAction::new("Roll back", vec![release_command("roll-back")]),
                SuggestedAction::new(next, vec![release_command("next")]),
            ]
        }
        RolloutPhase::Released => {
            let plan =
                release_service(world).map(|it| (it.is_alarm_raised, it.rollout.new_build().flag));
            let flag = SuggestedAction::new("Turn the flag off", vec![release_command("flag-off")]);
            let back = format!("Reinstall the old version ({})", config.redeploy);
            let back = SuggestedAction::new(back, vec![release_command("roll-back")]);
            let next = release_action("Release a version with a bug", "bug");
            match plan {
                Some((true, FeatureFlag::On)) => vec![flag, back],
                Some((true, FeatureFlag::None | FeatureFlag::Off)) => vec![back],
                Some((false, _)) | None => vec![next, back],
            }
        }
        RolloutPhase::Validating | RolloutPhase::Reviewing | RolloutPhase::Installing => {
            vec![SuggestedAction::new("Stop this change", vec![release_command("roll-back")])]
        }
        RolloutPhase::RollingBack(_) | RolloutPhase::Redeploying => {
            vec![SuggestedAction::new(
                "Start over with a good version",
                vec![release_command("mend")],
            )]
        }
    }
}

/// Returns the action that commits a change with this fault and releases it.
fn release_action(label: &str, fault: &str) -> SuggestedAction {
    SuggestedAction::new(
        label,
        vec![Input::Fault(RELEASE_SERVICE, fault.into()), release_command("release")],
    )
}

//! The stage: a new version passes the barriers, then reaches the canary and all other users. The gate's statistics are
//! shown below.

use faultline_sim::stage::{
    ClickAction, Figure, Headline, Key, Part, PartKind, People, Priority, Range, Ranges, Scale,
    Shape, Side, Sign, Size, Stage, Stroke, SuggestedAction, Tone, Unit, When, Wire,
};
use faultline_sim::{Condition, Input, World};

use super::change::{Barrier, Build, Change, Flag};
use super::gate::RequestCounts;
use super::node::{Node, RELEASE, ROUTER, SERVERS, USERS};
use super::release::{Phase, ReleaseService};
use super::spec::{release, router};

/// Maximum of the failure-rate axis, in hundredths of a percent.
const FAILURE_AXIS_MAX: u64 = 2_000;

/// Maximum number of people drawn for a group on a phone, where more would push the statistics out of view.
const PEOPLE_MAX_PORTRAIT: u64 = 20;

const VERSION: Key = Key("version", 0);
const BARRIERS: [Key; 2] = [Key("validation", 0), Key("review", 0)];
const CANARY: Key = Key("canary", 0);

/// Builds the stage. `failed_requests` is the number of requests that have failed with a bad version.
pub fn stage(world: &World<Node>, failed_requests: u64) -> Stage {
    let Some(release) = release(world) else {
        let parts = vec![
            Figure::new(Shape::Tile)
                .title("The release system is down", Tone::Bad)
                .scale(Scale::Large)
                .node(RELEASE),
        ];
        return Stage { parts, acts: suggested_actions(world, Phase::Idle), sayings: Vec::new() };
    };
    let (phase, build, config) =
        (release.rollout.phase, release.rollout.new_build(), world.config());
    let percent = router(world)
        .map_or(0, |it| it.share.percent_per_server()[release.rollout.new_server_index()]);
    // The number of barriers that the version has passed, and whether the next barrier has stopped the version.
    let (passed, is_stopped) = match phase {
        Phase::Idle
        | Phase::Validating
        | Phase::RollingBack(Barrier::Operator)
        | Phase::Stopped(Barrier::Operator) => (0, false),
        Phase::Reviewing => (1, false),
        Phase::Installing | Phase::Canary => (2, false),
        Phase::Released | Phase::Redeploying => (3, false),
        Phase::RollingBack(by) | Phase::Stopped(by) => (by as usize, true),
    };
    let is_bad = build.change != Change::Good && phase != Phase::Idle;
    let mut row = vec![version_tile(release, is_bad)];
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
            () if matches!(phase, Phase::Validating | Phase::Reviewing) && passed == index => {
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
            Part::new(BARRIERS[index], barrier)
                .touch(ClickAction::Do(set_param(param, u64::from(!is_on)))),
        );
    }
    row.extend(user_groups(world, release, percent, is_stopped && passed == 2));
    let mut parts = vec![Part::along(row)];
    let stops = [VERSION, BARRIERS[0], BARRIERS[1], CANARY];
    let reached = if phase == Phase::Idle { 0 } else { (passed + 1).min(3) };
    for (index, pair) in stops.windows(2).enumerate().take(reached) {
        let stroke = if index == 2 { Stroke::Arrow } else { Stroke::Line };
        parts.push(
            Wire::new(pair[0], pair[1], stroke, if is_bad { Tone::Bad } else { Tone::Special })
                .part(),
        );
    }
    parts.push(Part::along(statistics(release, failed_requests)));
    Stage {
        parts,
        acts: suggested_actions(world, phase),
        sayings: headline(world, release).into_iter().collect(),
    }
}

fn version_tile(release: &ReleaseService, is_bad: bool) -> Part {
    let build = release.rollout.new_build();
    let note = match build.change {
        _ if release.rollout.phase == Phase::Idle => "is running",
        Change::Good => "is good",
        Change::Typo => "has a syntax error",
        Change::WrongValue => "has a wrong value",
        Change::Bug | Change::LoadBug => "has a bug",
    };
    let tile = Figure::new(Shape::Tile)
        .name(format!("v{}", build.version))
        .sign(is_bad.then_some(Sign::Fault));
    let tile = tile
        .title(format!("Version {}", build.version), Tone::Plain)
        .note(note, if is_bad { Tone::Bad } else { Tone::Quiet });
    let upright =
        tile.clone().scale(Scale::Small).side(Side::Right).part(VERSION).only(When::Upright);
    Part::stacked(vec![tile.scale(Scale::Large).part(VERSION).only(When::Wide), upright])
}

/// Returns a barrier. It is drawn without a gap when it blocks the change.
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

/// Returns the canary, the gate and the other users. `percent` of all users have the new version.
fn user_groups(
    world: &World<Node>,
    release: &ReleaseService,
    percent: u64,
    has_stopped: bool,
) -> [Part; 3] {
    let (phase, step) = (release.rollout.phase, world.config().step.clamp(1, 99));
    let is_everywhere = matches!(phase, Phase::Released | Phase::Redeploying);
    let canary = if phase == Phase::Canary { percent.clamp(1, 99) } else { step };
    let is_failing = world.ledger().service().is_some_and(|service| service.failed);
    let group = |count: u64, has_it: bool, title: &str, note: String| {
        let RequestCounts { total: all, failed: bad } = release.new_counts;
        let people = |count: u64| {
            let failing = if has_it && is_failing { (count * bad).div_ceil(all.max(1)) } else { 0 };
            let each = (0..count)
                .map(|index| {
                    (index * failing / count != (index + 1) * failing / count)
                        .then_some(Sign::Wrong)
                })
                .collect();
            Part::of(PartKind::People(People { each, rows: 5, is_quiet: !has_it }))
        };
        let people = vec![
            people(count).only(When::Wide),
            people(count.min(PEOPLE_MAX_PORTRAIT)).only(When::Upright),
        ];
        let tone = if has_it { Tone::Doubt } else { Tone::Plain };
        Unit { title: title.into(), ..Unit::band(tone, people) }
            .note(note, tone)
            .sign((has_it && is_failing).then_some(Sign::Wrong))
    };
    let users = |count: u64| format!("{count} {}", if count == 1 { "user" } else { "users" });
    let rest = if is_everywhere { "have the new version too" } else { "keep the old version" };
    let gate = match phase {
        _ if has_stopped => barrier_part("Gate", ("shut", Tone::Seen), None, Tone::Plain),
        _ if is_everywhere => barrier_part("Gate", ("open", Tone::Quiet), Some(50), Tone::Plain),
        Phase::Canary => barrier_part("Gate", ("watches", Tone::Doubt), None, Tone::Plain),
        _ => barrier_part("Gate", ("ready", Tone::Quiet), None, Tone::Plain),
    };
    [
        group(canary, phase == Phase::Canary || is_everywhere, "Canary", users(canary))
            .part(CANARY),
        Part::new(Key("gate", 0), gate),
        group(
            100 - canary,
            is_everywhere,
            "Everybody else",
            format!("{} {rest}", users(100 - canary)),
        )
        .part(Key("others", 0)),
    ]
}

/// Returns the bottom row: the failure rates of both versions, the feature flag, and the harm so far.
fn statistics(release: &ReleaseService, failed_requests: u64) -> Vec<Part> {
    let plan = &release.rollout;
    let Build { version, flag, .. } = plan.new_build();
    let before = plan.builds[plan.share.old_server_index].version;
    let counts = match plan.phase {
        Phase::Canary => Some((release.old_counts, release.new_counts)),
        Phase::Released | Phase::Redeploying => Some((plan.baseline, release.new_counts)),
        Phase::RollingBack(Barrier::Canary) | Phase::Stopped(Barrier::Canary) => {
            Some(release.evaluated_counts)
        }
        _ => None,
    };
    let range = |version: u64, count: RequestCounts, tone| {
        let (least, value, greatest) = count.confidence_interval();
        let text = format!("Version {version}: {} of {} failed", count.failed, count.total);
        Range { least, value, greatest, text, tone }
    };
    let mut parts = Vec::new();
    if let Some((old, new)) = counts.filter(|(old, new)| old.total > 0 && new.total > 0) {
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
            max: FAILURE_AXIS_MAX,
            ends: ("0 %".into(), format!("{} % fail", FAILURE_AXIS_MAX / 100)),
        };
        parts.push(Part::new(Key("ranges", 0), PartKind::Ranges(ranges)));
    }
    let is_used = matches!(plan.phase, Phase::Canary | Phase::Released | Phase::Redeploying);
    if is_used && flag != Flag::None {
        let (on, text) = (flag == Flag::On, format!("Flag of version {version}"));
        let turn = command(if on { "flag-off" } else { "flag-on" });
        let toggle = PartKind::Toggle { on, text, note: String::new() };
        parts.push(Part::new(Key("flag", 0), toggle).touch(ClickAction::Do(turn)));
    }
    if failed_requests > 0 {
        let requests = if failed_requests == 1 { "request" } else { "requests" };
        let text = format!("{failed_requests} {requests} failed with a bad version");
        parts.push(Part::text(Key("hurt", 0), text, Size::Small, Tone::Bad).only(When::Wide));
    }
    parts
}

fn command(text: &str) -> Input {
    Input::Command(RELEASE, text.into())
}

fn set_param(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

fn suggested_actions(world: &World<Node>, phase: Phase) -> Vec<SuggestedAction> {
    let is_down = |node: &_| world.condition(*node) == Some(Condition::Down);
    let nodes = [RELEASE, ROUTER, SERVERS[0], SERVERS[1], USERS];
    if let Some(down) = nodes.into_iter().find(is_down) {
        return vec![SuggestedAction::new(format!("Restart {down}"), vec![Input::Restart(down)])];
    }
    let config = world.config();
    let change = |label: &str, fault: &str| {
        SuggestedAction::new(label, vec![Input::Fault(RELEASE, fault.into()), command("release")])
    };
    let with_steps = |label: &str, percent: u64, fault: &str| {
        let mut action = change(label, fault);
        action.inputs.insert(0, set_param("step_percent", percent));
        action
    };
    // With two steps of 25 %, the version reaches all users in half a minute.
    let load = with_steps("Release a bug that needs many users", 25, "load-bug");
    match phase {
        Phase::Idle => vec![
            change("Release a version with a bug", "bug"),
            change("Release a syntax error", "typo"),
            load,
        ],
        Phase::Stopped(by) => {
            let again = match (by, config.step) {
                (Barrier::Canary, 2..) => {
                    with_steps("Release a bug to 1 % of the users first", 1, "bug")
                }
                (_, 1) => with_steps("Release a bug to 10 % of the users first", 10, "bug"),
                _ => change("Release a version with a bug", "bug"),
            };
            vec![again, load, change("Release a wrong value", "wrong-value")]
        }
        Phase::Canary => {
            let next = match config.next_share(router(world).map_or(0, |it| it.share.percent)) {
                Some(next) => format!("Continue with {next} % now"),
                None => "Continue with all users now".into(),
            };
            vec![
                SuggestedAction::new("Roll back", vec![command("roll-back")]),
                SuggestedAction::new(next, vec![command("next")]),
            ]
        }
        Phase::Released => {
            let plan = release(world).map(|it| (it.is_alarm_raised, it.rollout.new_build().flag));
            let flag = SuggestedAction::new("Turn the flag off", vec![command("flag-off")]);
            let back = format!("Reinstall the old version ({})", config.redeploy);
            let back = SuggestedAction::new(back, vec![command("roll-back")]);
            let next = change("Release a version with a bug", "bug");
            match plan {
                Some((true, Flag::On)) => vec![flag, back],
                Some((true, Flag::None | Flag::Off)) => vec![back],
                Some((false, _)) | None => vec![next, back],
            }
        }
        Phase::Validating | Phase::Reviewing | Phase::Installing => {
            vec![SuggestedAction::new("Stop this change", vec![command("roll-back")])]
        }
        Phase::RollingBack(_) | Phase::Redeploying => {
            vec![SuggestedAction::new("Start over with a good version", vec![command("mend")])]
        }
    }
}

fn headline(world: &World<Node>, release: &ReleaseService) -> Option<Headline> {
    let plan = &release.rollout;
    let version = plan.new_build().version;
    let RequestCounts { total: all, failed: bad } = release.new_counts;
    let (needed, evaluated) = (world.config().samples, release.evaluated_counts.1);
    let counted = format!("{bad} of {all} requests have failed with it");
    let redeploy = world.config().redeploy;
    let (priority, text, more) = match plan.phase {
        Phase::Stopped(Barrier::Validation) => (
            Priority::Point,
            "Validation stopped the change before it reached any user".to_string(),
            "It detects syntax errors and nothing else.".to_string(),
        ),
        Phase::Stopped(Barrier::Review) => (
            Priority::Point,
            "The reviewer found the wrong value before it reached any user".into(),
            "A program cannot know that the value is wrong.".into(),
        ),
        Phase::Stopped(Barrier::Canary) => (
            Priority::Point,
            format!(
                "The gate has stopped version {version}, and all users are back on the old one"
            ),
            format!(
                "{} of {} requests failed with it: too many to be chance.",
                evaluated.failed, evaluated.total
            ),
        ),
        Phase::Canary if bad > 0 && all < needed => (
            Priority::Point,
            format!("Some requests fail with version {version}. Bad build, or bad luck?"),
            format!("{counted}: too few to tell. The gate needs {needed} requests."),
        ),
        Phase::Canary => (
            Priority::Notable,
            format!("Some users try version {version} first"),
            format!("{counted}."),
        ),
        Phase::Released if plan.new_build().flag == Flag::Off => (
            Priority::Point,
            format!("The new code of version {version} is turned off"),
            format!("That took only a moment. Reinstalling the old version takes {redeploy}."),
        ),
        Phase::Released if release.is_alarm_raised => (
            Priority::Point,
            format!("All users have version {version}, and only now does it prove to be worse"),
            format!("{counted}."),
        ),
        Phase::Released => {
            (Priority::Notable, format!("All users have version {version}"), format!("{counted}."))
        }
        Phase::Redeploying => (
            Priority::Point,
            "The old version is being reinstalled, server by server".into(),
            format!("This takes {redeploy}. Until then, users have the new one."),
        ),
        Phase::Validating => (
            Priority::Notable,
            format!("A program checks the configuration of version {version}"),
            String::new(),
        ),
        Phase::Reviewing => {
            (Priority::Notable, format!("A person reviews version {version}"), String::new())
        }
        Phase::Idle
        | Phase::Installing
        | Phase::RollingBack(_)
        | Phase::Stopped(Barrier::Operator) => {
            return None;
        }
    };
    Some(Headline::new(priority, text, more))
}

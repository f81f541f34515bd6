//! The stage: the barriers on the way of a change, the hundred users who have the old or the new version, and what the
//! gate can know of both.

use faultline_sim::stage::{
    Act, Cell, Cells, Chain, Key, Part as Shown, Range, Ranges, Saying, Sign, Size, Stage, Step,
    Tone, Touch, Way, Weight, What,
};
use faultline_sim::{Condition, Input, World};

use super::change::{Barrier, Build, Flag};
use super::gate::Count;
use super::node::{Part, RELEASE, ROUTER, SERVERS, USERS};
use super::release::{Phase, Release};
use super::spec::{release, router};

/// The axis of the ranges ends here, in hundredths of a percent.
const AXIS: u64 = 2_000;

/// `hurt`: how many requests have failed with a bad version.
pub fn stage(world: &World<Part>, hurt: u64) -> Stage {
    let Some(release) = release(world) else {
        return Stage { acts: acts(world, Phase::Idle), ..Stage::default() };
    };
    let phase = release.plan.phase;
    let percent = router(world).map_or(0, |it| it.share.of_servers()[release.plan.new_place()]);
    let figures = Shown::column(Key("figures", 0), figures(release, hurt));
    let below = Shown::row(Key("below", 0), vec![users(release, percent), figures]);
    Stage {
        parts: vec![rail(world, phase, percent), below],
        acts: acts(world, phase),
        sayings: saying(world, release).into_iter().collect(),
    }
}

/// What a change meets, in order.
fn rail(world: &World<Part>, phase: Phase, percent: u64) -> Shown {
    let config = world.config();
    // How many of the four are behind it, whether it is at the next one, and the one that has stopped it.
    let (passed, is_there, stopped) = match phase {
        Phase::Idle => (0, false, None),
        Phase::Validating => (0, true, None),
        Phase::Reviewing => (1, true, None),
        Phase::Installing | Phase::Canary => (2, true, None),
        Phase::Everybody | Phase::Redeploying => (4, false, None),
        Phase::Leaving(by) | Phase::Out(by) => match by {
            Barrier::Validation => (0, false, Some(0)),
            Barrier::Review => (1, false, Some(1)),
            Barrier::Canary => (2, false, Some(2)),
            Barrier::Hand => (0, false, None),
        },
    };
    let step = |place: usize, head: &str, inside: Shown, stands: bool| {
        let (sign, tone) = match () {
            () if stopped == Some(place) => (Some(Sign::Wrong), Tone::Bad),
            () if !stands => (None, Tone::Gone),
            () if place < passed => (Some(Sign::Right), Tone::Plain),
            () if place == passed && is_there => (Some(Sign::Unknown), Tone::Special),
            () => (None, Tone::Pending),
        };
        Step {
            key: Key("gate", place as u64),
            sign,
            head: head.into(),
            tone,
            inside: vec![inside],
            way: if place <= passed { Way::Taken } else { Way::Open },
            touch: None,
        }
    };
    let switch = |place: u64, on: bool, text: &str, param: &str| {
        let toggle = What::Toggle { on, text: text.into(), note: String::new() };
        Shown::new(Key("switch", place), toggle).touch(Touch::Do(set(param, u64::from(!on))))
    };
    let note =
        |place, text: String| Shown::text(Key("note", place), text, Size::Small, Tone::Quiet);
    let canary = match phase {
        Phase::Canary => format!("{percent} % of the users now"),
        _ => format!("Steps of {} %, {} each", config.step, config.bake),
    };
    let back = format!("A rollback takes {}", config.redeploy);
    let steps = vec![
        step(
            0,
            "Validation",
            switch(0, config.validation, "Is it valid?", "validation"),
            config.validation,
        ),
        step(1, "Review", switch(1, config.review, "Is it right?", "review"), config.review),
        step(2, "Canary", note(2, canary), true),
        step(3, "All users", note(3, back), true),
    ];
    Shown::new(Key("rail", 0), What::Chain(Chain { steps, back: false }))
}

/// The users in the order in which they get a new version.
fn users(release: &Release, percent: u64) -> Shown {
    let cell = |user| Cell {
        key: Key("user", user),
        value: String::new(),
        computed: false,
        tone: if user < percent { Tone::Special } else { Tone::Plain },
        sign: None,
        touch: None,
    };
    let text = match release.plan.phase {
        Phase::Idle => "100 users have the same version".to_string(),
        _ => format!("{percent} of 100 users have version {}", release.plan.new_build().version),
    };
    let cells = Cells { cells: (0..100).map(cell).collect(), across: 20, text };
    Shown::new(Key::node(ROUTER), What::Cells(cells)).touch(Touch::Node(ROUTER))
}

/// What is known of both versions, the flag of the new one, and what it has cost so far.
fn figures(release: &Release, hurt: u64) -> Vec<Shown> {
    let plan = &release.plan;
    let Build { version, flag, .. } = plan.new_build();
    let before = plan.builds[plan.share.old].version;
    let counts = match plan.phase {
        Phase::Canary => Some((release.old, release.new)),
        Phase::Everybody | Phase::Redeploying => Some((plan.baseline, release.new)),
        Phase::Leaving(Barrier::Canary) | Phase::Out(Barrier::Canary) => Some(release.judged),
        _ => None,
    };
    let range = |version: u64, count: Count, tone| {
        let (least, value, greatest) = count.range();
        let text = format!("Version {version}: {} of {} failed", count.bad, count.all);
        Range { least, value, greatest, text, tone }
    };
    let mut parts = Vec::new();
    if let Some((old, new)) = counts.filter(|(old, new)| old.all > 0 && new.all > 0) {
        let ranges = Ranges {
            ranges: vec![range(before, old, Tone::Plain), range(version, new, Tone::Special)],
            max: AXIS,
            ends: ("0 %".into(), format!("{} % fail", AXIS / 100)),
        };
        parts.push(Shown::new(Key("ranges", 0), What::Ranges(ranges)));
    }
    let is_used = matches!(plan.phase, Phase::Canary | Phase::Everybody | Phase::Redeploying);
    if is_used && flag != Flag::None {
        let (on, text) = (flag == Flag::On, format!("Flag of version {version}"));
        let turn = command(if on { "flag-off" } else { "flag-on" });
        let toggle = What::Toggle { on, text, note: String::new() };
        parts.push(Shown::new(Key("flag", 0), toggle).touch(Touch::Do(turn)));
    }
    if hurt > 0 {
        let requests = if hurt == 1 { "request" } else { "requests" };
        let text = format!("{hurt} {requests} failed with a bad version");
        parts.push(Shown::text(Key("hurt", 0), text, Size::Small, Tone::Bad));
    }
    parts
}

fn command(text: &str) -> Input {
    Input::Command(RELEASE, text.into())
}

fn set(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

fn acts(world: &World<Part>, phase: Phase) -> Vec<Act> {
    let is_down = |node: &_| world.condition(*node) == Some(Condition::Down);
    let nodes = [RELEASE, ROUTER, SERVERS[0], SERVERS[1], USERS];
    if let Some(down) = nodes.into_iter().find(is_down) {
        return vec![Act::new(format!("Start {down} again"), vec![Input::Restart(down)])];
    }
    let config = world.config();
    let change = |label: &str, fault: &str| {
        Act::new(label, vec![Input::Fault(RELEASE, fault.into()), command("release")])
    };
    let with_steps = |label: &str, percent: u64, fault: &str| {
        let mut act = change(label, fault);
        act.inputs.insert(0, set("step_percent", percent));
        act
    };
    // In two steps it is with everybody within half a minute.
    let load = with_steps("Release a bug that needs many users", 25, "load-bug");
    match phase {
        Phase::Idle => vec![
            change("Release a version with a bug", "bug"),
            change("Release a syntax error", "typo"),
            load,
        ],
        Phase::Out(by) => {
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
                Act::new("Roll back", vec![command("roll-back")]),
                Act::new(next, vec![command("next")]),
            ]
        }
        Phase::Everybody => {
            let plan = release(world).map(|it| (it.alarm, it.plan.new_build().flag));
            let flag = Act::new("Turn the flag off", vec![command("flag-off")]);
            let back = format!("Reinstall the old version ({})", config.redeploy);
            let back = Act::new(back, vec![command("roll-back")]);
            let next = change("Release a version with a bug", "bug");
            match plan {
                Some((true, Flag::On)) => vec![flag, back],
                Some((true, Flag::None | Flag::Off)) => vec![back],
                Some((false, _)) | None => vec![next, back],
            }
        }
        Phase::Validating | Phase::Reviewing | Phase::Installing => {
            vec![Act::new("Stop this change", vec![command("roll-back")])]
        }
        Phase::Leaving(_) | Phase::Redeploying => {
            vec![Act::new("Start over with a good version", vec![command("mend")])]
        }
    }
}

fn saying(world: &World<Part>, release: &Release) -> Option<Saying> {
    let plan = &release.plan;
    let version = plan.new_build().version;
    let Count { all, bad } = release.new;
    let (needed, judged) = (world.config().samples, release.judged.1);
    let counted = format!("{bad} of {all} requests have failed with it");
    let redeploy = world.config().redeploy;
    let (weight, text, more) = match plan.phase {
        Phase::Out(Barrier::Validation) => (
            Weight::Point,
            "Validation has stopped the change before any user had it".to_string(),
            "It detects syntax errors and nothing else.".to_string(),
        ),
        Phase::Out(Barrier::Review) => (
            Weight::Point,
            "The reviewer has found the wrong value before any user had it".into(),
            "A program cannot know that the value is wrong.".into(),
        ),
        Phase::Out(Barrier::Canary) => (
            Weight::Point,
            format!("The gate has stopped version {version}, and all users are back"),
            format!(
                "{} of {} requests failed with it: too many for bad luck.",
                judged.bad, judged.all
            ),
        ),
        Phase::Canary if bad > 0 && all < needed => (
            Weight::Point,
            format!("Some requests fail with version {version}. Bad build, or bad luck?"),
            format!("{counted}: too few to tell. The gate needs {needed} requests."),
        ),
        Phase::Canary => (
            Weight::Notable,
            format!("Some users try version {version} first"),
            format!("{counted}."),
        ),
        Phase::Everybody if plan.new_build().flag == Flag::Off => (
            Weight::Point,
            format!("The new code of version {version} is turned off"),
            format!("That took only a moment. Reinstalling the old version takes {redeploy}."),
        ),
        Phase::Everybody if release.alarm => (
            Weight::Point,
            format!("All users have version {version}, and only now does it prove to be worse"),
            format!("{counted}."),
        ),
        Phase::Everybody => {
            (Weight::Notable, format!("All users have version {version}"), format!("{counted}."))
        }
        Phase::Redeploying => (
            Weight::Point,
            "The old version is being reinstalled, server by server".into(),
            format!("This takes {redeploy}. Until then, users have the new one."),
        ),
        Phase::Validating => (
            Weight::Notable,
            format!("A program checks the configuration of version {version}"),
            String::new(),
        ),
        Phase::Reviewing => {
            (Weight::Notable, format!("A person reviews version {version}"), String::new())
        }
        Phase::Idle | Phase::Installing | Phase::Leaving(_) | Phase::Out(Barrier::Hand) => {
            return None;
        }
    };
    Some(Saying::new(weight, text, more))
}

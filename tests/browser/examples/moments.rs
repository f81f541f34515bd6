//! Draws random moments with several faults, so that a reader can check what the page says about them.
//!
//! A moment is a script on one line, with `;` for each line break. `docs/testing.md` describes the method.

use std::io;
use std::path::{Path, PathBuf};

use browser::Page;
use clap::Parser;
use faultline::labs::{ALL, Lab, Setup};
use faultline::sim::rng::{Purpose, Rng};
use faultline::sim::{Input, Span, Time};
use faultline_play::chain::{BlameReview, chain_in_order, most_relevant_fault, shown_faults};
use faultline_play::headline::{CheckedHeadline, ServedCount, suggested_actions};
use faultline_play::link::Link;
use faultline_play::press::Presses;
use faultline_play::{STEPS_PER_MOVE_MAX, Script, Session};
use faultline_testkit::drawn::Drawn;

#[derive(Parser)]
enum Task {
    /// Print moments with two or three faults, taking the labs in turn.
    Draw { seed: u64, count: usize },
    /// Print the headline, the count and the chains of each moment on standard input.
    Describe,
    /// Print the same, the picture's texts, and how the run ends without each action and with it alone.
    Explain,
    /// Save a screenshot of each moment on standard input, named after its line number.
    Shoot { folder: PathBuf },
}

fn main() {
    let moments =
        || (1..).zip(io::stdin().lines().map_while(Result::ok)).filter(|it| !it.1.is_empty());
    match Task::parse() {
        Task::Draw { seed, count } => {
            let mut rng = Rng::new(seed, Purpose::Outside(41), 0);
            for lab in ALL.iter().cycle().take(count) {
                let moment = (0..100).find_map(|_| draw(lab, &mut rng));
                println!("{}", moment.expect("every lab accepts two faults"));
            }
        }
        Task::Describe => moments().for_each(|(number, moment)| describe(number, &moment)),
        Task::Explain => moments().for_each(|(number, moment)| explain(number, &moment)),
        Task::Shoot { folder } => {
            std::fs::create_dir_all(&folder).expect("the folder can be created");
            let page = Page::blank();
            page.set_viewport_size(1440, 900);
            for (number, moment) in moments() {
                shoot(&page, &moment, &folder.join(format!("{number}.png")));
            }
        }
    }
}

/// Returns a moment after two or three random actions, unless the page counts fewer than two faults.
fn draw(lab: &'static Lab, rng: &mut Rng) -> Option<String> {
    let seed = rng.below(10_000);
    let mut session = Session::new(Setup::new(lab, seed)).ok()?;
    let mut lines = vec![format!("lab {} seed={seed}", lab.id)];
    let mut act_and_wait = |session: &mut Session, inputs: Vec<Input>, ms| {
        for input in inputs {
            let line = format!("{}ms {input}", session.clock().0 / 1_000);
            lines.extend(session.act(input).is_ok().then_some(line));
        }
        session.seek_time(session.clock() + Span::from_ms(ms));
    };
    act_and_wait(&mut session, Vec::new(), 1_000 + rng.below(3_000));
    let mut repairs = Vec::new();
    for _ in 0..2 + rng.below(2) {
        let inputs = random_action(&session, rng);
        repairs.extend(inputs.iter().filter_map(repair));
        act_and_wait(&mut session, inputs, 100 + rng.below(3_000));
    }
    repairs.retain(|_| rng.below(6) == 0);
    act_and_wait(&mut session, repairs, 200 + rng.below(1_500));
    lines.push(format!("{}ms stop", session.clock().0 / 1_000));
    let faults = shown_faults(lab, &session.scene(), &Presses::of(&session));
    (faults.len() >= 2).then(|| lines.join("; "))
}

/// Returns the inputs of one of the lab's buttons, or a fault that every lab offers.
fn random_action(session: &Session, rng: &mut Rng) -> Vec<Input> {
    let mut below = |count: usize| rng.below(count as u64) as usize;
    let scene = session.scene();
    let mut suggested = suggested_actions(session.lab(), &scene);
    let mut others: Vec<_> = scene.nodes.iter().map(|it| it.id).collect();
    let node = others.remove(below(others.len()));
    vec![match below(9) {
        0..3 if !suggested.is_empty() => return suggested.remove(below(suggested.len())).inputs,
        0..5 => Input::Crash(node),
        5 => Input::Pause(node),
        6 => Input::Slow(node, Span::from_ms(200)),
        7 => Input::Cut(node, others[below(others.len())]),
        _ => Input::Partition(vec![vec![node], others]),
    }]
}

fn repair(fault: &Input) -> Option<Input> {
    match *fault {
        Input::Crash(node) => Some(Input::Restart(node)),
        Input::Pause(node) => Some(Input::Resume(node)),
        Input::Cut(..) | Input::Partition(_) => Some(Input::HealAll),
        _ => None,
    }
}

/// Plays a moment's script to its end.
fn play(moment: &str) -> (Script, Session) {
    let script = moment.replace("; ", "\n").parse::<Script>();
    let script: Script = script.unwrap_or_else(|error| panic!("{moment}\n{error}"));
    let mut session = Session::play_script(&script).expect("the script is valid");
    session.follow_script(STEPS_PER_MOVE_MAX);
    (script, session)
}

fn describe(number: usize, moment: &str) {
    let (_, session) = play(moment);
    let (scene, mut review) = (session.scene(), BlameReview::default());
    let headline = CheckedHeadline::reviewed(&session, &scene, &mut review);
    let count = ServedCount::new(session.run(), &scene);
    println!("{number}. {moment}");
    println!("  [{}] {} / {}", headline.id, headline.sentence.text, headline.other_faults);
    println!("  {} {}", count.text, count.period.unwrap_or_default());
    let faults = review.faults(&session, &scene, &Presses::of(&session));
    for (index, fault) in faults.iter().enumerate() {
        let steps = chain_in_order(session.lab(), &scene, Some(fault)).map(|it| {
            let caption = if it.is_unclear { "?" } else { &it.step.detail };
            let text = format!("{} {caption}", it.step.title);
            if it.time.is_some() { text } else { format!("({})", text.trim_end()) }
        });
        let mark = if most_relevant_fault(&faults) == Some(index) { '>' } else { ' ' };
        println!("  {mark} {}", steps.join(" | "));
    }
}

fn explain(number: usize, moment: &str) {
    describe(number, moment);
    println!("  picture: {}", Drawn::after(moment).texts().collect::<Vec<_>>().join(" | "));
    let (_, session) = play(moment);
    println!("  all: {}", outcome(&session, |_| true));
    let is_repair =
        |it: &Input| matches!(it, Input::Restart(_) | Input::Resume(_) | Input::HealAll);
    let actions = session.inputs().filter(|it| !is_repair(&it.input));
    let mut times: Vec<Time> = actions.map(|it| it.time).collect();
    times.dedup();
    for own in &times {
        let without = outcome(&session, |time| time != *own);
        let alone = outcome(&session, |time| time == *own || !times.contains(&time));
        println!("  {}ms: without {without}; alone {alone}", own.0 / 1_000);
    }
}

/// Replays the inputs at the selected times. Returns the headline's id, and the numbers of served and harmed requests
/// in the whole run and in its last second.
fn outcome(session: &Session, is_selected: impl Fn(Time) -> bool) -> String {
    let mut replay = Session::new(session.setup().clone()).expect("the setup is valid");
    for recorded in session.inputs().filter(|it| is_selected(it.time)) {
        replay.seek_time(recorded.time);
        // The run refuses to repair a fault that was left out.
        replay.act(recorded.input.clone()).ok();
    }
    replay.seek_time(session.clock());
    let scene = replay.scene();
    let id = CheckedHeadline::of(replay.lab(), replay.run(), &scene).id;
    let recent = scene.requests.recent_intervals(scene.time, Span::from_secs(1)).iter();
    let (served, harmed) =
        recent.fold((0, 0), |sum, it| (sum.0 + it.served(), sum.1 + it.harmed()));
    let totals = scene.requests.totals();
    format!("[{id}] {}/{} ({served}/{harmed})", totals.served(), totals.harmed())
}

fn shoot(page: &Page, moment: &str, picture: &Path) {
    let (script, session) = play(moment);
    page.goto(&format!("#{}", Link::of_script(&script, Some(session.position())).hash()));
    let slider = "document.querySelector('.scrubber')?.ariaValueText";
    let has_arrived = format!("/event {}\\b/.test({slider})", session.position());
    page.wait_until("the run to reach the moment", &has_arrived);
    page.wait_for_next_frame();
    page.screenshot(picture);
}

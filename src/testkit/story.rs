//! Plays a lab's story as the page does, and checks its stops, their evidence and its figures.

use std::env;

use faultline_course::lesson::Spotlight;
use faultline_kit::condition::{Expression, Facts};
use faultline_kit::{Lab, Setup};
use faultline_picture::Layout;
use faultline_play::Session;
use faultline_play::explain::faults::Fault;
use faultline_play::explain::faults::lanes::{Lane, Lanes};
use faultline_play::explain::press::Presses;
use faultline_play::story::{Caption, Story, StoryProgress};
use faultline_sim::Fact;

use crate::Suite;
use crate::cases::{Assertion, Vocabulary};
use crate::drawn::Drawn;

/// The limits that keep a written story short.
const WORDS_MAX: usize = 24;
const STOPS_PER_PART_MAX: usize = 4;
const STOPS_MAX: usize = 16;

/// The largest share of the wide picture that a stop's spotlight may cover.
const SPOTLIGHT_SHARE_MAX: f64 = 0.55;

/// The words with which a stop speaks of what the lanes show.
const LANE_WORDS: [&str; 7] =
    ["error", "fail", "detected", "detects", "false alarm", "recover", "served again"];

/// Checks each stop of the lab's story, if it has one.
pub fn each_press_of_the_story_makes_its_point(Suite { lab, .. }: &Suite) {
    let story = Story::parse(lab.story, lab).unwrap_or_else(|why| panic!("story.txt: {why}"));
    if story.parts.is_empty() {
        return;
    }

    // Cargo runs a crate's tests in the crate's folder.
    let vocabulary = Vocabulary::of(&env::current_dir().expect("the folder exists"));
    let problems = written_story_problems(lab, story, &vocabulary);
    assert!(problems.is_empty(), "{}", problems.join("\n\n"));
}

/// Returns everything that is wrong with a written story.
pub fn written_story_problems(
    lab: &'static Lab,
    story: Story,
    vocabulary: &Vocabulary,
) -> Vec<String> {
    let mut problems = Vec::new();
    let long = story.parts.iter().filter(|it| it.captions.len() > STOPS_PER_PART_MAX);
    problems.extend(long.map(|it| format!("“{}” has over {STOPS_PER_PART_MAX} stops.", it.label)));
    if story.parts.iter().flat_map(|it| &it.captions).count() > STOPS_MAX {
        problems.push(format!("The story has over {STOPS_MAX} stops."));
    }

    if story.parts[0].label.starts_with("Start again") {
        problems.push("The first button cannot start again, because nothing has begun.".into());
    }

    let mut session = Session::new(Setup::new(lab, 1)).expect("the lab starts");
    let mut unused = story.hidden_at(0);
    unused.retain(|name| Lane::of_target(name).is_none());
    let mut progress = StoryProgress::begin(story, &session).expect("the story has a part");
    while progress.go_to_next(&mut session).unwrap_or_else(|why| {
        problems.push(format!("story.txt, {why}"));
        false
    }) {
        let caption = progress.stop().caption.as_ref().expect("the stop is written");
        let mut own = stop_problems(caption, &session, &progress.hidden(), vocabulary);
        unused.retain(|name| !(progress.hidden().contains(name) && draws(&session, name)));
        if progress.is_at_end_of_part() {
            own.extend(check_figure(&progress, &session).err());
        }

        let locate = |why| format!("story.txt, line {}: {}\n{why}", caption.line, caption.text);
        problems.extend(own.into_iter().map(locate));
    }

    problems.extend(unused.iter().map(|name| format!("No stop has a part `{name}` to hide.")));
    problems
}

fn drawn_without(hidden: &[&'static str], session: &Session, layout: Layout) -> Drawn {
    let mut scene = session.scene();
    scene.hidden_parts = hidden.into();
    Drawn::new(session.lab(), scene, layout.size())
}

/// Returns whether the picture differs without the parts of this name.
fn draws(session: &Session, name: &'static str) -> bool {
    let [whole, rest] = [&[][..], &[name]].map(|it| drawn_without(it, session, Layout::Wide));
    whole.marks() != rest.marks()
}

fn stop_problems(
    caption: &Caption,
    session: &Session,
    hidden: &[&'static str],
    vocabulary: &Vocabulary,
) -> Vec<String> {
    let mut problems = Vec::new();
    if caption.text.split_whitespace().filter(|it| it.contains(char::is_alphanumeric)).count()
        > WORDS_MAX
    {
        problems.push(format!("Shorten the sentence to {WORDS_MAX} words."));
    }
    if caption.text.matches('*').count() != 2 {
        problems.push("Emphasize exactly one phrase, between asterisks.".into());
    }
    if !caption.evidence.iter().any(|line| line.starts_with("shows")) {
        problems.push("The stop has no evidence. Add a `shows` line below it.".into());
    }

    problems.extend(check_lamps(caption, session).err());

    for layout in Layout::ALL {
        let drawn = drawn_without(hidden, session, layout);
        let check = |line: &&str| line.parse::<Assertion>()?.check_picture(&drawn, vocabulary);
        let failures = caption.evidence.iter().filter_map(|line| check(line).err());
        let frames = |targets| drawn.frames(&Spotlight::new(targets, session.run()));
        let missing = caption.spotlight.chunks(1).filter(|it| frames(it).is_empty());
        let missing = missing.map(|it| format!("the spotlight finds no `{}`.", it[0]));

        let covered: f64 =
            frames(&caption.spotlight).iter().map(|it| it.width() * it.height()).sum();
        let (width, height) = layout.size();
        if layout == Layout::Wide && covered > SPOTLIGHT_SHARE_MAX * width * height {
            problems.push("The spotlight covers most of the picture. Point at less.".into());
        }

        let name = layout.pick("wide", "compact", "upright");
        problems.extend(failures.chain(missing).map(|why| format!("In the {name} layout, {why}")));
    }
    problems
}

/// Checks a stop's `lamps` line, which it needs if it speaks of what the lanes show.
fn check_lamps(caption: &Caption, session: &Session) -> Result<(), String> {
    let scene = session.scene();
    let faults = Fault::all(session.setup(), &scene, &Presses::of(session));
    let lit = Lanes { lab: session.lab(), scene: &scene, faults: &faults }.lit();
    let names: Vec<_> = lit.iter().map(|it| it.id()).collect();
    let line = format!("lamps {}", if lit.is_empty() { "none".into() } else { names.join(" ") });

    let text = caption.text.to_lowercase();
    match &caption.lamps {
        Some(lamps) if *lamps != lit => Err(format!("The stop has `{line}`.")),
        None if LANE_WORDS.iter().any(|word| text.contains(word)) => {
            Err(format!("Say which lamps are lit. If the sentence agrees, add `{line}`."))
        }
        _ => Ok(()),
    }
}

/// Checks the `true:` line of the part that has just ended. `{previous}` is the latest figure before its own.
fn check_figure(progress: &StoryProgress, session: &Session) -> Result<(), String> {
    let number = progress.stop().part;
    let Some(condition) = progress.story().parts[number - 1].expectation else { return Ok(()) };

    let previous = (1..number).rev().find_map(|it| progress.figure(it));
    let figures = [("figure", progress.figure(number)), ("previous", previous)].into_iter();
    let figures: Vec<_> =
        figures.filter_map(|(name, it)| Some((name, it?.value.clone()))).collect();

    match Expression::parse(condition, session.lab().readings)?
        .evaluate(&Facts::of(session.run()), &figures)
    {
        Ok(Fact::Flag(true)) => Ok(()),
        result => Err(format!("`{condition}` gives {result:?} with {figures:?}.")),
    }
}

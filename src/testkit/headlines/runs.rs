//! The runs in which headlines are checked.

use std::fs;

use faultline_course::lesson::{self, Card, Prompt};
use faultline_kit::{Lab, Setup, run_until};
use faultline_play::analysis::search::{self, Attack, AttackResult, TimedInput};
use faultline_play::explain::headline::{CheckedHeadline, suggested_actions};
use faultline_play::{STEPS_PER_MOVE_MAX, Script, Session};
use faultline_sim::rng::{Purpose, Rng};
use faultline_sim::{Input, Span, Time};

use crate::Suite;

/// Maximum number of faults that a random run injects.
const FAULTS_MAX: usize = 3;

/// A run that is given by its inputs.
#[derive(Clone)]
pub struct FaultRun {
    pub setup: Setup,
    pub inputs: Vec<TimedInput>,
    pub end: Time,
}

impl FaultRun {
    /// Returns a run with two or three overlapping faults, and sometimes their repair. The faults are a mixture of the
    /// lab's suggested actions, plain crashes, wipes, pauses and partitions, and the adversary's moves. Even seeds use
    /// the lab's default settings.
    pub fn random(suite: &Suite, seed: u64) -> FaultRun {
        let setup =
            if seed.is_multiple_of(2) { Setup::new(suite.lab, seed) } else { suite.setup(seed) };
        let mut draws = 0;
        let mut below = |n: usize| {
            draws += 1;
            Rng::new(seed, Purpose::Outside(40), draws).below(n as u64) as usize
        };
        let run = setup.start().expect("the setup is valid");
        let mut played = AttackResult { acts: Vec::new(), run, failure: None };
        let wait = |played: &mut AttackResult, ms: usize| {
            let end = played.run.now() + Span::from_ms(ms as u64);
            run_until(&mut *played.run, end);
        };

        wait(&mut played, 1_000);
        for round in 0..2 + below(FAULTS_MAX - 1) {
            let scale = [50, 500, 4_000][below(3)];
            wait(&mut played, below(scale));
            let scene = played.run.scene();
            let ids: Vec<_> = scene.nodes.iter().map(|node| node.id).collect();
            let node = ids[below(ids.len())];
            let other = ids[below(ids.len())];

            let suggested = suggested_actions(suite.lab, &scene);
            match below(8) {
                0..3 if !suggested.is_empty() => {
                    suggested[below(suggested.len())]
                        .inputs
                        .iter()
                        .for_each(|it| played.act(it.clone()));
                }
                0..4 => {
                    played.act(Input::Crash(node));
                    if seed % 4 >= 2 {
                        played.act(Input::Wipe(node));
                    }
                }
                4 => played.act(Input::Pause(node)),
                5 if below(2) == 0 => played.act(Input::Cut(node, other)),
                5 => {
                    let others = ids.iter().copied().filter(|id| *id != node).collect();
                    played.act(Input::Partition(vec![vec![node], others]));
                }
                _ => {
                    let before = played.acts.len();
                    let plan =
                        Attack { time: Span::from_ms(10), pace: Span::from_ms(5), wipe: true };
                    for attempt in 0..20 {
                        if played.acts.len() == before {
                            played.again(&setup, seed * 100 + round as u64 * 20 + attempt, plan);
                        }
                    }
                }
            }
        }

        wait(&mut played, 1_000 + below(5_000));
        for input in search::healing(&*played.run, &setup) {
            if below(3) > 0 {
                played.act(input);
            }
        }

        wait(&mut played, 3_000);
        FaultRun { end: played.run.now(), inputs: played.acts, setup }
    }

    pub fn script(&self) -> Script {
        let text = search::script(&self.setup, &self.inputs, self.end);
        text.parse().unwrap_or_else(|error| panic!("{error}\n{text}"))
    }
}

/// Returns the runs of the lab's lessons and challenges: each up to its answer, or with its solution applied.
pub(crate) fn exercise_scripts(lab: &'static Lab) -> Vec<Script> {
    let mut scripts: Vec<Script> = Vec::new();
    for exercise in lab.lessons.iter().chain(lab.challenges) {
        let lesson = lesson::read(exercise.text, &[lab]);
        let lesson = lesson.unwrap_or_else(|error| panic!("{}: {error}", exercise.id));
        let cards = lesson.cards.iter().enumerate();
        // A card that only has text is the beginning of the next card's run, unless it ends its step.
        let ends_run = |(index, card): &(usize, &Card)| {
            let next = lesson.cards.get(index + 1);
            card.prompt != Prompt::Read || next.is_none_or(|next| next.step != card.step)
        };
        scripts.extend(cards.filter(ends_run).map(|(_, card)| card_script(card)));
    }
    scripts
}

fn card_script(card: &Card) -> Script {
    let mut session = Session::play_script(&card.script).expect("a lesson's script is valid");
    session.follow_script(STEPS_PER_MOVE_MAX);
    match &card.prompt {
        Prompt::Read => {}
        Prompt::Ask(question) => {
            session.continue_with(question.until.clone());
            session.follow_script(STEPS_PER_MOVE_MAX);
        }
        Prompt::Try(task) => {
            session.continue_with(task.background_script.clone());
            for action in &task.solution {
                session.play_for(action.after, STEPS_PER_MOVE_MAX);
                session.act_from_text(&action.words).expect("a solution's action is valid");
            }
            session.play_for(task.time.unwrap_or(Span::from_secs(10)), STEPS_PER_MOVE_MAX);
        }
    }

    let inputs = session.inputs().map(|it| TimedInput { at: it.time, input: it.input.clone() });
    FaultRun { setup: session.setup().clone(), inputs: inputs.collect(), end: session.clock() }
        .script()
}

/// A line of `headline_cases.txt`: a run, and the headline that it ends with.
pub struct Case {
    pub line: String,
    pub script: Script,
    pub expected: Expected,
}

/// The ids of a headline's claims, such as `crashed + none_served`. Alternatives are separated by `|`.
pub struct Expected(String);

impl Expected {
    /// Returns whether the headline starts with the first id of an alternative, and also has its other ids.
    pub fn matches(&self, headline: &CheckedHeadline) -> bool {
        self.0.split('|').any(|alternative| {
            let mut ids = alternative.split('+').map(str::trim);
            ids.next() == Some(headline.id) && ids.all(|id| headline.added.contains(&id))
        })
    }
}

/// Reads the lab's `headline_cases.txt`, if it has one. Cargo runs a crate's tests in the crate's folder.
pub fn cases(lab: &'static Lab) -> Vec<Case> {
    let text = fs::read_to_string("tests/headline_cases.txt").unwrap_or_default();
    let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let case = |line: &str| {
        let (run, expected) =
            line.rsplit_once(" => ").unwrap_or_else(|| panic!("no `=>` in {line}"));
        let script = case_script(lab, run).unwrap_or_else(|why| panic!("{line}\n{why}"));
        Case { line: line.into(), script, expected: Expected(expected.into()) }
    };

    lines.map(case).collect()
}

fn case_script(lab: &'static Lab, run: &str) -> Result<Script, String> {
    let parse = |text: &str| text.parse::<Script>().map_err(|error| error.to_string());
    if run.ends_with(".txt") {
        return parse(&fs::read_to_string(run).map_err(|error| error.to_string())?);
    }

    let mut parts = run.split("; press ");
    let script = parse(&parts.next().unwrap_or_default().replace("; ", "\n"))?;
    let presses: Vec<&str> = parts.collect();
    if presses.is_empty() {
        return Ok(script);
    }

    let mut played = AttackResult { acts: Vec::new(), run: script.setup.start()?, failure: None };
    let wait = |played: &mut AttackResult, span: Span| {
        let end = played.run.now() + span;
        while played.run.next_at().is_some_and(|next| next <= end) {
            played.run.skip();
        }
        played.run.wait_until(end);
    };

    wait(&mut played, Span::from_secs(5));
    for press in presses {
        let (label, span) = press.rsplit_once(", ").ok_or("expected `press LABEL, TIME`")?;
        let offered = suggested_actions(lab, &played.run.scene());
        let action =
            offered.iter().find(|action| action.label.starts_with(&lab.with_node_names(label)));
        let action = action.ok_or_else(|| format!("`{label}` is not among {offered:?}"))?;
        action.inputs.iter().for_each(|input| played.act(input.clone()));
        wait(&mut played, span.parse()?);
    }

    Ok(FaultRun { setup: script.setup, end: played.run.now(), inputs: played.acts }.script())
}

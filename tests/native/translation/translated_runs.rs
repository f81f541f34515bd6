//! A run is the same in every language, and everything that the page says about it is translated.

use std::collections::BTreeSet;

use faultline::labs::ALL;
use faultline_kit::{Lab, Run, Setup};
use faultline_play::explain::faults::Fault;
use faultline_play::explain::faults::lanes::Lanes;
use faultline_play::explain::headline::{CheckedHeadline, CountText, suggested_actions};
use faultline_play::explain::press::Presses;
use faultline_play::share::export::{Exporter, Format};
use faultline_play::{Limits, Script, Session, run_script};
use faultline_sim::{Span, language};
use faultline_testkit::{effort, languages};

/// For each lab, the words of the data that its sentences quote: log entries, and Python's names and error messages.
const QUOTED_DATA: [(&str, &str); 2] = [
    ("raft", "no-op, put, get, cluster, learning"),
    (
        "workbench",
        "invariant, Line 35: AssertionError: has forgotten, line 9: NameError: name 'greeting' is not defined",
    ),
];

/// The displayed results of some runs of a lab.
#[derive(Default)]
struct Observations {
    /// The facts that must not depend on the language.
    facts: Vec<String>,
    texts: BTreeSet<String>,
    /// The words in the ids of nodes, which a design's author chooses.
    data: BTreeSet<String>,
}

impl Observations {
    fn of(lab: &'static Lab) -> Observations {
        let mut seen = Observations::default();
        for scenario in lab.scenarios.iter().take(effort(1, usize::MAX)) {
            let script: Script = scenario.script.parse().expect("the scenario is valid");
            let limits =
                Limits { steps: effort(5_000, Limits::default().steps), ..Limits::default() };
            let outcome = run_script(&script, limits).expect("it starts");
            let problems: Vec<_> = outcome.problems.iter().map(|it| (it.line, it.step)).collect();
            seen.facts.push(format!("{}: {problems:?} {:?}", scenario.id, outcome.goals));
            seen.look(lab, outcome.run.as_ref(), &Presses::default());
        }

        (0..effort(1, 4)).for_each(|index| seen.press(lab, index));
        seen
    }

    /// Presses one of the offered actions, and watches what follows.
    fn press(&mut self, lab: &'static Lab, index: usize) {
        let mut session = Session::new(Setup::new(lab, 1)).expect("it starts");
        session.play_for(Span::from_secs(1), 5_000);
        let actions = suggested_actions(lab, &session.scene());
        let Some(action) = actions.into_iter().nth(index) else { return };

        self.texts.insert(action.label);
        for input in action.inputs {
            self.facts.push(format!("{input}: {}", session.act(input.clone()).is_ok()));
        }

        let start = session.position();
        let presses = Presses::of(&session);
        for _ in 0..effort(4, 16) {
            session.play_for(Span::from_ms(700), effort(1_000, 20_000));
            self.look(lab, session.run(), &presses);
        }

        for step in session.steps(start.saturating_sub(1)..session.position().min(start + 50)) {
            // Rules and fields stay in English.
            let mut step = (*step).clone();
            step.fired.clear();
            step.changes.clear();

            let cause = serde_json::to_string(&step.cause).expect("it is plain data");
            let sentence = session.sentence(&step);
            let data =
                [cause, step.sent.iter().map(|it| it.message.kind).collect::<Vec<_>>().join(" ")]
                    .join(" ");
            let is_data = |word: &&str| {
                let word = word.to_lowercase();
                data.to_lowercase().contains(&word) || self.data.contains(&word)
            };

            if !languages::unmarked_words(&sentence).iter().all(is_data) {
                self.texts.insert(sentence);
            }
        }
    }

    fn look(&mut self, lab: &'static Lab, run: &dyn Run, presses: &Presses) {
        let scene = run.scene();
        for node in &scene.nodes {
            self.data.extend(
                languages::unmarked_words(&node.id.group().to_string())
                    .into_iter()
                    .map(String::from),
            );
        }

        let faults = Fault::all(&Setup::new(lab, 1), &scene, presses);
        self.facts.push(run.digest());
        for headline in CheckedHeadline::candidates(lab, run, &scene) {
            assert!(headline.sentence.text.get(headline.sentence.emphasis).is_some());
            self.facts.push(format!("{}: {} {:?}", scene.time, headline.id, headline.added));
            self.texts.extend([headline.sentence.text, headline.more]);
        }

        let lanes = Lanes { lab, scene: &scene, faults: &faults };
        for entry in lanes.entries() {
            self.facts.push(format!("{} {:?}", entry.subject.id(), (entry.start, entry.end)));
            self.texts.extend([lanes.description(&entry), lanes.period(&entry)]);
            self.texts.extend(lanes.labels(&entry));
        }

        let count = run.user_count();
        self.facts.push(format!("served: {:?}", (count.served, count.waiting, count.total())));
        self.texts.extend(CountText::new(&count, &scene.service).map(|it| it.to_string()));
        for action in suggested_actions(lab, &scene) {
            self.facts.push(format!("{:?}", action.inputs));
            self.texts.insert(action.label);
        }
    }
}

#[test]
fn runs_headlines_and_lanes_are_the_same_in_every_language() {
    let mut findings = Vec::new();
    for lab in ALL {
        let english = Observations::of(lab).facts;
        for catalogue in languages::all() {
            let facts = language::with(Some(catalogue), || Observations::of(lab)).facts;
            if facts != english {
                let first = english.iter().zip(&facts).find(|(one, other)| one != other);
                findings.push(format!("{} in {}: {first:?}", lab.id, catalogue.language));
            }
        }
    }

    assert!(findings.is_empty(), "{}", findings.join("\n"));
}

#[test]
fn headlines_lanes_counts_actions_and_announcements_are_translated() {
    let mut findings = Vec::new();
    for lab in ALL {
        let Observations { texts, mut data, .. } =
            language::with(Some(languages::pseudo()), || Observations::of(lab));
        let quoted = QUOTED_DATA.iter().filter(|it| it.0 == lab.id);
        data.extend(quoted.flat_map(|it| languages::unmarked_words(it.1)).map(String::from));
        for text in &texts {
            let mut words = languages::unmarked_words(text);
            // Report each word once for each lab.
            words.retain(|word| {
                !data.contains(&word.to_lowercase()) && data.insert(word.to_string())
            });
            if !words.is_empty() {
                findings.push(format!("{}: {words:?} in “{text}”", lab.id));
            }
        }
    }

    assert!(findings.is_empty(), "{}", findings.join("\n"));
}

/// The page exports its log in this way.
#[test]
fn replaying_a_translated_session_gives_the_english_log() {
    for lab in ALL.iter().take(effort(5, usize::MAX)) {
        let Some(scenario) = lab.scenarios.first() else { continue };
        let play = || {
            let mut session = Session::play_script(&scenario.script.parse().unwrap()).unwrap();
            session.follow_script(1_000);
            session
        };

        let mut english = play();
        let translated = language::with(Some(languages::pseudo()), play);
        let [mut expected, mut actual] = [(); 2].map(|()| Exporter::new(Format::JsonLines, lab));
        let mut run = translated.setup().start().unwrap();
        for step in english.steps(0..english.end().0) {
            let replayed = translated.replay_step(run.as_mut()).unwrap();
            assert_eq!(actual.step(&replayed), expected.step(&step), "{}", lab.id);
        }
    }
}

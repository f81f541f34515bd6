//! The end of a case's run, and the sections that describe it.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use faultline_kit::Lab;
use faultline_picture::{Mark, MarkShape, Paint};
use faultline_play::explain::headline::CheckedHeadline;
use faultline_play::explain::narrate::Narrator;
use faultline_play::explain::walk::{self, Moment};
use faultline_play::{Limits, Script, ScriptOutcome, Session, watch_script};
use faultline_sim::faults::FaultRecord;

use super::recording::wrap;
use crate::drawn::Drawn;

/// The most words in a sentence of the narration, which a screen reader speaks.
const WORDS_MAX: usize = 30;

pub struct PlayedCase {
    pub lab: &'static Lab,
    pub outcome: ScriptOutcome,
    script: Script,
    /// The time and the sentence of each turning point.
    narration: Vec<(String, String)>,
    drawn: OnceCell<Drawn>,
    walk: OnceCell<Vec<Moment>>,
}

impl PlayedCase {
    /// Plays a script. An `expect` line that fails is an error, so an update cannot accept it.
    pub fn new(script: &Script) -> Result<PlayedCase, String> {
        if let Some(error) = faultline_play::script::condition_errors(script).first() {
            return Err(error.to_string());
        }

        let lab = script.setup.lab();
        let narrator = Narrator::new(lab);
        let mut narration = Vec::new();
        let outcome = watch_script(script, Limits::default(), &mut |step, _| {
            if step.is_turning_point() {
                narration.push((step.time.to_string(), narrator.sentence(step)));
            }
        });
        let outcome = outcome.map_err(|error| error.to_string())?;

        match outcome.problems.first() {
            Some(problem) => Err(format!("line {}: {}", problem.line, problem.message)),
            None => Ok(PlayedCase {
                lab,
                outcome,
                script: script.clone(),
                narration,
                drawn: OnceCell::new(),
                walk: OnceCell::new(),
            }),
        }
    }

    pub(crate) fn has_violation(&self) -> bool {
        !self.outcome.violations.is_empty()
    }

    pub fn drawn(&self) -> &Drawn {
        self.drawn.get_or_init(|| Drawn::of_scene(self.lab, self.outcome.scene()))
    }

    pub fn walk(&self) -> &[Moment] {
        self.walk.get_or_init(|| {
            let session =
                Session::play_script(&self.script).expect("the script has started before");
            walk::walk(&session, self.outcome.time)
        })
    }

    /// Returns the lines of a section.
    pub fn section(&self, name: &str) -> Result<Vec<String>, String> {
        let run = &*self.outcome.run;
        let scene = self.outcome.scene();

        Ok(match name {
            "violations" => scene.violations.iter().map(|it| it.invariant.into()).collect(),
            "faults" => scene.faults.iter().map(|it| describe_fault(it)).collect(),
            "headline" => vec![CheckedHeadline::of(self.lab, run, &scene).id.into()],
            "users" => {
                let count = run.user_count();
                vec![format!(
                    "{} of {} served, {} waiting",
                    count.served,
                    count.total(),
                    count.waiting
                )]
            }
            "picture" => wrap(self.drawn().texts()),
            "error" => scene.error.iter().map(ToString::to_string).collect(),
            "shapes" => count_shapes(self.drawn().marks()),
            "moments" => self.walk().iter().map(|it| it.headline.claim().into()).collect(),
            "narration" => return self.narration.iter().map(narration_line).collect(),
            _ => {
                return Err(format!(
                    "There is no section `{name}`. Use violations, faults, error, headline, users, picture, shapes, moments or narration."
                ));
            }
        })
    }
}

fn narration_line((time, sentence): &(String, String)) -> Result<String, String> {
    if sentence.split_whitespace().count() > WORDS_MAX {
        return Err(format!("This sentence has more than {WORDS_MAX} words: {sentence}"));
    }
    Ok(format!("{time}  {sentence}"))
}

fn describe_fault(fault: &FaultRecord) -> String {
    let stages = fault.history.iter().map(|it| format!("{} {}", it.stage.word(), it.time));
    format!("{}: {}", fault.what, stages.into_iter().collect::<Vec<_>>().join(", "))
}

/// Counts the signs and the requests by their meaning, and the other shapes by their colour.
fn count_shapes(marks: &[Mark]) -> Vec<String> {
    let mut counts = BTreeMap::<String, usize>::new();
    let painted = |fill, edge, is_dashed| match (fill, is_dashed) {
        (_, true) => "dashed".into(),
        (Paint::None | Paint::Surface, _) => format!("{edge:?} line"),
        _ => format!("{fill:?}"),
    };

    for mark in marks.iter().filter(|it| it.key.0.0 != "shadow") {
        let (name, count) = match &mark.ink {
            MarkShape::Sign { sign, .. } => (format!("{sign:?} sign"), 1),
            MarkShape::Dot { look, .. } => (format!("{look:?} dot"), 1),
            MarkShape::Text { paint: paint @ (Paint::GoodInk | Paint::BadInk), .. } => {
                (format!("{paint:?} text"), 1)
            }
            MarkShape::Box(it) => (painted(it.fill, it.edge, it.dashed), 1),
            MarkShape::Boxes(it, places) => (painted(it.fill, it.edge, it.dashed), places.len()),
            MarkShape::Outline(it) => (painted(it.fill, it.edge, it.dashed), 1),
            _ => continue,
        };

        *counts.entry(name).or_default() += count;
    }

    let counts: Vec<_> = counts.iter().map(|(name, count)| format!("{count} {name}")).collect();
    wrap(counts.iter().map(String::as_str))
}

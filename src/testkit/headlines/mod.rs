//! Checks that every headline is true whenever it is a candidate, that each one is shown at some time, and that none
//! outstays what it describes.

mod runs;

use std::collections::{BTreeMap, BTreeSet};

use faultline_kit::headline::HeadlineFile;
use faultline_kit::{Lab, Run, Setup, run_until};
use faultline_play::headline::{CheckedHeadline, false_claims};
use faultline_play::search::{self, TimedInput, healing};
use faultline_play::{Limits, Script, watch_script};
use faultline_sim::faults::FaultRecord;
use faultline_sim::{Cause, Span, Step, Time};

use crate::content::all_scripts;
use crate::{Suite, effort};

use runs::{Case, FaultRun};

/// Maximum length of a lab's own headline, in characters: two lines above the stage.
const LENGTH_MAX: usize = 130;

/// How long after the last repair a headline may still describe the past.
const EXPIRY: Span = Span::from_secs(40);

/// By default, this many steps are checked after the start, after each input and after each change of a fault's stage.
/// Later steps are sampled. A full test run checks every step.
const DENSE_STEPS: u64 = 150;

/// The interval at which steps are sampled. It is a prime, so that samples do not synchronize with periodic events.
const SAMPLE_INTERVAL: u64 = 23;

/// The findings from all runs of one test.
struct Checker {
    lab: &'static Lab,
    checks_every_step: bool,
    /// The ids of the headlines that were shown.
    shown: BTreeSet<&'static str>,
    /// The first problem of each headline, with a script that reproduces it.
    problems: BTreeMap<&'static str, String>,
}

impl Checker {
    fn new(lab: &'static Lab) -> Checker {
        let (shown, problems) = Default::default();
        Checker { lab, checks_every_step: effort(false, true), shown, problems }
    }

    /// Plays a script. Returns the first problem of each headline with its time, and the headline at the end.
    fn watch(
        &mut self,
        script: &Script,
    ) -> (BTreeMap<&'static str, (Time, String)>, CheckedHeadline) {
        let (mut found, mut dense_until) = (BTreeMap::new(), DENSE_STEPS);
        let mut observe = |step: &Step, run: &dyn Run| {
            if matches!(step.cause, Cause::Input { .. }) || !step.faults.is_empty() {
                dense_until = step.index + DENSE_STEPS;
            }
            let is_sampled = step.index.is_multiple_of(SAMPLE_INTERVAL) || step.is_turning_point();
            if self.checks_every_step || step.index < dense_until || is_sampled {
                self.check(run, &mut found);
            }
        };
        let outcome = watch_script(script, Limits::default(), &mut observe);
        let run = outcome.unwrap_or_else(|error| panic!("{error}\n{script}")).run;
        let last = self.check(&*run, &mut found);
        (found, last)
    }

    fn check(
        &mut self,
        run: &dyn Run,
        found: &mut BTreeMap<&'static str, (Time, String)>,
    ) -> CheckedHeadline {
        let scene = run.outline();
        let shown = CheckedHeadline::of(self.lab, run, &scene);
        self.shown.insert(shown.id);
        let form = form_problem(&shown).map(|problem| (shown.id, problem));
        for (id, problem) in false_claims(self.lab, run, &scene).into_iter().chain(form) {
            found.entry(id).or_insert((run.now(), problem));
        }
        shown
    }

    fn check_script(&mut self, script: &Script) -> CheckedHeadline {
        let (found, last) = self.watch(script);
        for (id, (time, problem)) in found {
            self.problems
                .entry(id)
                .or_insert(format!("at {time}: {problem}\n{}", one_line(script)));
        }
        last
    }

    /// Like `check_script`, but reports a problem with only the inputs that it needs.
    fn check_fault_run(&mut self, run: &FaultRun) {
        for (id, (end, problem)) in self.watch(&run.script()).0 {
            if self.problems.contains_key(id) {
                continue;
            }
            let mut smallest = (FaultRun { end, ..run.clone() }, problem);
            smallest.0.inputs.retain(|input| input.at <= end);
            for index in (0..smallest.0.inputs.len()).rev() {
                let mut smaller = smallest.0.clone();
                smaller.inputs.remove(index);
                if let Some((_, problem)) = self.watch(&smaller.script()).0.remove(id) {
                    smallest = (smaller, problem);
                }
            }
            self.problems.insert(id, format!("{}\n{}", smallest.1, one_line(&smallest.0.script())));
        }
    }

    fn assert_no_problems(&self) {
        let problems = self.problems.iter().map(|(id, problem)| format!("[{id}] {problem}"));
        assert!(self.problems.is_empty(), "{}", problems.collect::<Vec<_>>().join("\n\n"));
    }
}

/// Returns a script in the form of a line of `headline_cases.txt`.
fn one_line(script: &Script) -> String {
    script.to_string().trim().replace('\n', "; ")
}

/// Returns what is wrong with the form of a headline, if anything.
fn form_problem(headline: &CheckedHeadline) -> Option<String> {
    let text = &headline.sentence.text;
    let lowercase = text.to_lowercase();
    let has_debris =
        ["  ", "..", " .", "`", "{", "the the ", "flag("].iter().any(|it| lowercase.contains(it));
    let problem = match () {
        () if !text.trim_end_matches('"').ends_with(['.', '!', '?']) => "does not end a sentence",
        () if has_debris => "is malformed",
        () if headline.sentence.emphasis.is_empty() => "emphasizes nothing",
        () if headline.added.is_empty()
            && headline.id != "violation"
            && text.chars().count() > LENGTH_MAX =>
        {
            "is too long"
        }
        () => return None,
    };
    Some(format!("“{text}” {problem}"))
}

fn headline_file(lab: &'static Lab) -> HeadlineFile {
    let run = Setup::new(lab, 1).start().expect("the defaults are valid");
    HeadlineFile::parse(run.headlines()).unwrap_or_else(|why| panic!("headlines.txt, {why}"))
}

/// Checks every candidate in the lab's scenarios, witnesses, lessons, challenges and `headline_cases.txt`, and that
/// these runs show each of the lab's headlines.
pub fn headlines_are_true_in_every_script_and_all_are_shown(suite: &Suite) {
    let lab = suite.lab;
    let file = headline_file(lab);
    if file.entries.is_empty() {
        return;
    }
    let mut checker = Checker::new(lab);
    for script in all_scripts(lab).iter().chain(&runs::exercise_scripts(lab)) {
        checker.check_script(script);
    }
    let mut wrong = Vec::new();
    for Case { line, script, expected } in runs::cases(lab) {
        let shown = checker.check_script(&script);
        if !expected.matches(&shown) {
            let CheckedHeadline { id, added, sentence, .. } = shown;
            wrong.push(format!("{line}\n  shows {id} {added:?}: {}", sentence.text));
        }
    }
    let unshown = file.entries.iter().map(|it| it.id).filter(|id| !checker.shown.contains(id));
    wrong.extend(unshown.map(|id| format!("[{id}] is never shown: add it to headline_cases.txt")));
    if !wrong.is_empty() {
        checker.problems.insert("headline_cases.txt", wrong.join("\n"));
    }
    checker.assert_no_problems();
}

/// Checks every candidate in runs with up to three overlapping faults of any kind on any node.
pub fn headlines_are_true_under_overlapping_faults(suite: &Suite) {
    if headline_file(suite.lab).entries.is_empty() {
        return;
    }
    let mut checker = Checker::new(suite.lab);
    for seed in 0..effort(40, 80) {
        checker.check_fault_run(&FaultRun::random(suite, seed));
    }
    checker.assert_no_problems();
}

/// Checks that, long after all faults have been repaired and the system has recovered, the headline is calm or marked
/// as lasting.
pub fn headlines_about_the_past_expire(suite: &Suite) {
    let (lab, file) = (suite.lab, headline_file(suite.lab));
    let mut checker = Checker::new(lab);
    for seed in (0..effort(8, 80)).map(|half| 2 * half) {
        let mut faults = FaultRun::random(suite, seed);
        let mut run =
            search::replay(&faults.setup, &faults.inputs, faults.end).expect("it started before");
        for input in healing(&*run, &faults.setup) {
            if run.apply(&input).is_ok() {
                faults.inputs.push(TimedInput { at: run.now(), input });
            }
        }
        // A headline that is shown at the start and at the end of this time has probably been there throughout.
        let mut headline_after = |span: Span| {
            faults.end = run.now() + span;
            run_until(&mut *run, faults.end);
            let scene = run.outline();
            let is_open = |fault: &FaultRecord| fault.present || fault.harms();
            let has_recovered = !scene.faults.iter().any(is_open)
                && scene.damage.is_none()
                && scene.violations.is_empty();
            Some(CheckedHeadline::of(lab, &*run, &scene)).filter(|_| has_recovered)
        };
        let (first, last) = (headline_after(EXPIRY), headline_after(Span::from_ms(3_700)));
        let Some((first, last)) = first.zip(last) else { continue };
        let must_expire = file.entry(last.id).is_some_and(|entry| !entry.is_lasting);
        if first.id == last.id
            && must_expire
            && last.priority > faultline_sim::stage::Priority::Calm
        {
            let problem =
                format!("“{}” does not expire\n{}", last.sentence.text, one_line(&faults.script()));
            checker.problems.entry(last.id).or_insert(problem);
        }
    }
    checker.assert_no_problems();
}

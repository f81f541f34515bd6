//! Checks that every headline is true whenever it is a candidate, that each one is shown at some time, and that none
//! outstays what it describes.

mod runs;

use std::collections::{BTreeMap, BTreeSet};

use faultline_kit::headline::HeadlineFile;
use faultline_kit::{Lab, Run, run_until};
use faultline_play::analysis::search::{self, TimedInput, healing};
use faultline_play::explain::headline::{CheckedHeadline, false_claims};
use faultline_play::{Limits, Script, watch_script};
use faultline_sim::faults::FaultRecord;
use faultline_sim::{Cause, Span, Step, Time};

use crate::content::all_scripts;
use crate::{Suite, effort};

use runs::Case;
pub(crate) use runs::FaultRun;

/// Maximum length of a lab's own headline, in characters: two lines above the stage.
const LENGTH_MAX: usize = 130;

/// How long after the last repair a headline may still describe the past.
const EXPIRY: Span = Span::from_secs(40);

/// The interval at which steps are sampled. It is a prime, so that samples do not synchronize with periodic events.
const SAMPLE_INTERVAL: u64 = 199;

/// The first problem of each headline in one run, with its time.
type Found = BTreeMap<&'static str, (Time, String)>;

type Observer<'a> = &'a mut dyn FnMut(&Step, &dyn Run);

/// The findings from all runs of one test.
pub(crate) struct Checker {
    lab: &'static Lab,
    file: HeadlineFile,
    checks_every_step: bool,
    /// The ids of the headlines that were shown.
    shown: BTreeSet<&'static str>,
    /// The first problem of each headline, with a script that reproduces it.
    problems: BTreeMap<&'static str, String>,
}

impl Checker {
    pub(crate) fn new(lab: &'static Lab) -> Checker {
        let (shown, problems) = Default::default();
        Checker {
            lab,
            file: headline_file(lab),
            checks_every_step: effort(false, true),
            shown,
            problems,
        }
    }

    /// Plays a script, and returns its problems and its final state. Headlines change most often just after an input or
    /// a fault's next stage, so from there the sample has steps and turning points 1, 2, 4, 8 and so on.
    fn watch(&mut self, script: &Script, observer: Observer) -> (Found, Box<dyn Run>) {
        let mut found = Found::new();
        let mut steps = 0_u64;
        let mut turning_points = 0_u64;
        let mut observe = |step: &Step, run: &dyn Run| {
            observer(step, run);
            if matches!(step.cause, Cause::Input { .. }) || !step.faults.is_empty() {
                steps = 0;
                turning_points = 0;
            }

            steps += 1;
            turning_points += u64::from(step.is_turning_point());
            if self.checks_every_step
                || steps.is_power_of_two()
                || steps.is_multiple_of(SAMPLE_INTERVAL)
                || step.is_turning_point() && turning_points.is_power_of_two()
            {
                self.check(run, &mut found);
            }
        };

        let outcome = watch_script(script, Limits::default(), &mut observe);
        let run = outcome.unwrap_or_else(|error| panic!("{error}\n{script}")).run;
        self.check(&*run, &mut found);
        (found, run)
    }

    fn check(&mut self, run: &dyn Run, found: &mut Found) {
        if self.file.entries.is_empty() {
            return;
        }

        let scene = run.outline();
        let shown = CheckedHeadline::of(self.lab, run, &scene);
        self.shown.insert(shown.id);

        let form = form_problem(&shown).map(|problem| (shown.id, problem));
        for (id, problem) in false_claims(self.lab, run, &scene).into_iter().chain(form) {
            found.entry(id).or_insert((run.now(), problem));
        }
    }

    fn check_script(&mut self, script: &Script) -> CheckedHeadline {
        let (found, run) = self.watch(script, &mut |_, _| {});
        for (id, (time, problem)) in found {
            self.problems
                .entry(id)
                .or_insert(format!("at {time}: {problem}\n{}", one_line(script)));
        }
        CheckedHeadline::of(self.lab, &*run, &run.outline())
    }

    /// Like `check_script`, but reports a problem with only the inputs that it needs.
    pub(crate) fn check_fault_run(&mut self, run: &FaultRun, observer: Observer) -> Box<dyn Run> {
        let (found, last) = self.watch(&run.script(), observer);
        for (id, (end, problem)) in found {
            if self.problems.contains_key(id) {
                continue;
            }

            let mut smallest = (FaultRun { end, ..run.clone() }, problem);
            smallest.0.inputs.retain(|input| input.at <= end);
            for index in (0..smallest.0.inputs.len()).rev() {
                let mut smaller = smallest.0.clone();
                smaller.inputs.remove(index);
                if let Some((_, problem)) =
                    self.watch(&smaller.script(), &mut |_, _| {}).0.remove(id)
                {
                    smallest = (smaller, problem);
                }
            }

            self.problems.insert(id, format!("{}\n{}", smallest.1, one_line(&smallest.0.script())));
        }
        last
    }

    /// Checks that, long after all faults have been repaired and the system has recovered, the headline is calm or
    /// marked as lasting.
    pub(crate) fn check_expiry(&mut self, mut faults: FaultRun) {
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
            let has_recovered = !scene.faults.iter().any(|it| is_open(it))
                && scene.damage.is_none()
                && scene.violations.is_empty();
            if has_recovered { Some(CheckedHeadline::of(self.lab, &*run, &scene)) } else { None }
        };

        let first = headline_after(EXPIRY);
        let last = headline_after(Span::from_ms(3_700));
        let Some((first, last)) = first.zip(last) else { return };

        let must_expire = self.file.entry(last.id).is_some_and(|entry| !entry.is_lasting);
        if first.id == last.id
            && must_expire
            && last.priority > faultline_sim::stage::Priority::Calm
        {
            let problem =
                format!("“{}” does not expire\n{}", last.sentence.text, one_line(&faults.script()));
            self.problems.entry(last.id).or_insert(problem);
        }
    }

    fn unshown(&self) -> Vec<&'static str> {
        self.file.entries.iter().map(|it| it.id).filter(|id| !self.shown.contains(id)).collect()
    }

    pub(crate) fn problems(&self) -> impl Iterator<Item = String> {
        self.problems.iter().map(|(id, problem)| format!("[{id}] {problem}"))
    }
}

/// Returns a script in the form of a line of `headline_cases.txt`.
fn one_line(script: &Script) -> String {
    script.to_string().trim().replace('\n', "; ")
}

/// Returns what is wrong with the form of a headline, if anything.
fn form_problem(headline: &CheckedHeadline) -> Option<String> {
    let text = headline.claim();
    let lowercase = text.to_lowercase();
    let has_debris =
        ["  ", "..", " .", "`", "{", "the the ", "flag("].iter().any(|it| lowercase.contains(it));
    let problem = match () {
        () if !text.trim_end_matches('"').ends_with(['.', '!', '?']) => "does not end a sentence",
        () if has_debris => "is malformed",
        () if headline.sentence.emphasis.is_empty() => "emphasizes nothing",
        () if headline.id != "violation" && text.chars().count() > LENGTH_MAX => "is too long",
        () => return None,
    };

    Some(format!("“{text}” {problem}"))
}

fn headline_file(lab: &'static Lab) -> HeadlineFile {
    HeadlineFile::parse(lab.headlines, lab.readings)
        .unwrap_or_else(|why| panic!("headlines.txt, {why}"))
}

/// Checks every candidate in the lab's scenarios, witnesses, lessons, challenges and `headline_cases.txt`, and that
/// these runs show each of the lab's headlines.
pub fn headlines_are_true_in_every_script_and_all_are_shown(suite: &Suite) {
    let lab = suite.lab;
    let mut checker = Checker::new(lab);
    if checker.file.entries.is_empty() {
        return;
    }

    let mut scripts = [all_scripts(lab), runs::exercise_scripts(lab)].concat();
    for script in &scripts {
        checker.check_script(script);
    }

    let mut wrong = Vec::new();
    for Case { line, script, expected } in runs::cases(lab) {
        let shown = checker.check_script(&script);
        if !expected.matches(&shown) {
            let CheckedHeadline { id, added, sentence, .. } = shown;
            wrong.push(format!("{line}\n  shows {id} {added:?}: {}", sentence.text));
        }
        scripts.push(script);
    }

    // The sample can miss a brief headline. A line in `headline_cases.txt` that ends with it saves this search.
    checker.checks_every_step = true;
    for script in &scripts {
        if !checker.unshown().is_empty() {
            checker.check_script(script);
        }
    }

    let unshown = checker.unshown().into_iter();
    wrong.extend(unshown.map(|id| format!("[{id}] is never shown: add it to headline_cases.txt")));
    wrong.extend(checker.problems());
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

//! Comparisons: opening one from a lab, preparing its runs, finding their differences, and returning to the lab.
//!
//! The page downloads this code only when it is needed. So the rest of the controller calls it only through function
//! pointers: those of a [`ComparisonCall`] and of an open comparison.

use std::mem::{replace, take};
use std::rc::Rc;

use faultline_kit::{Lab, Setup, Witness};
use faultline_play::EditResult;
use faultline_play::analysis::compare::{
    Difference, Divergence, Figure, Kind, Request, Runs, Side, Sweep,
};
use faultline_play::script::read_with;
use faultline_play::share::link::Playhead;
use faultline_sim::language::join_sentences;
use faultline_sim::{Span, Time, tr};

use crate::descriptions::describe_invalid_actions;
use crate::{
    ComparisonMsg, Controller, Effect, Environment, FocusTarget, Host, Markers, Message, Pace,
    PartitionDraft, Playback, RunDisplay, SelectionState, Shared,
};

/// Number of steps per time slice, chosen so that a slice causes no noticeable delay.
const STEPS_PER_SLICE: u64 = 1_500;
/// Number of runs simulated per time slice to fill in the table that compares a pair of labs.
const RUNS_PER_SLICE: usize = 3;
/// Initial playback speed of a comparison, as simulated time per wall-clock second.
const INITIAL_SPEED: Span = Span::from_ms(100);
/// Initial playback speed for two designs, whose faults last for seconds.
const DESIGN_SPEED: Span = Span::from_secs(1);
const INITIAL_ZOOM: usize = 4;

/// A [`ComparisonMsg`], with the code that handles it.
pub struct ComparisonCall {
    message: ComparisonMsg,
    handle: fn(&mut Controller, ComparisonMsg),
}

impl From<ComparisonMsg> for Message {
    fn from(message: ComparisonMsg) -> Message {
        Message::Comparison(ComparisonCall { message, handle: Controller::handle_comparison })
    }
}

impl ComparisonCall {
    pub(crate) fn apply(self, controller: &mut Controller) {
        (self.handle)(controller, self.message);
    }
}

/// A comparison's request, and the results that are derived from its runs.
pub struct ComparisonState {
    /// The request that opened the comparison.
    pub request: Request,
    /// Whether the initial simulation of the runs is still in progress.
    is_preparing: bool,
    /// The background runs that fill in the table for a pair of labs, once they are requested.
    pub sweep: Option<Sweep>,
    /// The runs' metrics, up to the playhead.
    pub metrics: Vec<Figure>,
    /// The runs' verdicts at the playhead.
    pub verdicts: Vec<Figure>,
    /// The first time at which the outcomes differ.
    pub divergence: Option<Divergence>,
    /// For each run, the time and description of its first difference from the first run. The first run's own entry is
    /// the earliest of these differences.
    pub differences: Vec<Option<(Time, String)>>,
    update_results: fn(&mut ComparisonState, &Runs),
    close: fn(&mut Controller),
    retranslate: fn(&mut Controller, Option<&Request>),
}

impl ComparisonState {
    fn new(request: Request) -> ComparisonState {
        ComparisonState {
            request,
            is_preparing: true,
            sweep: None,
            metrics: Vec::new(),
            verdicts: Vec::new(),
            divergence: None,
            differences: Vec::new(),
            update_results,
            close: Controller::close_comparison,
            retranslate,
        }
    }
}

/// The state of a lab that is suspended while a comparison is open.
pub struct SuspendedLab {
    pub runs: Runs,
    displays: Vec<RunDisplay>,
    playback: Playback,
    selection: SelectionState,
    markers: Markers,
    draft_partition: Option<Shared<PartitionDraft>>,
}

impl Controller {
    /// Opens a comparison that has its own URL. Fails if a run cannot start.
    pub fn open_comparison(
        request: &Request,
        host: Option<Rc<dyn Host>>,
        environment: Environment,
    ) -> Result<(Controller, Vec<Effect>), String> {
        let runs = Runs::new(request.kind, &request.parts)?;
        let mut controller = Controller::new(runs, initial_playback(), host, environment);
        controller.show_notices(&request.notices);
        controller.begin_comparison(request.clone());

        let effects = controller.take_effects();
        Ok((controller, effects))
    }

    /// Returns the state of the open comparison, or `None` for a lab.
    pub fn comparison(&self) -> Option<&ComparisonState> {
        self.comparison.as_ref()
    }

    /// Returns whether a comparison is open in place of a lab.
    pub fn has_suspended_lab(&self) -> bool {
        self.suspended_lab.is_some()
    }

    /// Returns whether the initial simulation of the runs is still in progress.
    pub fn is_preparing(&self) -> bool {
        self.comparison.as_ref().is_some_and(|comparison| comparison.is_preparing)
    }

    pub(crate) fn close_any_comparison(&mut self) {
        if let Some(comparison) = &self.comparison {
            (comparison.close)(self);
        }
    }

    pub(crate) fn update_comparison_results(&mut self) {
        if let Some(comparison) = &mut self.comparison {
            (comparison.update_results)(comparison, &self.runs);
        }
    }

    pub(crate) fn retranslate_comparison(&mut self, opened: Option<&Request>) {
        if let Some(comparison) = &self.comparison {
            (comparison.retranslate)(self, opened);
        }
    }

    fn handle_comparison(&mut self, message: ComparisonMsg) {
        match message {
            ComparisonMsg::CompareSavedRuns => {
                if let Some(request) = self.runs.single_session().and_then(Request::of_runs) {
                    self.suspend_lab_for(request);
                }
            }
            ComparisonMsg::CompareWith(setup, witness) => self.compare_with(setup, witness),
            ComparisonMsg::Close => self.close_comparison(),
            ComparisonMsg::RunTimeSlice => self.run_slice(),
            ComparisonMsg::MeasureLabPair => self.start_table_measurement(),
        }
    }

    fn compare_with(&mut self, mut setup: Setup, witness: Option<&'static Witness>) {
        let Some(session) = self.runs.single_session() else { return };
        let script = match witness.map(|witness| read_with(witness.script, &[session.lab()])) {
            None => session.timed_story(),
            Some(Ok(script)) => script,
            Some(Err(why)) => return self.notifier.show_error(&why.to_string()),
        };
        if setup.lab().designer.is_some() && setup.program() != script.setup.program() {
            return self.suspend_lab_for(Request::of_designs(&script, &setup));
        }

        if witness.is_some() {
            // The two variants are known to behave differently with the witness's own setup.
            let variant = setup.variant().name;
            setup = script.setup.clone();
            let chosen = setup.set_variant(variant);
            debug_assert!(chosen.is_ok(), "it is a variant of the same lab");
        }
        let request = Request::of_setups(&script, &[script.setup.clone(), setup]);
        self.suspend_lab_for(Request { story: witness.map(|witness| witness.script), ..request });
    }

    /// Opens a comparison in place of the lab. The lab's state is kept until the comparison closes.
    fn suspend_lab_for(&mut self, request: Request) {
        let runs = match Runs::new(request.kind, &request.parts) {
            Ok(runs) => runs,
            Err(why) => return self.show_input_error(&why),
        };

        self.playback.pause();
        self.suspended_lab = Some(SuspendedLab {
            displays: replace(&mut self.displays, RunDisplay::of_each(&runs)),
            runs: replace(&mut self.runs, runs),
            playback: replace(&mut self.playback, initial_playback()),
            selection: take(&mut self.selection),
            markers: take(&mut self.markers),
            draft_partition: self.draft_partition.take(),
        });
        self.notifier.toast = None;

        self.effects.extend([Effect::ComparisonOpened, Effect::Focus(FocusTarget::Comparison)]);
        self.begin_comparison(request);
    }

    fn begin_comparison(&mut self, request: Request) {
        if let Some(host) = &self.host {
            self.runs.forbid(&host.action_filter());
        }
        self.comparison = Some(ComparisonState::new(request));
        self.run_slice();
    }

    /// Returns to the lab, if there is one. Actions taken in the comparison are applied to the lab's run, unless the
    /// comparison played a prepared scenario.
    fn close_comparison(&mut self) {
        let Some(lab) = self.suspended_lab.take() else { return };
        let is_scenario = self.comparison.take().is_some_and(|it| it.request.story.is_some());
        let actions = if is_scenario { Vec::new() } else { self.runs.learner_actions() };

        SuspendedLab {
            runs: self.runs,
            displays: self.displays,
            playback: self.playback,
            selection: self.selection,
            markers: self.markers,
            draft_partition: self.draft_partition,
        } = lab;
        self.notifier.toast = None;
        self.effects.extend([Effect::ComparisonClosed, Effect::Focus(FocusTarget::Stage)]);

        let session = self.runs.session(0);
        let shown = session.run_id().name();
        let own = actions.iter().find(|(name, _)| *name == shown).or(actions.first());
        let Some((_, actions)) = own.filter(|(_, actions)| !actions.is_empty()) else { return };
        match session.add_actions(actions.clone()) {
            Ok(changed) => {
                self.note_edit();
                self.notifier.notify(carry_over_message(self.session(0).lab(), &changed));
            }
            Err(why) => self.notifier.show_error(&why.to_string()),
        }
    }

    /// Runs one time slice, either of the initial simulation or of the background runs that fill in the table.
    fn run_slice(&mut self) {
        let Some(comparison) = &mut self.comparison else { return };
        if comparison.is_preparing {
            let is_ready = self.runs.prepare(STEPS_PER_SLICE)
                && extend_to_playheads(&mut self.runs, &comparison.request);
            comparison.is_preparing = !is_ready;
            if !comparison.is_preparing {
                self.seek_to_divergence();
            }
        } else if let Some(sweep) = &mut comparison.sweep {
            for _ in 0..RUNS_PER_SLICE {
                match sweep.run_next() {
                    Ok(true) => {}
                    Ok(false) => return,
                    Err(why) => return self.show_input_error(&why),
                }
            }
        } else {
            return;
        }

        self.effects.push(Effect::RequestTimeSlice);
    }

    /// Seeks to the time that the request names, if any. Otherwise seeks to the most informative time: the end for two
    /// designs, or else the point where the outcomes diverge or, failing that, the first difference between the runs.
    fn seek_to_divergence(&mut self) {
        let Some(comparison) = &self.comparison else { return };
        let named = comparison.request.at.or(self.runs.designs().map(|_| self.runs.end()));
        let divergence = self.runs.first_divergence().map(|divergence| divergence.time);
        let difference =
            self.runs.sides().iter().filter_map(|side| Some(side.differs()?.time)).min();
        let time = match self.runs.kind {
            Kind::Runs => named.or(difference),
            Kind::Setups | Kind::Labs(_) => named.or(divergence).or(difference),
        };
        let time = time.unwrap_or(Time::ZERO);
        let playheads = comparison.request.playheads.clone();

        if self.runs.designs().is_some() {
            self.playback = Playback::new(Pace::new(DESIGN_SPEED), (0, Time::ZERO));
        }
        self.playback.initial_position = (0, time);
        self.runs.go_to(time);
        self.show_playheads(&playheads);
        self.notifier.announce(tr!("The runs are ready. Press Play, or step through them."));
    }

    /// Shows each run's exact moment. An action may have left some events of the present instant to come.
    fn show_playheads(&mut self, playheads: &[Playhead]) {
        let now = self.runs.clock();
        for (side, at) in playheads.iter().enumerate().take(self.displays.len()) {
            let session = self.runs.session(side);
            let instant = session.marks().between(now, now);
            if instant.contains(&at.step) {
                session.seek_exactly((at.step, now));
            }
            self.refresh(false);
            self.show_linked_sentence(side, at);
        }
    }

    /// Starts the background runs that fill in the table comparing a pair of labs.
    fn start_table_measurement(&mut self) {
        let Kind::Labs(pair) = self.runs.kind else { return };
        let labs: Vec<_> = self.runs.sides().iter().map(|side| side.session().lab()).collect();
        match (Sweep::new(pair, &labs), &mut self.comparison) {
            (Ok(sweep), Some(comparison)) => comparison.sweep = Some(sweep),
            (Ok(_), None) => return,
            (Err(why), _) => return self.show_input_error(&why),
        }
        self.effects.extend([Effect::Focus(FocusTarget::MeasuredTable), Effect::RequestTimeSlice]);
    }
}

/// Runs a time slice towards a link's playheads, which may lie beyond the prepared runs. Returns whether that is done.
fn extend_to_playheads(runs: &mut Runs, request: &Request) -> bool {
    let Some(time) = request.at.filter(|_| !request.playheads.is_empty()) else {
        return true;
    };
    let has_arrived = runs.seek(time, STEPS_PER_SLICE);

    let mut sides = runs.sides().iter().zip(&request.playheads);
    has_arrived || sides.any(|(side, at)| side.session().position() > at.step)
}

fn initial_playback() -> Playback {
    let mut pace = Pace::new(INITIAL_SPEED);
    pace.zoom = INITIAL_ZOOM;
    Playback::new(pace, (0, Time::ZERO))
}

fn update_results(comparison: &mut ComparisonState, runs: &Runs) {
    comparison.metrics = runs.labelled_figures();
    comparison.verdicts = runs.verdicts();
    comparison.divergence = runs.first_divergence();
    comparison.differences = first_differences(runs.sides());
}

/// Puts the comparison, and any lab beneath it, into the current language.
fn retranslate(controller: &mut Controller, opened: Option<&Request>) {
    let Some(comparison) = &controller.comparison else { return };
    let Some(lab) = &mut controller.suspended_lab else {
        return controller.runs.retranslate(opened.map_or(&[], |request| &request.parts));
    };

    lab.runs.session(0).retranslate();
    lab.displays = RunDisplay::of_each(&lab.runs);
    let session = lab.runs.session(0);
    if let Some(host) = &controller.host {
        host.on_update(session, false);
    }

    let parts = &comparison.request.parts;
    let setups: Vec<_> = parts.iter().map(|part| part.script.setup.clone()).collect();
    let request = match controller.runs.kind {
        Kind::Runs => Request::of_runs(session),
        Kind::Setups | Kind::Labs(_) => Some(Request::of_setups(&parts[0].script, &setups)),
    };
    controller.runs.retranslate(&request.map(|it| it.parts).unwrap_or_default());
}

/// Returns the time and description of each run's first difference from the first run. For the first run itself, uses
/// the earliest of these differences.
fn first_differences(sides: &[Side]) -> Vec<Option<(Time, String)>> {
    let first = sides.iter().filter_map(Side::differs).min_by_key(|difference| difference.time);
    let describe =
        |difference: &Difference, own: usize| (difference.time, difference.told[own].clone());
    let others =
        sides.iter().skip(1).map(|side| side.differs().map(|difference| describe(difference, 1)));
    [first.map(|difference| describe(difference, 0))].into_iter().chain(others).collect()
}

/// Returns the message shown after a comparison's actions are applied to the lab's run. It lists any actions that are
/// now invalid, whether they were taken in the comparison or in the lab.
fn carry_over_message(lab: &Lab, changed: &EditResult) -> String {
    let done = if changed.refused.is_empty() {
        tr!("The run now has what you did in the comparison.")
    } else {
        tr!("The run now has what you did in the comparison, where it applies.")
    };
    join_sentences(&[done, &describe_invalid_actions(lab, &changed.refused)])
}

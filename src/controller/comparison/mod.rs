//! Comparisons: opening one from a lab, preparing its runs, finding their differences, and returning to the lab.
//!
//! The page downloads this code only when it is needed. So the rest of the controller calls it only through function
//! pointers: those of a [`ComparisonCall`] and of an open comparison.

mod luck;
mod own_run;

use std::mem::{replace, take};
use std::rc::Rc;

use faultline_kit::{Lab, Setup, Witness, catalogue};
use faultline_play::analysis::compare::{
    Alternative, ComparisonKind, ComparisonRequest, Difference, Divergence, Figure, Luck, Question,
    Runs, Score, Side, Sweep,
};
use faultline_play::script::read_with;
use faultline_play::share::link::{Link, Playhead};
use faultline_play::{EditResult, Session};
use faultline_sim::language::join_sentences;
use faultline_sim::{Input, Span, Time, tr};

use crate::arrival::Arrival;
use crate::descriptions::describe_invalid_actions;
use crate::playback::Driver;
use crate::{
    ComparisonMsg, Controller, Effect, Environment, FocusTarget, Host, LabRequest, Markers,
    Message, Pace, PartitionDraft, Playback, Preferences, Redraw, RunDisplay, SavedRun,
    SelectionState, Shared,
};
use own_run::{OwnAddress, OwnEdit};

/// Number of steps per time slice, chosen so that a slice causes no noticeable delay.
const STEPS_PER_SLICE: u64 = 1_500;
/// Number of runs simulated per time slice to fill in the table that compares a pair of labs.
const RUNS_PER_SLICE: usize = 3;
/// Minimum initial playback speed of a comparison, as simulated time per wall-clock second.
const SPEED_MIN: Span = Span::from_ms(200);

/// A [`ComparisonMsg`], with the code that handles it.
pub struct ComparisonCall {
    message: ComparisonMsg,
    handle: fn(&mut Controller, ComparisonMsg) -> Option<Redraw>,
}

impl From<ComparisonMsg> for Message {
    fn from(message: ComparisonMsg) -> Message {
        Message::Comparison(ComparisonCall { message, handle: Controller::handle_comparison })
    }
}

impl ComparisonCall {
    pub(crate) fn apply(self, controller: &mut Controller) -> Option<Redraw> {
        (self.handle)(controller, self.message)
    }
}

/// A comparison's request, and the results that are derived from its runs.
pub struct ComparisonState {
    /// The request that opened the comparison.
    pub request: ComparisonRequest,
    /// Whether the initial simulation of the runs is still in progress.
    is_preparing: bool,
    /// The background runs that fill in the table for a pair of labs, once they are requested.
    pub sweep: Option<Sweep>,
    /// The numbers by which the runs differ, up to the playhead.
    pub score: Score,
    /// The runs' metrics, up to the playhead.
    pub metrics: Vec<Figure>,
    /// The runs' verdicts at the playhead.
    pub verdicts: Vec<Figure>,
    /// Whether each run needs a lane of faults of its own.
    pub have_different_faults: bool,
    /// The first time at which the outcomes differ.
    pub divergence: Option<Divergence>,
    /// For each run, the time and description of its first difference from the first run. The first run's own entry is
    /// the earliest of these differences.
    pub differences: Vec<Option<(Time, String)>>,
    /// The same actions with other seeds, once they have been started.
    luck: Option<Luck>,
    /// Whether the learner has acted since the lab was last shown.
    has_acted: bool,
    /// Whether playback continues once the runs are ready.
    resumes: bool,
    update_results: fn(&mut Controller),
    act: fn(&mut Controller, usize, &[Input]) -> bool,
    reopen: fn(&mut Controller, OwnEdit<'_>),
    close: fn(&mut Controller),
    retranslate: fn(&mut Controller, Option<&ComparisonRequest>),
}

impl ComparisonState {
    fn new(request: ComparisonRequest) -> ComparisonState {
        ComparisonState {
            request,
            is_preparing: true,
            sweep: None,
            score: Score::default(),
            metrics: Vec::new(),
            verdicts: Vec::new(),
            have_different_faults: false,
            divergence: None,
            differences: Vec::new(),
            luck: None,
            has_acted: false,
            resumes: false,
            update_results,
            act: Controller::act_in_own_run,
            reopen: Controller::reopen_after,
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
    address: OwnAddress,
    /// The moment that the run has still to reach, if a link has opened it.
    arrival: Option<Arrival>,
}

impl Controller {
    /// Opens a comparison that has its own URL. Without a host, the learner's run in that URL is opened beneath it,
    /// together with the `saved_runs`. Fails if a run cannot start.
    pub fn open_comparison(
        request: &ComparisonRequest,
        saved_runs: Vec<SavedRun>,
        host: Option<Rc<dyn Host>>,
        preferences: Preferences,
        environment: Environment,
    ) -> Result<(Controller, Vec<Effect>), String> {
        let mut request = request.clone();
        let notices = request.notices.clone();

        let mut controller = match request.own.take().filter(|_| host.is_none()) {
            Some(own) => {
                let lab = LabRequest { saved_runs, ..LabRequest::read(own.lab, &own.query) };
                let (mut controller, _) =
                    Controller::open_lab(&lab, None, preferences, environment);
                if let Some(draw) = own.draw {
                    request.adopt(controller.session(0), draw);
                }

                let toast = controller.notifier.toast.take();
                let runs = Runs::open(&request)?;
                controller.suspend_lab(runs);
                controller.effects.clear();
                controller.has_requested_frame = false;
                controller.notifier.toast = toast;
                controller
            }
            None => {
                let runs = Runs::open(&request)?;
                let playback = initial_playback(runs.sides()[0].session());
                Controller::new(runs, playback, host, environment)
            }
        };

        controller.show_notices(&notices);
        controller.begin_comparison(ComparisonState::new(request));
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
        if let Some(comparison) = self.comparison.as_ref().filter(|it| !it.is_preparing) {
            (comparison.update_results)(self);
        }
    }

    /// Returns the session that *What if…* asks about: that of the lab, also beneath a comparison.
    pub fn own_session(&self) -> Option<&Session> {
        let runs = self.suspended_lab.as_ref().map_or(&self.runs, |lab| &lab.runs);
        runs.has_single_side().then(|| runs.sides()[0].session())
    }

    /// Returns the lab's run, if the open comparison replays it.
    pub(crate) fn replayed_runs(&self) -> Option<&Runs> {
        Some(&self.suspended_lab.as_ref().filter(|_| self.runs.is_replay())?.runs)
    }

    /// Performs an edit. If a comparison replays the lab's run, that run is edited and compared again.
    pub(crate) fn edit_own_run(&mut self, edit: fn(&mut Controller)) {
        match self.comparison.as_ref().filter(|_| self.replayed_runs().is_some()) {
            Some(comparison) => (comparison.reopen)(self, &edit),
            None => edit(self),
        }
    }

    /// Gives an action to the lab's run, if a comparison replays that. Returns whether the shown runs still need it.
    pub(crate) fn forward_to_own_run(&mut self, side: usize, inputs: &[Input]) -> bool {
        match self.comparison.as_ref().filter(|_| self.replayed_runs().is_some()) {
            Some(comparison) => (comparison.act)(self, side, inputs),
            None => true,
        }
    }

    pub(crate) fn retranslate_comparison(&mut self, opened: Option<&ComparisonRequest>) {
        if let Some(comparison) = &self.comparison {
            (comparison.retranslate)(self, opened);
        }
    }

    fn handle_comparison(&mut self, message: ComparisonMsg) -> Option<Redraw> {
        match message {
            ComparisonMsg::CompareSavedRuns => {
                if let Some(request) =
                    self.runs.single_session().and_then(ComparisonRequest::of_runs)
                {
                    self.open_above_lab(request);
                }
            }
            ComparisonMsg::Ask(question) => self.compare(|it| ask(it, &question)),
            ComparisonMsg::CompareWith(setup, witness) => {
                self.compare(|it| compare_with(it, setup, witness))
            }
            ComparisonMsg::ShowDraw(draw) => self.show_draw(draw),
            ComparisonMsg::MeasureLuck => return self.measure_luck(),
            ComparisonMsg::Close if self.suspended_lab.is_none() => {
                let session = self.session(0);
                let link = Link { at: Some(Playhead::of(session)), ..Link::of_run(session, None) };
                self.effects.push(Effect::Navigate(link.hash()));
            }
            ComparisonMsg::Close => self.return_to_lab(),
            ComparisonMsg::RunTimeSlice => self.run_slice(),
            ComparisonMsg::MeasureLabPair => self.start_table_measurement(),
        }
        Some(Redraw::Page)
    }

    /// Opens a comparison of the lab's run, in place of any other.
    fn compare(&mut self, request: impl FnOnce(&Session) -> Result<ComparisonRequest, String>) {
        self.close_comparison();
        match self.runs.single_session().map(|session| request(session)) {
            Some(Ok(request)) => self.open_above_lab(request),
            Some(Err(why)) => self.show_input_error(&why),
            None => {}
        }
    }

    /// Opens a comparison in place of the lab.
    fn open_above_lab(&mut self, request: ComparisonRequest) {
        let runs = match Runs::open(&request) {
            Ok(runs) => runs,
            Err(why) => return self.show_input_error(&why),
        };

        let resumes = runs.is_replay()
            && !runs.compares_edit()
            && matches!(self.playback.driver, Driver::Clock);
        self.suspend_lab(runs);
        self.effects.extend([Effect::ComparisonOpened, Effect::Focus(FocusTarget::Comparison)]);
        self.begin_comparison(ComparisonState { resumes, ..ComparisonState::new(request) });
    }

    /// Shows these runs. The lab's state is kept until the comparison closes.
    fn suspend_lab(&mut self, runs: Runs) {
        let mut playback = initial_playback(runs.sides()[0].session());
        playback.is_pause_chosen = self.playback.is_pause_chosen;
        if self.playback.pace.is_fixed {
            playback.pace.fix_speed(self.playback.pace.speed);
        }

        let address = OwnAddress::of(self);
        let arrival = match take(&mut self.playback.driver) {
            Driver::Arrival(arrival) => Some(arrival),
            _ => None,
        };
        self.suspended_lab = Some(SuspendedLab {
            address,
            arrival,
            displays: replace(&mut self.displays, RunDisplay::of_each(&runs)),
            runs: replace(&mut self.runs, runs),
            playback: replace(&mut self.playback, playback),
            selection: take(&mut self.selection),
            markers: take(&mut self.markers),
            draft_partition: self.draft_partition.take(),
        });
        self.notifier.toast = None;
    }

    fn begin_comparison(&mut self, comparison: ComparisonState) {
        if let Some(host) = &self.host {
            self.runs.forbid(&host.action_filter());
        }
        self.comparison = Some(comparison);
        self.run_slice();
    }

    /// Closes the comparison at the learner's request.
    fn return_to_lab(&mut self) {
        let acted = self.comparison.as_ref().filter(|it| it.has_acted);
        let message = acted.map(|it| {
            if it.score.departure.is_empty() {
                tr!("The run now has what you did in the comparison.")
            } else {
                tr!("Your own run has the same actions, on the nodes with the same roles.")
            }
        });

        self.notifier.clear_announcement();
        self.close_comparison();
        if let Some(message) = message {
            self.notifier.notify(message.into());
        }
    }

    /// Returns to the lab, if there is one. A run that was replayed has the comparison's actions and playhead, and
    /// continues to play. A saved run that was compared gets the actions now.
    fn close_comparison(&mut self) {
        self.move_own_run_to_playhead();
        let actions = self.actions_for_saved_run();
        let Some(lab) = self.suspended_lab.take() else { return };
        let Some(comparison) = self.comparison.take() else { return };
        let plays_on = self.runs.is_replay() && (self.playback.is_playing() || comparison.resumes);
        let speed = self.playback.pace.is_fixed.then_some(self.playback.pace.speed);

        let arrival;
        SuspendedLab {
            runs: self.runs,
            displays: self.displays,
            playback: self.playback,
            selection: self.selection,
            markers: self.markers,
            draft_partition: self.draft_partition,
            address: _,
            arrival,
        } = lab;
        if let Some(speed) = speed {
            self.playback.pace.fix_speed(speed);
        }
        self.notifier.toast = None;
        self.effects.extend([Effect::ComparisonClosed, Effect::Focus(FocusTarget::Stage)]);

        if let Some(arrival) = arrival {
            self.start(Driver::Arrival(arrival));
        } else if plays_on {
            self.start(Driver::Clock);
        }

        if actions.is_empty() {
            return;
        }
        match self.runs.session(0).add_actions(actions) {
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
            let is_ready = self.suspended_lab.as_mut().is_none_or(SuspendedLab::arrive)
                && self.runs.prepare(STEPS_PER_SLICE)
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
        let Some(comparison) = &mut self.comparison else { return };
        let resumes = take(&mut comparison.resumes);
        let named = comparison.request.at.or(self.runs.designs().map(|_| self.runs.end()));
        let divergence = self.runs.first_divergence().map(|divergence| divergence.time);
        let difference =
            self.runs.sides().iter().filter_map(|side| Some(side.differs()?.time)).min();
        let time = match self.runs.kind {
            ComparisonKind::Runs => named.or(difference),
            ComparisonKind::Setups | ComparisonKind::Labs(_) => named.or(divergence).or(difference),
        };
        let time = time.unwrap_or(Time::ZERO);
        let playheads = comparison.request.playheads.clone();

        self.playback.initial_position = (0, time);
        self.runs.go_to(time);
        self.show_playheads(&playheads);

        let Score { sentence, skipped, .. } = self.runs.score();
        let ready =
            if resumes { "" } else { tr!("The runs are ready. Press Play, or step through them.") };
        self.notifier.announce_in_full(join_sentences(&[&sentence, &skipped, ready]));
        if resumes {
            self.start(Driver::Clock);
        }
    }

    /// Shows each run's exact moment. An action may have left some events of the present instant to come.
    fn show_playheads(&mut self, playheads: &[Playhead]) {
        let now = self.runs.clock();
        for (side, at) in playheads.iter().enumerate().take(self.displays.len()) {
            let session = self.runs.session(side);
            let instant = session.marks().between(now, now);
            // Before the first step, a run has no nodes to show.
            if at.step > 0 && instant.contains(&at.step) {
                session.seek_exactly((at.step, now));
            }
            self.refresh(false);
            self.show_linked_sentence(side, at);
        }
    }

    /// Starts the background runs that fill in the table comparing a pair of labs.
    fn start_table_measurement(&mut self) {
        let ComparisonKind::Labs(pair) = self.runs.kind else { return };
        let labs: Vec<_> = self.runs.sides().iter().map(|side| side.session().lab()).collect();
        match (Sweep::new(pair.name.id, &labs), &mut self.comparison) {
            (Ok(sweep), Some(comparison)) => comparison.sweep = Some(sweep),
            (Ok(_), None) => return,
            (Err(why), _) => return self.show_input_error(&why),
        }
        self.effects.extend([Effect::Focus(FocusTarget::MeasuredTable), Effect::RequestTimeSlice]);
    }
}

/// Runs a time slice towards a link's playheads, which may lie beyond the prepared runs. Returns whether that is done.
fn extend_to_playheads(runs: &mut Runs, request: &ComparisonRequest) -> bool {
    let Some(time) = request.at.filter(|_| !request.playheads.is_empty()) else {
        return true;
    };
    let has_arrived = runs.seek(time, STEPS_PER_SLICE);

    let mut sides = runs.sides().iter().zip(&request.playheads);
    has_arrived || sides.any(|(side, at)| side.session().position() > at.step)
}

fn ask(session: &Session, question: &Question) -> Result<ComparisonRequest, String> {
    let id = question.asked_and_own(session)[0].lab;
    let lab = catalogue::find(id);
    let lab =
        lab.ok_or_else(|| tr!("“{pair}” needs a lab that is not available", pair = question.id))?;
    Ok(ComparisonRequest::of_alternative(
        session,
        Alternative::of_question(session, question, lab)?,
    ))
}

fn compare_with(
    session: &Session,
    setup: Setup,
    witness: Option<&'static Witness>,
) -> Result<ComparisonRequest, String> {
    let Some(witness) = witness else {
        let is_design =
            setup.lab().designer.is_some() && setup.program() != session.setup().program();
        let alternative = if is_design {
            Alternative::of_design(session, &setup)
        } else {
            Alternative::of_changes(session, &[setup])?
        };
        return Ok(ComparisonRequest::of_alternative(session, alternative));
    };

    // The two variants are known to behave differently with the witness's own setup.
    let script = read_with(witness.script, &[session.lab()]).map_err(|why| why.to_string())?;
    let mut setups = [script.setup.clone(), script.setup.clone()];
    setups[1].set_variant(setup.variant().name)?;
    Ok(ComparisonRequest {
        story: Some(witness.script),
        ..ComparisonRequest::of_setups(&script, &setups)
    })
}

/// Returns playback at the lab's own speed. A comparison has no automatic pace to skip ahead, so there is a minimum.
fn initial_playback(session: &Session) -> Playback {
    let tempo = session.lab().tempo.unwrap_or_default().max(SPEED_MIN);
    Playback::new(Pace::new(tempo), (0, Time::ZERO))
}

fn update_results(controller: &mut Controller) {
    controller.move_own_run_to_playhead();
    controller.request_luck();

    let Controller { comparison: Some(comparison), runs, .. } = controller else { return };
    comparison.score = runs.score();
    comparison.metrics = runs.labelled_figures();
    comparison.verdicts = runs.verdicts();
    comparison.have_different_faults = runs.have_different_faults();
    comparison.divergence = runs.first_divergence();
    comparison.differences = first_differences(runs.sides());
}

/// Puts the comparison, and any lab beneath it, into the current language.
fn retranslate(controller: &mut Controller, opened: Option<&ComparisonRequest>) {
    let Some(comparison) = &mut controller.comparison else { return };
    comparison.luck = None;
    let Some(lab) = &mut controller.suspended_lab else {
        return controller.runs.retranslate(opened.map_or(&[], |request| &request.parts));
    };

    lab.runs.session(0).retranslate();
    lab.displays = RunDisplay::of_each(&lab.runs);
    let session = lab.runs.session(0);
    if let Some(host) = &controller.host {
        host.on_update(session, false);
    }

    let parts = match controller.runs.kind {
        ComparisonKind::Runs => {
            ComparisonRequest::of_runs(session).map(|it| it.parts).unwrap_or_default()
        }
        ComparisonKind::Setups | ComparisonKind::Labs(_) => comparison.request.renamed_parts(),
    };
    controller.runs.retranslate(&parts);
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

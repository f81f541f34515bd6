//! Comparisons: opening a comparison from a lab, preparing its runs, finding the differences between the runs, and
//! returning to the lab.

use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;

use faultline_kit::Lab;
use faultline_kit::{Setup, Witness};
use faultline_play_core::EditResult;
use faultline_play_core::analysis::compare::{
    Comparison, Difference, Divergence, Figure, Kind, Request, Side, Sweep,
};
use faultline_play_core::script::read_with;
use faultline_play_core::share::embed::{Frame, SNIPPETS};
use faultline_sim::language::join_sentences;
use faultline_sim::{Span, Time, tr};

use crate::browser;
use crate::chunk::{AnyChunk, LOAD_ERROR_MESSAGE};
use crate::keyboard_nav::selection_selector;
use crate::route::compare_hash;
use crate::state::{ComparisonMsg, Dialog, Msg, NotifyMsg};

use super::editing::{EditState, describe_invalid_actions};
use super::panels::Panels;
use super::playback::Playback;
use super::view::RunView;
use super::{COMPARE, Player, Redraw, SelectionState};

/// Number of steps per time slice, chosen so that a slice causes no noticeable delay.
const STEPS_PER_SLICE: u64 = 1_500;
/// Number of runs simulated per time slice to fill in the table that compares a pair of labs.
const RUNS_PER_SLICE: usize = 3;
/// Initial playback speed of a comparison, as simulated time per wall-clock second.
const INITIAL_SPEED: Span = Span::from_ms(100);
/// Initial playback speed for two designs, whose faults last for seconds.
const DESIGN_SPEED: Span = Span::from_secs(1);
const INITIAL_ZOOM: usize = 4;
/// Height of an embedded comparison in pixels, enough for the stages and the diagrams.
const FRAME_HEIGHT: u32 = 900;

/// A comparison's state and results, all derived from its runs.
pub struct ComparisonState {
    /// The request that opened the comparison.
    pub request: Request,
    /// Whether the initial simulation of the runs is still in progress.
    is_preparing: bool,
    /// Timer for the next time slice, either of the initial simulation or of the background runs that fill in the
    /// comparison table.
    slice_timer: Option<Timeout>,
    pub sweep: Option<Sweep>,
    pub metrics: Vec<Figure>,
    pub verdicts: Vec<Figure>,
    pub divergence: Option<Divergence>,
    /// For each run, the time and description of its first difference from the first run. The first run's own entry is
    /// the earliest of these differences.
    pub differences: Vec<Option<(Time, String)>>,
}

impl ComparisonState {
    pub fn new(request: Request) -> ComparisonState {
        ComparisonState {
            request,
            is_preparing: true,
            slice_timer: None,
            sweep: None,
            metrics: Vec::new(),
            verdicts: Vec::new(),
            divergence: None,
            differences: Vec::new(),
        }
    }

    /// Updates the results from the runs.
    pub fn update_results(&mut self, runs: &Comparison) {
        self.metrics = runs.labelled_figures();
        self.verdicts = runs.verdicts();
        self.divergence = runs.first_divergence();
        self.differences = first_differences(runs.sides());
    }
}

/// The state of a lab that is suspended while a comparison is open.
pub struct SuspendedLab {
    pub runs: Comparison,
    pub views: Vec<RunView>,
    playback: Playback,
    selection_state: SelectionState,
    editing: EditState,
    panels: Panels,
}

/// Returns the initial playback state of a comparison.
pub fn initial_playback() -> Playback {
    let mut playback = Playback::new(INITIAL_SPEED, (0, Time::ZERO));
    playback.zoom = INITIAL_ZOOM;
    playback
}

impl Player {
    /// Handles a comparison message, downloading the comparison chunk first if necessary.
    pub fn handle_comparison(&mut self, msg: ComparisonMsg) -> Redraw {
        let is_one_run = self.comparison_state.is_none() && self.session(0).runs().len() < 2;
        match msg {
            ComparisonMsg::CompareSavedRuns if is_one_run => self.open_dialog(Dialog::Compare),
            ComparisonMsg::Close if self.suspended_lab.is_none() => {}
            msg if COMPARE.is_loaded() => (COMPARE.get().handle_msg)(self, msg),
            msg => {
                self.panels.dialog = None;
                let dispatch = self.dispatch(0);
                spawn_local(async move {
                    dispatch.emit(match COMPARE.fetch().await {
                        true => Msg::Comparison(msg),
                        false => Msg::Notify(NotifyMsg::ShowError(LOAD_ERROR_MESSAGE.to_string())),
                    });
                });
            }
        }
        Redraw::All
    }

    /// Returns to the lab, if a comparison is open over it.
    pub fn close_any_comparison(&mut self) {
        if self.suspended_lab.is_some() {
            (COMPARE.get().handle_msg)(self, ComparisonMsg::Close);
        }
    }

    pub fn apply_comparison_msg(&mut self, msg: ComparisonMsg) {
        match msg {
            ComparisonMsg::CompareSavedRuns => self.compare_runs(),
            ComparisonMsg::CompareWith(setup, witness) => self.compare_with(setup, witness),
            ComparisonMsg::Close => self.close_comparison(),
            ComparisonMsg::RunTimeSlice => self.run_slice(),
            ComparisonMsg::MeasureLabPair => self.start_table_measurement(),
            ComparisonMsg::CopyLink => {
                self.copy_to_clipboard(&browser::absolute_url(&self.comparison_route()), "link")
            }
            ComparisonMsg::CopyEmbedHtml => self.copy_embed_snippet(),
        }
    }

    /// Returns whether the initial simulation of the runs is still in progress.
    pub fn is_preparing(&self) -> bool {
        self.comparison_state.as_ref().is_some_and(|comparison_state| comparison_state.is_preparing)
    }

    // ---- opening and closing ----

    /// Compares the session's saved runs.
    fn compare_runs(&mut self) {
        if let Some(request) = self.runs.single_session().and_then(Request::of_runs) {
            self.open_comparison(request);
        }
    }

    /// Compares the current setup with `setup`. Both runs replay `witness`, a script that exposes a variant's bug. If
    /// `witness` is `None`, they replay the current run's actions.
    fn compare_with(&mut self, setup: Setup, witness: Option<&'static Witness>) {
        let Some(session) = self.runs.single_session() else { return };
        let script = match witness {
            None => Ok(session.timed_story()),
            Some(witness) => read_with(witness.script, &[session.lab()]),
        };
        match script {
            Ok(script)
                if setup.lab().designer.is_some() && setup.program() != script.setup.program() =>
            {
                self.open_comparison(Request::of_designs(&script, &setup));
            }
            Ok(script) => {
                let mut other = setup;
                if witness.is_some() {
                    // Use the witness script's own setup, because the two variants are known to behave differently with
                    // that setup.
                    let variant = other.variant().name;
                    other = script.setup.clone();
                    let chosen = other.set_variant(variant);
                    debug_assert!(chosen.is_ok(), "it is a variant of the same lab");
                }
                let request = Request::of_setups(&script, &[script.setup.clone(), other]);
                let story = witness.map(|witness| witness.script);
                self.open_comparison(Request { story, ..request });
            }
            Err(why) => self.notifier.show_error(&why.to_string()),
        }
    }

    /// Opens a comparison in place of the lab. The lab's state is kept until the comparison closes.
    fn open_comparison(&mut self, request: Request) {
        let mut runs = match Comparison::new(request.kind, &request.parts) {
            Ok(runs) => runs,
            Err(why) => return self.show_input_error(&why),
        };
        if let Some(host) = &self.host {
            runs.forbid(&host.0.action_filter());
        }
        self.playback.pause();
        self.panels.dialog = None;
        let panels = Panels::new(runs.sides()[0].session());
        let views = runs.sides().iter().map(|side| RunView::new(side.session())).collect();
        let lab = SuspendedLab {
            runs: std::mem::replace(&mut self.runs, runs),
            views: std::mem::replace(&mut self.views, views),
            playback: std::mem::replace(&mut self.playback, initial_playback()),
            selection_state: std::mem::take(&mut self.selection_state),
            editing: std::mem::replace(&mut self.editing, EditState::new()),
            panels: std::mem::replace(&mut self.panels, panels),
        };
        self.suspended_lab = Some(lab);
        self.notifier.toast = None;
        self.comparison_state = Some(ComparisonState::new(request));
        self.pending_focus = Some("#region-head".to_string());
        self.run_slice();
    }

    /// Returns to the lab. Actions taken in the comparison are applied to the lab's run, unless the comparison played a
    /// prepared scenario.
    fn close_comparison(&mut self) {
        let Some(lab) = self.suspended_lab.take() else { return };
        let is_scenario = self
            .comparison_state
            .take()
            .is_some_and(|comparison_state| comparison_state.request.story.is_some());
        let actions = if is_scenario { Vec::new() } else { self.runs.learner_actions() };
        SuspendedLab {
            runs: self.runs,
            views: self.views,
            playback: self.playback,
            selection_state: self.selection_state,
            editing: self.editing,
            panels: self.panels,
        } = lab;
        self.notifier.toast = None;
        let spot = selection_selector(self.selection_state.selection);
        self.pending_focus = spot.or(Some("#region-stage".to_string()));
        let session = self.runs.session(0);
        let shown = session.run_id().name();
        let own = actions.iter().find(|(name, _)| *name == shown).or(actions.first());
        let Some((_, actions)) = own.filter(|(_, actions)| !actions.is_empty()) else { return };
        match session.add_actions(actions.clone()) {
            Ok(changed) => {
                self.reset_view_after_edit();
                self.notifier.notify(carry_over_message(self.session(0).lab(), &changed));
            }
            Err(why) => self.notifier.show_error(&why.to_string()),
        }
    }

    // ---- background work ----

    /// Runs one time slice, either of the initial simulation or of the background runs that fill in the comparison
    /// table. The page renders between slices.
    pub fn run_slice(&mut self) {
        let Some(comparison_state) = &mut self.comparison_state else { return };
        comparison_state.slice_timer = None;
        if comparison_state.is_preparing {
            comparison_state.is_preparing = !self.runs.prepare(STEPS_PER_SLICE);
            if !comparison_state.is_preparing {
                self.seek_to_divergence();
            }
        } else if let Some(sweep) = &mut comparison_state.sweep {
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
        self.schedule_slice();
    }

    fn schedule_slice(&mut self) {
        let dispatch = self.dispatch(0);
        if let Some(comparison_state) = &mut self.comparison_state {
            let next = move || dispatch.emit(Msg::Comparison(ComparisonMsg::RunTimeSlice));
            comparison_state.slice_timer = Some(Timeout::new(0, next));
        }
    }

    /// Seeks to the time that the request names, if any. Otherwise seeks to the most informative time: the end for two
    /// designs, or else the point where the outcomes diverge or, failing that, the first difference between the runs.
    fn seek_to_divergence(&mut self) {
        let Some(comparison_state) = &self.comparison_state else { return };
        let at = comparison_state.request.at.or(self.runs.designs().map(|_| self.runs.end()));
        let divergence = self.runs.first_divergence().map(|divergence| divergence.time);
        let differs = self.runs.sides().iter().filter_map(|side| Some(side.differs()?.time)).min();
        let to = match self.runs.kind {
            Kind::Runs => at.or(differs),
            Kind::Setups | Kind::Labs(_) => at.or(divergence).or(differs),
        };
        let begin = to.unwrap_or(Time::ZERO);
        if self.runs.designs().is_some() {
            self.playback = Playback::new(DESIGN_SPEED, (0, Time::ZERO));
        }
        self.playback.initial_position = (0, begin);
        self.runs.go_to(begin);
        self.notifier.announce(tr!("The runs are ready. Press Play, or step through them."));
    }

    /// Starts the background runs that fill in the table comparing a pair of labs.
    fn start_table_measurement(&mut self) {
        let Kind::Labs(pair) = self.runs.kind else { return };
        let labs: Vec<_> = self.runs.sides().iter().map(|side| side.session().lab()).collect();
        match (Sweep::new(pair, &labs), &mut self.comparison_state) {
            (Ok(sweep), Some(comparison_state)) => comparison_state.sweep = Some(sweep),
            (Ok(_), None) => return,
            (Err(why), _) => return self.show_input_error(&why),
        }
        self.pending_focus = Some("#measured".to_string());
        self.schedule_slice();
    }

    // ---- sharing ----

    /// Returns the runs' names, joined as a title.
    pub fn comparison_title(&self) -> String {
        let names: Vec<&str> = self.runs.sides().iter().map(|side| side.name.as_str()).collect();
        names.join(" | ")
    }

    /// Returns the route that reproduces the comparison, with all actions and the current version.
    pub fn comparison_route(&self) -> String {
        let Some(comparison_state) = &self.comparison_state else { return String::new() };
        let (what, opened) = &comparison_state.request.address;
        let mut query = self.runs.query(opened);
        query.retain(|(name, _)| name != "v");
        query.push(("v".to_string(), env!("CARGO_PKG_VERSION").to_string()));
        compare_hash(what, &query)
    }

    /// Copies an HTML snippet that embeds the comparison.
    fn copy_embed_snippet(&self) {
        let url = browser::absolute_url(&format!("/embed{}", self.comparison_route()));
        let frame = Frame { url, title: self.comparison_title(), height: FRAME_HEIGHT };
        self.copy_to_clipboard(&(SNIPPETS[0].write)(&frame), "frame");
    }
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
    let done = match changed.refused.is_empty() {
        true => tr!("The run now has what you did in the comparison."),
        false => tr!("The run now has what you did in the comparison, where it applies."),
    };
    join_sentences(&[done, &describe_invalid_actions(lab, &changed.refused)])
}

//! Starts another run: from a script, or with another setting, program or design.

use faultline_kit::Setup;
use faultline_play::analysis::search::Walkthrough;
use faultline_play::share::link::Link;
use faultline_play::{EditResult, REPLAY_MAX, Script, Session};
use faultline_sim::{Span, StepIndex, Time, tr};

use crate::{Controller, Effect, Markers, Selection, SelectionState};

/// After an edit of a design, the run is replayed for at most this long beyond its last action, so that editing stays
/// quick.
const MAX_REPLAY_AFTER_LAST_ACTION: Span = Span::from_secs(20);
const MAX_REPLAY_WITHOUT_ACTIONS: Span = Span::from_secs(6);

/// A script to open as a new run. The script is simulated to its end, so that the timeline covers the whole run.
#[derive(Clone)]
pub struct NewRun {
    /// The script, which must be for the player's lab.
    pub script: Script,
    /// The run's description in the list of runs, such as `seed 17`.
    pub name: String,
    /// Where it opens.
    pub start: StartPosition,
    /// The search's result, if the run is its replay.
    pub finding: Option<Finding>,
}

/// The result of a search, for display.
#[derive(Clone)]
pub struct Finding {
    /// The steps to the failure, and their pacing.
    pub walkthrough: Walkthrough,
    /// Sentences on what the search has assumed or skipped.
    pub remarks: Vec<String>,
}

/// The state in which a [`NewRun`] opens.
#[derive(Clone, Copy)]
pub enum StartPosition {
    /// Paused at this position: step `n` has just happened at position `n + 1`.
    PausedAt(StepIndex),
    /// Paused at this time.
    PausedAtTime(Time),
    /// Playing from this time.
    PlayingFrom(Time),
}

impl Controller {
    /// Returns the search's result that the current run replays, unless the user has changed that run.
    pub fn shown_finding(&self) -> Option<&Finding> {
        let (run, finding) = self.playback.finding.as_ref()?;
        let session = self.session(0);
        (*run == session.run_id() && session.inputs().all(|it| it.is_scripted())).then_some(finding)
    }

    /// Returns whether the lab's program is a design.
    pub fn has_designer(&self) -> bool {
        self.session(0).lab().designer.is_some()
    }

    /// Returns the design that the current one is compared with, if any.
    pub fn previous_design(&self) -> Option<&Setup> {
        self.design_baseline.previous()
    }

    /// Opens a script as a new run, simulates it to its end, and seeks to the requested moment.
    pub(crate) fn open_run(&mut self, NewRun { script, name, start, finding }: NewRun) {
        self.effects.push(Effect::CloseDialog);
        let session = self.return_to_paused_lab();
        let own_run = (!session.is_untouched()).then(|| session.run_id());
        // A comparison that was opened from a link has no lab to return to.
        if !self.runs.has_single_side() {
            return self.effects.push(Effect::Navigate(Link::of_script(&script, None).hash()));
        }
        if !self.open_script(&script, name) {
            return;
        }

        self.reset_interaction();
        self.playback.finding = finding.map(|it| (self.session(0).run_id(), it));
        if own_run.is_some() {
            self.notifier.show_toast(tr!("The run with your actions is saved.").into(), own_run);
        }

        let session = self.runs.session(0);
        session.follow_script(REPLAY_MAX);
        match start {
            StartPosition::PausedAt(position) => {
                session.seek_far(position);
                self.announce_current_events();
            }
            StartPosition::PausedAtTime(time) => {
                if let Err(why) = session.seek_time_fully(time) {
                    self.notifier.show_error(&why);
                }
                self.announce_current_events();
            }
            StartPosition::PlayingFrom(time) => {
                session.seek_time(time);
                self.toggle_play();
            }
        }
    }

    /// Replays the run's actions with other settings, up to the current time. The earlier run is kept.
    pub(crate) fn replay_with(
        &mut self,
        replay: impl FnOnce(&mut Session) -> Result<EditResult, String>,
    ) {
        let EditResult { kept, refused, .. } = match replay(self.runs.session(0)) {
            Ok(replayed) => replayed,
            Err(why) => return self.notifier.show_error(&why),
        };
        self.reset_interaction();
        self.note_new_run();

        let text = tr!("The same actions were replayed with the new setting.");
        if refused.is_empty() {
            self.notifier.announce(text);
        } else {
            self.report_change(text.into(), &refused, kept);
        }
    }

    /// Restarts the run with a new program and the same actions.
    pub(crate) fn run_program(&mut self, side: usize, text: &str) {
        if self.host.as_ref().is_some_and(|host| host.handles_program(text)) {
            return;
        }

        let mut setup = self.session(side).setup().clone();
        match setup.set_program(text).and_then(|()| self.session(side).script_for(setup)) {
            Ok(script) => {
                self.effects.push(Effect::Navigate(Link::of_script(&script, None).hash()))
            }
            Err(why) => self.notifier.show_error(&why),
        }
    }

    /// Runs an edited design with the current run's actions, and seeks to the current time, subject to a limit on the
    /// replay's length. Undo restores the previous design.
    pub(crate) fn run_design(&mut self, text: &str, selection: Selection) {
        let mut setup = self.session(0).setup().clone();
        if let Err(why) = setup.set_program(text) {
            return self.notifier.show_error(&why);
        }

        self.selection.selection = selection;
        if setup == *self.session(0).setup()
            || self.host.as_ref().is_some_and(|host| host.handles_program(text))
        {
            return;
        }

        let script = match self.session(0).script_for(setup) {
            Ok(script) => script,
            Err(why) => return self.notifier.show_error(&why),
        };
        self.design_baseline.before_edit(self.runs.session(0));
        let last_action = self.session(0).inputs().last().map_or(Time::ZERO, |action| action.time);
        let replayed = if script.lines.is_empty() {
            MAX_REPLAY_WITHOUT_ACTIONS
        } else {
            MAX_REPLAY_AFTER_LAST_ACTION
        };
        let time = self.runs.clock().min(last_action + replayed);

        if self.open_script(&script, tr!("with an edited design").into()) {
            self.design_baseline.after_edit(self.runs.session(0));
            self.runs.session(0).seek_time(time);
            self.notifier.announce(tr!("The edited design is running."));
        }
    }

    /// Adds a run that follows `script`, and switches to its start. Shows an error and returns `false` if the script
    /// does not start.
    fn open_script(&mut self, script: &Script, name: String) -> bool {
        if let Err(why) = self.runs.session(0).open_run(script, name) {
            self.notifier.show_error(&why.message);
            return false;
        }
        self.note_new_run();
        true
    }

    /// Forgets the scenario or the link that the page was opened with.
    pub(crate) fn note_new_run(&mut self) {
        self.scenario_id = None;
        self.captions.clear();
        self.playback.pace.scenario_rhythm = None;
        self.playback.initial_position = (0, Time::ZERO);
        self.playback.start_positions = vec![0];
        self.notifier.toast = None;

        self.effects.push(Effect::RunOpened);
        self.note_edit();
    }

    /// Discards the selection and any unfinished edit, which belong to the previous run.
    pub(crate) fn reset_interaction(&mut self) {
        self.markers = Markers::default();
        self.draft_partition = None;
        // Every change in the design editor's form starts a new run, and the form must stay open.
        if !self.has_designer() {
            self.selection = SelectionState::default();
        }
    }
}

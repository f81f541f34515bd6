//! Opens a script as another run in the lab's session.

use faultline_play_core::{REPLAY_MAX, Script};
use faultline_sim::{Time, tr};

use crate::state::{Finding, NewRun, StartPosition};

use super::Player;

impl Player {
    /// Opens a script as a new run, simulates it to its end, and seeks to the requested moment.
    pub fn open_run(&mut self, NewRun { script, name, start, finding }: NewRun) {
        self.close_dialog();
        self.close_any_comparison();
        self.playback.pause();
        let own_run = Some(self.session(0).run_id()).filter(|_| !self.session(0).is_untouched());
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

    /// Adds a run that follows `script`, and switches to its start. Shows an error and returns `false` if the script
    /// does not start.
    pub fn open_script(&mut self, script: &Script, name: String) -> bool {
        if let Err(why) = self.runs.session(0).open_run(script, name) {
            self.notifier.show_error(&why.message);
            return false;
        }
        self.reset_for_new_run();
        true
    }

    /// Returns the search's result that the current run replays, unless the user has changed that run.
    pub fn shown_finding(&self) -> Option<&Finding> {
        let ((run, finding), session) = (self.playback.finding.as_ref()?, self.session(0));
        (*run == session.run_id() && session.inputs().all(|it| it.is_scripted())).then_some(finding)
    }

    pub fn reset_for_new_run(&mut self) {
        // The new run is not the scenario or the link that the page was opened with.
        (self.scenario_id, self.url_state.initial_hash, self.playback.scenario_rhythm) =
            (None, None, None);
        (self.playback.initial_position, self.playback.start_positions) =
            ((0, Time::ZERO), vec![0]);
        self.captions.clear();
        self.notifier.toast = None;
        self.reset_view_after_edit();
    }
}

//! The behaviour of the player, without a browser.
//!
//! ```text
//! Message, Environment ─▶ Controller::update ─▶ Effects
//! ```
//!
//! A [`Controller`] owns one to four runs, their playback, the story and the selection. A lab is a comparison with a
//! single run. Start with [`messages`], which lists everything that goes in and comes out.
//!
//! | module | concern |
//! |---|---|
//! | `open`, `request`, `arrival`, `links` | starting from a URL; the links to what is shown |
//! | `playback`, `pace`, `travel` | playing and seeking; speeds; moves to a moment |
//! | `editing`, `markers`, `partition`, `new_run` | actions and undo; past actions; the partition editor; other scripts |
//! | [`hands`] | the verbs of a selection, and the meaning of a drag on the picture |
//! | `story` | the lab's story |
//! | `selection`, `cursor` | what is selected or hovered; the diagram's keyboard cursor |
//! | `comparison` | opening, preparing and closing comparisons |
//! | `host` | the lesson or frame that directs the player |
//! | `display` | the scene and the headline of each run |
//! | `buttons` | the places of the suggested actions |
//! | `notifier`, `descriptions` | toasts and announcements; their sentences |

mod arrival;
mod buttons;
mod comparison;
mod cursor;
mod descriptions;
mod display;
mod editing;
pub mod hands;
mod host;
mod links;
mod markers;
pub mod messages;
mod new_run;
mod notifier;
mod open;
mod pace;
mod partition;
mod playback;
mod request;
mod selection;
mod shared;
mod story;
mod travel;

use std::rc::Rc;

use faultline_play::Session;
use faultline_play::analysis::compare::{DesignBaseline, Runs};
use faultline_play::explain::announce::Level;

pub use buttons::DockButton;
pub use comparison::ComparisonState;
pub use descriptions::{join_phrases, to_sentence};
pub use display::{PacedHeadline, RunDisplay, SOLVED_HEADLINE};
pub use host::{FrameHost, Host, HostOptions, LessonHost, Sender, Tab, TryStage};
pub use links::SavedRun;
pub use markers::Markers;
pub use messages::*;
pub use new_run::{Finding, NewRun, StartPosition};
pub use notifier::Toast;
pub use pace::{Pace, SPEEDS, ZOOM_LEVELS, window_start};
pub use partition::{PartitionDraft, PartitionEdit, PartitionPreset};
pub use playback::Playback;
pub use request::{LabRequest, StoryRequest};
pub use selection::{Selection, SelectionState, is_split};
pub use shared::Shared;
pub use story::{Preferences, StoryBar};
pub use travel::Direction;

use comparison::SuspendedLab;
use notifier::Notifier;
use story::StoryState;

/// The state of a player. Only [`update`](Controller::update) changes what it shows. A reader may fill a session's cache
/// through [`session_for_reading`](Controller::session_for_reading).
pub struct Controller {
    runs: Runs,
    /// One for each run.
    displays: Vec<RunDisplay>,
    playback: Playback,
    selection: SelectionState,
    markers: Markers,
    /// The draft partition, while the partition editor is open.
    draft_partition: Option<Shared<PartitionDraft>>,
    story: StoryState,
    /// The design that the current one is compared with.
    design_baseline: DesignBaseline,
    /// `None` for a lab.
    comparison: Option<ComparisonState>,
    /// The lab from which the comparison was opened, if any.
    suspended_lab: Option<SuspendedLab>,
    notifier: Notifier,
    host: Option<Rc<dyn Host>>,
    options: HostOptions,
    /// The id of the scenario named in the URL.
    scenario_id: Option<&'static str>,
    /// The scenario's captions, which are the comments in its script.
    captions: Vec<(usize, String)>,
    /// The environment of the message that is being handled.
    environment: Environment,
    /// The effects of that message so far.
    effects: Vec<Effect>,
    has_requested_frame: bool,
}

/// The time, and the user's settings, at the arrival of a message.
#[derive(Clone, Copy)]
pub struct Environment {
    /// Milliseconds on a monotonic clock.
    pub now_ms: f64,
    /// Whether moves jump to their end, and nothing starts to play by itself.
    pub reduces_motion: bool,
    /// Whether a speaker is presenting, so that the run waits for each press, and ends at `stop`.
    pub is_presenting: bool,
    /// The kinds of event to announce during playback.
    pub announcement_level: Level,
}

impl Controller {
    /// Handles a message. Its step indices and message ids refer to the run with the index `side`.
    #[must_use]
    pub fn update(
        &mut self,
        side: usize,
        message: Message,
        environment: Environment,
    ) -> Vec<Effect> {
        self.set_environment(environment);
        let is_refresh = matches!(message, Message::Refresh { .. });

        // A late message may come from a run of a comparison that has closed.
        if side < self.displays.len() {
            let redraw = self.handle(side, message);
            let redraw = self.pause_at_stop_time().or(redraw);
            self.effects.extend(redraw.map(Effect::Redraw));
        }
        if !is_refresh {
            self.notifier.announce_moments(self.runs.clock(), self.playback.is_playing());
            self.notify_host();
        }
        self.take_effects()
    }

    /// Handles a message, and returns how much it has changed.
    fn handle(&mut self, side: usize, message: Message) -> Option<Redraw> {
        match message {
            Message::Playback(message) => return self.handle_playback(side, message),
            Message::Selection(message) => return self.handle_selection(side, message),
            Message::Edit(message) => return self.handle_edit(side, message),
            Message::Host(message) => return self.handle_host(message),
            Message::Lesson(command) => return self.handle_lesson(command),
            Message::Refresh { is_whole_page } => {
                self.refresh(is_whole_page);
                return None;
            }
            Message::Story(message) => {
                self.playback.is_pause_chosen = false;
                self.handle_story(message);
            }
            Message::Comparison(call) => return call.apply(self),
            Message::Notice(message) => self.handle_notice(message),
            Message::Cancel => self.cancel(),
            Message::Retranslate(opened) => self.retranslate(opened.as_deref()),
        }
        Some(Redraw::Page)
    }

    fn set_environment(&mut self, environment: Environment) {
        self.environment = environment;
        self.notifier.now_ms = environment.now_ms as u64;
    }

    /// Returns the effects of a message. This alone asks for frames, so there is a request exactly during playback.
    fn take_effects(&mut self) -> Vec<Effect> {
        let is_playing = self.playback.is_playing();
        if self.has_requested_frame != is_playing {
            self.has_requested_frame = is_playing;
            self.effects.push(if is_playing { Effect::RequestFrame } else { Effect::CancelFrame });
        }

        self.effects.extend(self.notifier.take_announcement().map(Effect::Announce));
        std::mem::take(&mut self.effects)
    }

    /// Returns whether [`Message::Cancel`] has anything to cancel.
    pub fn can_cancel(&self) -> bool {
        self.markers.drag.is_some() || self.toast().is_some() || self.draft_partition.is_some()
    }

    fn cancel(&mut self) {
        if self.markers.drag.take().is_none() && self.notifier.toast.take().is_none() {
            self.draft_partition = None;
        }
    }

    /// Returns the runs.
    pub fn runs(&self) -> &Runs {
        &self.runs
    }

    /// Returns the session of a run.
    pub fn session(&self, side: usize) -> &Session {
        self.runs.sides()[side].session()
    }

    /// Returns a session to read steps from, which may replay them into its cache. Do not move or change the run.
    pub fn session_for_reading(&mut self, side: usize) -> &mut Session {
        self.runs.session(side)
    }

    /// Returns the id of the scenario that the run still follows, if any.
    pub fn scenario_id(&self) -> Option<&'static str> {
        self.scenario_id
    }

    /// Returns the script's caption at the playhead.
    pub fn caption(&self) -> Option<&str> {
        self.session(0).caption(&self.captions)
    }
}

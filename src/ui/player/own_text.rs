//! Keeps the program or design that the learner has written in a lab: in the store, and in the browser's history.

use faultline_controller::{Edit, Message, NewRun, StartPosition};
use faultline_kit::Setup;
use faultline_play::Script;
use faultline_sim::{Time, tr};

use super::Player;
use crate::{browser, last_text, program};

/// The state before a message that may change the text.
pub struct TextBefore {
    setup: Setup,
    /// Whether *Undo* or *Redo* leads back, so that the browser's history is not needed.
    is_edit: bool,
}

impl Player {
    /// Continues from the lab's story with the learner's last text, if there is one.
    pub fn reopen_last_text(&mut self) {
        let Some(setup) = last_text::load(self.session(0).lab()) else { return };
        let text = setup.written_program().unwrap_or_default();
        if setup.lab().id == program::LAB && !program::watchdog::try_start_program(text) {
            return;
        }

        let start = if browser::prefers_reduced_motion() {
            StartPosition::PausedAtTime(Time::ZERO)
        } else {
            StartPosition::PlayingFrom(Time::ZERO)
        };
        let script = Script { setup, lines: Vec::new(), digest: None };
        let name = tr!("with your last text").into();
        self.send(0, Edit::Open(Box::new(NewRun { script, name, start, finding: None })));
    }

    /// Prepares for a message. Returns `None` unless it may change the text of a lab that has no host.
    pub fn text_before(&mut self, message: &Message) -> Option<TextBefore> {
        let is_own_lab = self.host.is_none()
            && self.controller.runs().has_single_side()
            && self.session(0).lab().program.is_some();
        if !is_own_lab || !matches!(message, Message::Edit(_) | Message::Story(_)) {
            return None;
        }
        let setup = self.session(0).setup().clone();

        // A new program runs under a new address, in another player.
        if let Message::Edit(Edit::SetProgram(text)) = message {
            let mut edited = setup.clone();
            if edited.set_program(text).is_ok() {
                last_text::save(&setup, &edited);
            }
        }

        let is_edit =
            matches!(message, Message::Edit(Edit::Design { .. } | Edit::Undo | Edit::Redo));
        if !is_edit && setup.written_program().is_some() {
            self.write_pending_url();
        }
        Some(TextBefore { setup, is_edit })
    }

    /// Stores a text that the message has edited, or adds a history entry if it has replaced the text.
    pub fn follow_text(&mut self, before: &TextBefore) {
        let setup = self.session(0).setup();
        if setup.written_program() == before.setup.written_program() {
            return;
        }

        if before.is_edit {
            last_text::save(&before.setup, setup);
        } else if before.setup.written_program().is_some() {
            self.url_state.adds_history_entry = true;
        }
    }
}

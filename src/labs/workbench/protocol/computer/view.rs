//! How a computer appears on the stage, in the inspector and in the editor.

use faultline_kit::PROGRAM_PLACE;
use faultline_sim::program::{NodeProgram, ProgramError};
use faultline_sim::{Field, Look, NodeCaption, NodeView, Panel, Value, msg, tr};

use super::{Computer, ProgramState, WaitingFor};
use crate::protocol::config::ProgramClass;
use crate::protocol::python::truncate_text;

/// Maximum length of the caption under a node, in characters.
const MAX_CAPTION_CHARS: usize = 20;

impl Computer {
    pub fn view(&self) -> NodeView {
        let shown = &self.reported_state;
        let (activity, look) = match self.waiting_for() {
            None => (msg!("stopped"), Look::Follower),
            Some(_) if shown.leader == Some(self.me) => (msg!("leader"), Look::Leader),
            Some(WaitingFor::Answer(_)) => (msg!("calling"), Look::Candidate),
            Some(_) if self.class.is_election() => (msg!("follower"), Look::Follower),
            Some(WaitingFor::Until(_)) => (msg!("waiting"), Look::Follower),
            Some(WaitingFor::Idle) => (msg!("listening"), Look::Follower),
        };

        let is_first = self.me.number() == 1;
        let (class_role, look) = match self.class {
            ProgramClass::Bully
            | ProgramClass::Raft
            | ProgramClass::Custom
            | ProgramClass::Broadcast
            | ProgramClass::Store => (activity, look),
            ProgramClass::Breaker => {
                (shown.breaker_state().unwrap_or_default().name(), Look::Relay)
            }
            ProgramClass::Retry => (activity, Look::Relay),
            ProgramClass::Heartbeat if is_first => (msg!("monitor"), Look::Relay),
            ProgramClass::Heartbeat => (msg!("worker"), Look::Server),
            ProgramClass::Commit if is_first => (msg!("coordinator"), Look::Relay),
            ProgramClass::Commit => (msg!("participant"), Look::Store),
        };

        let role = if self.is_running() { class_role } else { activity };
        let mut fields = Vec::new();
        if self.class.is_election() || shown.leader.is_some() {
            fields.push(Field::notable("leader", shown.leader));
        }

        if self.class.is_election() || shown.term.is_some() {
            fields.push(Field::notable("term", shown.term.map_or(Value::None, Value::Number)));
        }

        let text = |text: Option<String>| text.map_or(Value::None, Value::Text);
        fields.push(Field::notable("error", text(self.error().map(ToString::to_string))));
        fields.push(Field::notable("state", text(shown.state.clone())));
        fields.push(Field::new("printed", text(self.output.last_line().map(str::to_string))));
        if self.warning.is_some() {
            fields.push(Field::notable(
                "warning",
                text(self.warning.as_ref().map(ToString::to_string)),
            ));
        }

        fields.extend(shown.custom_fields().map(|(name, value)| Field::new(name, value)));
        NodeView { role, look, badge: if self.class.is_election() { "leader" } else { "" }, fields }
    }

    /// Returns whether the [view](Computer::view) has the look of a leader, without building it.
    pub fn is_shown_as_leader(&self) -> bool {
        use ProgramClass::{Broadcast, Bully, Custom, Raft, Store};
        self.reported_state.leader == Some(self.me)
            && self.is_running()
            && matches!(self.class, Bully | Raft | Custom | Broadcast | Store)
    }

    /// Returns the caption under the node, or `None` to use the stage's default caption.
    pub fn caption(&self) -> Option<NodeCaption> {
        if let Some(error) = self.error() {
            let text = error.line().map_or(tr!("error").into(), |line| tr!("error in line {line}"));
            return Some(NodeCaption { is_trouble: true, ..NodeCaption::new(text) });
        }
        if self.class.is_election() || self.class == ProgramClass::Breaker {
            return None;
        }

        let field = || {
            self.reported_state
                .custom_fields()
                .next()
                .map(|(name, value)| format!("{name}: {value}"))
        };

        let text = self.reported_state.state.clone().or_else(field)?;
        Some(NodeCaption::new(truncate_text(&text, MAX_CAPTION_CHARS)))
    }

    /// Returns the text of the program.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// Returns the error that has ended the program.
    pub fn error(&self) -> Option<&ProgramError> {
        match &self.state {
            ProgramState::Failed(error) => Some(error),
            ProgramState::Waiting(..) => None,
        }
    }

    /// Returns the line in which the program waits or has stopped.
    pub fn current_line(&self) -> Option<usize> {
        match &self.state {
            ProgramState::Waiting(_, _, line) => *line,
            ProgramState::Failed(error) => error.line(),
        }
    }

    /// Returns this node's current line, error and warning, for the editor.
    pub fn program_status(&self) -> NodeProgram {
        let error = self.error().cloned();
        let warning = self.warning.clone();
        NodeProgram { node: self.me, line: self.current_line(), error, warning }
    }

    /// Returns the inspector's panel with the line in which the program waits or has stopped.
    pub fn position_panel(&self) -> Panel {
        let row = |line: usize| {
            let text = self.source.lines().nth(line.saturating_sub(1)).unwrap_or_default();
            vec![Value::Number(line as u64), Value::Text(text.trim().to_string())]
        };
        let rows = self.current_line().into_iter().map(row).collect();
        Panel::Table { title: PROGRAM_PLACE, columns: vec!["line", "text"], rows }
    }
}

//! Plays one run of a batch.

use faultline_kit::Run;
use faultline_sim::tr;

use crate::explain::names::labels::action_label;
use crate::replay::{PastActions, Progress, ReplayedRun};
use crate::script::Script;
use crate::script::run::{Limits, PlaybackEvent, ScriptPlayer};

/// A run that follows a script, or repeats the actions of another run.
pub(super) enum Player {
    Script(Box<ScriptPlayer>),
    Replay(Box<ReplayedRun>, Limits),
}

impl Player {
    /// Starts a run with the script's setup, which must be valid.
    pub fn new(script: &Script, actions: Option<&PastActions>, limits: Limits) -> Player {
        let player = match actions {
            Some(actions) => ReplayedRun::new(&script.setup, actions.clone())
                .ok()
                .map(|it| Player::Replay(it.into(), limits)),
            None => {
                ScriptPlayer::new(script, limits, false).ok().map(|it| Player::Script(it.into()))
            }
        };
        player.expect("a valid setup is valid with any seed")
    }

    pub fn run(&self) -> &dyn Run {
        match self {
            Player::Script(player) => player.run(),
            Player::Replay(replay, _) => replay.run(),
        }
    }

    /// Processes the next event or action, and returns whether it was an action. Returns `None` at the end.
    pub fn advance(&mut self) -> Option<bool> {
        match self {
            Player::Script(player) => {
                Some(matches!(player.advance()?, PlaybackEvent::Step { scripted: Some(_), .. }))
            }
            Player::Replay(replay, limits) if replay.run().next_step() >= limits.steps => None,
            Player::Replay(replay, limits) => {
                let end = replay.end().max(replay.last_action_at() + limits.settle);
                let progress = replay.advance(end);
                (progress != Progress::Done).then_some(progress == Progress::Action)
            }
        }
    }

    /// Returns the run's problems, and the script of a replay.
    pub fn finish(self) -> (Vec<String>, Option<Box<Script>>) {
        match self {
            Player::Script(player) => {
                (player.finish().problems.into_iter().map(|it| it.message).collect(), None)
            }
            Player::Replay(replay, limits) => {
                let script = replay.script_until(replay.run().now());
                let skipped = replay.skipped().iter().map(|(action, _)| {
                    let action = action_label(script.setup.lab(), &action.template.to_string());
                    tr!("This run could not take the action “{action}”.")
                });
                let is_cut = replay.run().next_step() >= limits.steps;
                let cut = is_cut.then(|| tr!("the run has reached its size limit").into());
                (skipped.chain(cut).collect(), Some(script.into()))
            }
        }
    }
}

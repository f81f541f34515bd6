//! Operators who press buttons without a diagnosis. A fair outage does not reward them.

use faultline_play::script::{Action, Verb};

use super::{OnCallShift, OperatorAction, Outage, ShiftError, Sliced};

/// How long a guesser watches the failure chart after each action, in seconds.
const WATCH_SECONDS: u64 = 2;

/// An order in which to try an outage's actions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Strategy {
    /// Tries the actions that restart a node, quickest first.
    RestartEverything,
    /// Tries all actions in the order of the file.
    TopToBottom,
    /// Tries all actions, quickest first.
    CheapestFirst,
}

impl Strategy {
    /// Every strategy.
    pub const ALL: &[Strategy] =
        &[Strategy::RestartEverything, Strategy::TopToBottom, Strategy::CheapestFirst];

    /// Returns the strategy's name.
    pub fn name(self) -> &'static str {
        match self {
            Strategy::RestartEverything => "restart everything",
            Strategy::TopToBottom => "top to bottom",
            Strategy::CheapestFirst => "cheapest first",
        }
    }

    /// Plays a whole shift. The strategy starts at the alert, and repeats its actions until the failures stop.
    pub fn play(self, outage: &Outage) -> Result<OnCallShift, ShiftError> {
        let mut shift = OnCallShift::new(outage.unmonitored().into())?;
        let work = Sliced::new(async move {
            shift.wait_for_alert(u64::MAX).await;
            shift.guess(&self.order(&shift.outage.actions)).await;
            shift
        });
        Ok(work.finish())
    }

    pub(super) fn order(self, actions: &[OperatorAction]) -> Vec<usize> {
        let restarts = |action: &OperatorAction| {
            let mut acts = action.lines.iter().map(|line| &line.act);
            acts.any(|act| matches!(act, Action::Input(it) if it.to_words().verb == Verb::Restart))
        };
        let mut order: Vec<usize> = (0..actions.len())
            .filter(|it| self != Strategy::RestartEverything || restarts(&actions[*it]))
            .collect();

        if self != Strategy::TopToBottom {
            order.sort_by_key(|it| actions[*it].duration_seconds);
        }
        order
    }
}

impl OnCallShift {
    /// Plays from the alert to the end, and tries the next of these actions whenever requests are failing.
    pub(super) async fn guess(&mut self, order: &[usize]) {
        let mut actions = order.iter().cycle();
        while self.end.is_none() {
            if self.failed_share(1) > self.allowed_failure_share()
                && let Some(action) = actions.next()
            {
                self.perform(*action).await;
            }
            self.wait(WATCH_SECONDS).await;
        }
    }
}

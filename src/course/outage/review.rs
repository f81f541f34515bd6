//! Measures the effect of each action by replaying the shift without it, and writes the post-mortem.

use std::rc::Rc;

use faultline_sim::language::join_sentences;
use faultline_sim::language::markup::{AuthorText, escape_markdown};
use faultline_sim::{tr, trn};

use super::shift::MILLION;
use super::{IssuedAction, OnCallShift, Outage, ShiftEnd, ShiftError, Sliced, format_time_of_day};

/// The replays continue for this many seconds after the shift, so that its last action can show its effect.
const AFTERMATH_SECONDS: u64 = 10;

/// A smaller difference in the budget may be chance, because any action changes the random numbers of later requests.
const CLEAR_DIFFERENCE: u64 = MILLION;

/// The effect of an action on the error budget. Amounts are in millionths of a second of complete outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActionEffect {
    /// The replay without the action uses this much more.
    Helped(u64),
    /// The replay without the action uses about as much.
    Neutral,
    /// The replay without the action uses this much less.
    Harmed(u64),
    /// The shift ended before the action took effect.
    Unfinished,
}

/// An action of a shift, and its effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionReview {
    /// The second at which the action was issued.
    pub at: u64,
    /// The action's label.
    pub label: String,
    /// The measured effect.
    pub effect: ActionEffect,
    /// The second at which the replays end.
    pub until: u64,
    /// The budget that the replays have used by then, with and without the action.
    pub costs: [u64; 2],
    /// How often the action was carried out. All its uses are left out together, because each may hide the others.
    uses: usize,
}

impl ActionReview {
    /// Describes the effect with the costs of both replays. `start_minute` is that of the outage.
    pub fn describe(&self, start_minute: u64) -> String {
        let [with, without] = self.costs.map(format_budget);
        let time = format_time_of_day(start_minute, self.until);
        let effect = match self.effect {
            ActionEffect::Unfinished => return self.effect.describe(),
            // Translators: “it” is an action; {with} and {without} are minutes of error budget, such as “3.5 min”.
            ActionEffect::Helped(_) => tr!(
                "It helped: by {time}, the outage costs {with} with it, and {without} without it."
            ),
            ActionEffect::Harmed(_) => tr!(
                "It did harm: by {time}, the outage costs {with} with it, and {without} without it."
            ),
            effect => effect.describe(),
        };
        if self.uses == 1 {
            return effect;
        }

        let together = trn!(
            self.uses,
            "Its {count} uses are judged together.",
            "Its {count} uses are judged together.",
            count = self.uses
        );
        join_sentences(&[together, effect])
    }
}

impl ActionEffect {
    /// Describes the effect in a sentence.
    pub fn describe(self) -> String {
        match self {
            ActionEffect::Helped(saved) => {
                tr!(
                    "It helped: without it, the outage costs {minutes} more.",
                    minutes = format_budget(saved)
                )
            }
            ActionEffect::Harmed(lost) => {
                tr!(
                    "It did harm: without it, the outage costs {minutes} less.",
                    minutes = format_budget(lost)
                )
            }
            ActionEffect::Neutral => {
                tr!("It had no clear effect: without it, the cost differs by less than 1 min.")
                    .into()
            }
            ActionEffect::Unfinished => tr!("The shift ended before it took effect.").into(),
        }
    }
}

/// Formats millionths of a second of complete outage as displayed minutes, rounded up: `3.5 min`.
pub fn format_budget(amount: u64) -> String {
    let tenths = amount.div_ceil(MILLION / 10);
    tr!("{minutes} min", minutes = format!("{}.{}", tenths / 10, tenths % 10))
}

/// Starts to replay a shift once without each of its actions, including that action's repeats. The other actions keep their times.
pub fn review_actions(shift: &OnCallShift) -> Sliced<Result<Vec<ActionReview>, ShiftError>> {
    let issued = shift.issued_actions.clone();
    let end = shift.now();
    let until = end + AFTERMATH_SECONDS;

    // Neither a recovery nor the budget may end a replay, because all replays must cover the same time.
    let outage = Rc::new(Outage {
        budget_seconds: until + 1,
        hold_seconds: until + 1,
        ..shift.outage.unmonitored()
    });

    Sliced::new(async move {
        let is_done = |it: &IssuedAction| it.at + outage.actions[it.action].duration_seconds <= end;
        let done = || issued.iter().copied().filter(is_done);
        let complete = replay(&outage, done().collect(), until).await?;
        let with_all = complete.budget_spent();

        let mut reviews = Vec::new();
        for action in &issued {
            let (uses, others): (Vec<_>, Vec<_>) =
                done().partition(|it| it.action == action.action);
            let without = replay(&outage, others, until).await?.budget_spent();
            let effect = match without.abs_diff(with_all) {
                _ if !is_done(action) => ActionEffect::Unfinished,
                ..CLEAR_DIFFERENCE => ActionEffect::Neutral,
                saved if without > with_all => ActionEffect::Helped(saved),
                lost => ActionEffect::Harmed(lost),
            };

            reviews.push(ActionReview {
                at: action.at,
                label: outage.actions[action.action].label.clone(),
                effect,
                until: complete.now(),
                costs: [with_all, without],
                uses: uses.len(),
            });
        }
        Ok(reviews)
    })
}

async fn replay(
    outage: &Rc<Outage>,
    actions: Vec<IssuedAction>,
    until: u64,
) -> Result<OnCallShift, ShiftError> {
    let mut shift = OnCallShift::new(outage.clone())?;
    for issued in actions {
        shift.wait(issued.at - shift.now()).await;
        shift.perform(issued.action).await;
    }
    shift.wait(until - shift.now()).await;
    Ok(shift)
}

/// Writes the post-mortem of a shift in Markdown. `cause` holds the paragraphs that explain the outage.
pub fn post_mortem(
    title: &str,
    cause: &[String],
    shift: &OnCallShift,
    reviews: &[ActionReview],
) -> String {
    let dashboard = shift.dashboard();
    let outage = &shift.outage;
    let markdown = |text: &String| AuthorText::new(text).to_markdown();
    let mut events: Vec<(u64, String)> = Vec::new();
    events.extend(shift.posts().map(|it| {
        if it.from.is_empty() {
            (it.at, markdown(&it.text))
        } else {
            (it.at, format!("{}: {}", escape_markdown(&it.from), markdown(&it.text)))
        }
    }));

    events.extend(
        dashboard.failing_since.map(|at| (at, "The service began to miss its goal.".into())),
    );
    events.extend(
        dashboard.alert.iter().map(|(at, text)| (*at, format!("Alert: {}", escape_markdown(text)))),
    );
    events.extend(reviews.iter().map(|it| {
        (it.at, format!("**{}.** {}", escape_markdown(&it.label), it.describe(outage.start_minute)))
    }));

    let ending = match shift.end {
        Some(ShiftEnd::Restored) => "The incident was resolved.",
        Some(ShiftEnd::BudgetSpent) => "The error budget ran out.",
        _ => "The shift ended.",
    };
    events.push((shift.now(), ending.into()));
    events.sort_by_key(|(at, _)| *at);

    let timeline: Vec<String> = events
        .iter()
        .map(|(at, text)| format!("- {} {text}", dashboard.time_of_day(*at)))
        .collect();
    let summary = shift.summary();
    let peak = summary.failed_percent.iter().max().unwrap_or(&0);
    let worst = if shift.counts_jobs() {
        format!("In the worst minute, {peak} % of requests and jobs were late or failed.")
    } else {
        format!("In the worst minute, {peak} % of requests were late or failed.")
    };

    let mut text = format!(
        "# Post-mortem: {title}\n\n## Impact\n\n- {result}.\n- {worst}\n\
         - The incident used {spent} of an error budget of {budget} min.\n\n## Cause\n\n{cause}\n\n## Timeline\n\n{timeline}\n",
        result = summary.describe_result(),
        spent = format_budget(shift.budget_spent()),
        budget = outage.budget_seconds,
        title = escape_markdown(title),
        cause = cause.iter().map(markdown).collect::<Vec<_>>().join("\n\n"),
        timeline = timeline.join("\n"),
    );

    if outage.has_counterfactual() {
        text +=
            &format!("\n## A design that avoids it\n\n{}\n", markdown(&outage.counterfactual.text));
    }
    text
}

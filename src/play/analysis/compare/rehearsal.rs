//! Finds the script of each side that replays the learner's actions, and reports where the sides' actions differ.

use faultline_kit::Setup;
use faultline_sim::language::join_sentences;
use faultline_sim::{Time, tr, trn};

use super::Runs;
use crate::Session;
use crate::explain::names::labels::action_label;
use crate::explain::names::words::format_span;
use crate::replay::{PastActions, ReplayedRun, paired_inputs};

/// An action that one side could not take.
#[derive(Clone, Debug, PartialEq)]
pub struct Skipped {
    /// The index of that side.
    pub side: usize,
    /// When the other sides took it.
    pub time: Time,
    /// The action in script syntax, as the learner took it.
    pub action: String,
    /// The action's number, if it was taken in the comparison and so can be undone.
    pub(super) number: Option<u32>,
}

/// A replay that finds the script of one side, which has that side's own leaders and messages.
pub(super) struct Rehearsal {
    side: usize,
    run: ReplayedRun,
    end: Time,
}

impl Rehearsal {
    pub fn new(side: usize, setup: &Setup, actions: PastActions) -> Result<Rehearsal, String> {
        let run = ReplayedRun::new(setup, actions)?;
        Ok(Rehearsal { side, end: run.end(), run })
    }
}

impl Runs {
    /// Continues the rehearsals. Returns false if the step budget `left` ran out.
    pub(super) fn rehearse(&mut self, left: &mut u64) -> bool {
        while let Some(Rehearsal { side, run, end }) = self.rehearsals.last_mut() {
            let before = run.run().next_step();
            let is_done = run.repeat_actions(before.saturating_add(*left));
            *left = left.saturating_sub(run.run().next_step() - before);
            if !is_done {
                return false;
            }

            self.sides[*side].session =
                Session::play_script(&run.script_until(*end)).expect("this setup has started");
            self.skipped.extend(run.skipped().iter().map(|(action, _)| Skipped {
                side: *side,
                time: action.time,
                action: action.template.to_string(),
                number: None,
            }));
            self.rehearsals.pop();
        }
        true
    }

    /// Returns the skipped actions that have not been undone.
    pub(super) fn skipped(&self) -> impl Iterator<Item = &Skipped> {
        let is_kept = |number| self.sides.iter().any(|side| side.session.has_action(number));
        self.skipped.iter().filter(move |it| it.number.is_none_or(is_kept))
    }

    /// Explains the latest action before the playhead, if the second side takes it later or at another node.
    pub(super) fn describe_redirected(&self) -> String {
        let [first, second] = &self.sides[..] else { return String::new() };
        let pairs = paired_inputs(&first.session, &second.session);
        let latest = pairs.iter().rfind(|[own, _]| own.step < first.session.position());
        let Some([own, other]) = latest else { return String::new() };

        if other.time > own.time && self.is_replay() {
            return tr!(
                "“{run}” takes the action {delay} later, because it had to wait for a leader or a message.",
                run = second.name,
                delay = format_span(other.time.since(own.time))
            );
        }
        match own.input.node().zip(other.input.node()) {
            Some((own, other)) if own != other => tr!(
                "Actions follow the role, not the name: {own} in “{first}” is {other} in “{second}”.",
                own = first.session.lab().node_in_sentence(own),
                other = second.session.lab().node_in_sentence(other),
                first = first.name,
                second = second.name
            ),
            _ => String::new(),
        }
    }

    /// Names the first action before the playhead that a side has not had, and counts the others.
    pub(super) fn describe_skipped(&self) -> String {
        let replayed = self.skipped().map(|it| (it.time, it.side, it.action.clone()));
        let scripted = self.sides.iter().enumerate().flat_map(|(index, side)| {
            side.session
                .refused_lines()
                .map(move |(time, action)| (time, index, action.to_string()))
        });
        let mut skipped: Vec<_> =
            replayed.chain(scripted).filter(|it| it.0 <= self.clock()).collect();
        skipped.sort_by_key(|(time, ..)| *time);

        let Some((_, side, action)) = skipped.first() else { return String::new() };
        let lab = self.sides[usize::from(*side == 0)].session.lab();
        let first = tr!(
            "“{run}” could not take the action “{action}”, so the numbers are not comparable.",
            run = self.sides[*side].name,
            action = action_label(lab, action)
        );
        match skipped.len() - 1 {
            0 => first,
            count => {
                let more = trn!(
                    count,
                    "{count} more action was skipped.",
                    "{count} more actions were skipped."
                );
                join_sentences(&[first, more])
            }
        }
    }
}

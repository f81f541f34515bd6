//! The learner's run beneath a comparison. It gets every action and follows the playhead, so a link to the comparison
//! and the way back to the lab lose nothing.

use faultline_play::analysis::compare::{Alternative, ComparisonKind, ComparisonRequest};
use faultline_play::share::link::{Link, Playhead};
use faultline_play::story::{StoryAddress, StoryProgress};
use faultline_play::{RunId, ScheduledAction, Session};
use faultline_sim::language::join_sentences;
use faultline_sim::{Input, StepIndex, Time, tr};

use super::{STEPS_PER_SLICE, SuspendedLab};
use crate::{Controller, Effect};

/// A change to the lab, which is made while no comparison is open.
pub(super) type OwnEdit<'a> = &'a dyn Fn(&mut Controller);

/// The link to the lab as it was when a comparison took its place.
pub(super) struct OwnAddress {
    link: Link,
    /// The run and the moment that the link describes.
    moment: (RunId, StepIndex, Time),
    story: Option<StoryAddress>,
}

impl OwnAddress {
    pub fn of(controller: &Controller) -> OwnAddress {
        OwnAddress {
            link: controller.address(),
            moment: moment_of(controller.session(0)),
            story: controller.story_with_bar().map(StoryProgress::address),
        }
    }
}

fn moment_of(session: &Session) -> (RunId, StepIndex, Time) {
    (session.run_id(), session.position(), session.clock())
}

impl SuspendedLab {
    /// Plays a slice of a linked run on the way to its moment. Returns whether the run is there.
    pub(super) fn arrive(&mut self) -> bool {
        let session = self.runs.session(0);
        if let Some(arrival) = self.arrival.take_if(|it| it.advance(session, STEPS_PER_SLICE)) {
            arrival.claim_actions(session);
        }
        self.arrival.is_none()
    }
}

impl Controller {
    /// Returns the link to the lab beneath the comparison, with the actions that were taken since.
    pub(crate) fn own_link(&self) -> Option<Link> {
        let SuspendedLab { runs, address, .. } = self.suspended_lab.as_ref()?;
        let own = runs.sides()[0].session();
        let actions = self.actions_for_saved_run();
        if actions.is_empty() && moment_of(own) == address.moment {
            return Some(address.link.clone());
        }

        let mut own = own.copy();
        if !actions.is_empty() {
            own.add_actions(actions).ok()?;
        }
        Some(Link {
            at: Some(Playhead::of(&own)),
            story: address.story,
            is_explored: address.link.is_explored,
            own_actions: own.own_actions(),
            ..Link::of_run(&own, self.scenario_id)
        })
    }

    /// Returns the actions that the lab's run has had in a comparison of saved runs.
    pub(super) fn actions_for_saved_run(&self) -> Vec<ScheduledAction> {
        let Some(own) = self.own_session().filter(|_| self.runs.kind == ComparisonKind::Runs)
        else {
            return Vec::new();
        };

        let sides = self.runs.sides();
        let side = sides.iter().find(|it| it.name == own.run_id().name()).unwrap_or(&sides[0]);
        let has_actions =
            !self.runs.has_single_side() && side.session().inputs().any(|it| !it.is_scripted());
        if has_actions { side.session().copy().learner_actions() } else { Vec::new() }
    }

    pub(super) fn move_own_run_to_playhead(&mut self) {
        let time = self.runs.clock();
        let follows = self.runs.is_replay() && !self.is_preparing();
        if let Some(lab) =
            self.suspended_lab.as_mut().filter(|it| follows && it.runs.clock() != time)
        {
            lab.runs.session(0).play_through(time);
        }
    }

    /// Takes an action in the lab's run. Returns whether the sides can simply take it too. Otherwise it has been refused,
    /// or the sides are being replayed with it.
    pub(super) fn act_in_own_run(&mut self, side: usize, inputs: &[Input]) -> bool {
        while self.is_preparing() {
            self.run_slice();
        }
        if inputs.iter().any(|it| self.runs.would_erase_difference(it)) {
            // The sides refuse it, and give the reason.
            return true;
        }

        self.move_own_run_to_playhead();
        let Some(lab) = &mut self.suspended_lab else { return true };
        let own_inputs = match self.runs.inputs_for(side, inputs, lab.runs.session(0)) {
            Ok(own_inputs) => own_inputs,
            Err(why) => {
                self.show_input_error(&self.session(side).lab().with_node_names(&why));
                return false;
            }
        };

        if let Some(comparison) = &mut self.comparison {
            comparison.has_acted = true;
        }

        let time = lab.runs.clock();
        if time != self.runs.clock() || !self.runs.can_act_at_once(side, inputs) {
            self.reopen_after(&|controller| {
                if controller.runs.clock() != time {
                    controller.runs.session(0).play_through(time);
                }
                controller.apply_inputs(0, &own_inputs);
            });
            return false;
        }

        let acted = lab.runs.act(0, &own_inputs);
        if let [Err(why)] = &acted.told[..] {
            self.show_input_error(&self.session(side).lab().with_node_names(&why.0));
            return false;
        }

        lab.displays.iter_mut().for_each(|it| it.moments = Default::default());
        if let Some(comparison) = &mut self.comparison {
            comparison.luck = None;
        }
        true
    }

    /// Edits the lab's run, and compares it again.
    pub(super) fn reopen_after(&mut self, edit: OwnEdit<'_>) {
        if let Some(alternative) = self.runs.alternative().cloned() {
            self.reopen_with(alternative, edit);
        }
    }

    pub(super) fn reopen_with(&mut self, alternative: Alternative, edit: OwnEdit<'_>) {
        let question = self.runs.question().cloned();
        let score = self.comparison.as_mut().map(|it| std::mem::take(&mut it.score));
        let has_acted = self.comparison.as_ref().is_some_and(|it| it.has_acted);
        self.close_comparison();
        edit(self);
        let mut toast = self.notifier.toast.take();

        // The message has the names of the learner's nodes, which may have other roles on the screen.
        if let Some(toast) =
            toast.as_mut().filter(|_| score.as_ref().is_some_and(|it| !it.departure.is_empty()))
        {
            toast.text =
                join_sentences(&[&*toast.text, tr!("These are the names in your own run.")]);
        }

        // An undo may have brought back a run with another setup.
        let session = self.session(0);
        if alternative.fits(session) {
            let at = Some(session.clock());
            self.open_above_lab(ComparisonRequest {
                at,
                ..ComparisonRequest::of_alternative(session, alternative)
            });
        } else if let Some(question) = question {
            self.compare(|it| super::ask(it, &question));
        }

        // The page stays a comparison, so its panels, its numbers and the focus keep their places.
        if let Some((comparison, score)) = self.comparison.as_mut().zip(score) {
            comparison.score = score;
            comparison.has_acted = has_acted;
            self.effects.retain(|it| {
                !matches!(
                    it,
                    Effect::Focus(_) | Effect::ComparisonClosed | Effect::ComparisonOpened
                )
            });
            self.effects.push(Effect::SessionReplaced);
        }
        self.notifier.toast = toast;
    }
}

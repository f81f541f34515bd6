//! The comparison of two designs: which design is the previous one, how they differ, and which did better.

use std::sync::Arc;

use faultline_kit::Setup;
use faultline_kit::design::GoalStatus;
use faultline_kit::words::format_share;
use faultline_sim::{Look, Span, Time, tr};

use super::Runs;
use crate::{RunId, Session};

/// Simulated time for which designs are compared after the last action, to show whether they recover.
const RECOVERY_TIME: Span = Span::from_secs(30);

/// Remembers the design that an edited design is compared with: the one that was last opened, searched or broken.
#[derive(Default)]
pub struct DesignBaseline {
    previous: Option<Setup>,
    /// The runs that edits have opened since the previous design was chosen or a search began.
    drafts: Vec<RunId>,
}

impl DesignBaseline {
    /// Returns the previous design, once there has been an edit.
    pub fn previous(&self) -> Option<&Setup> {
        self.previous.as_ref()
    }

    /// Notes that the current design is being searched.
    pub fn note_search(&mut self) {
        self.drafts.clear();
    }

    /// Notes that the design of `session` is about to be edited.
    pub fn before_edit(&mut self, session: &Session) {
        if !self.drafts.contains(&session.run_id()) || session.inputs().any(|it| !it.is_scripted())
        {
            self.previous = Some(session.setup().clone());
            self.drafts.clear();
        }
    }

    /// Notes that `session` has opened the run of the edited design.
    pub fn after_edit(&mut self, session: &Session) {
        self.drafts.push(session.run_id());
    }
}

impl Runs {
    /// Returns the texts of the previous and the current design, if two different designs are compared.
    pub fn designs(&self) -> Option<[Arc<str>; 2]> {
        let [before, now] = self.sides() else { return None };
        before.session.lab().designer?;
        let designs = [before.session.setup().program()?, now.session.setup().program()?];
        (designs[0] != designs[1]).then_some(designs)
    }

    /// Returns whether an edited design is compared with the previous one.
    pub fn compares_edit(&self) -> bool {
        self.question.is_none() && self.designs().is_some()
    }

    /// Returns the lines that only the design of this side has.
    pub fn changed_design_lines(&self, side: usize) -> Vec<String> {
        self.designs().map_or(Vec::new(), |both| own_lines(&both[side], &both[1 - side]))
    }

    /// Returns the goal whose share served in time differs most, as each design has met it so far. Returns `None` if the
    /// designs have not had the same actions, because the shares would then say nothing about the designs.
    pub fn decisive_goal(&self) -> Option<[GoalStatus; 2]> {
        self.designs().filter(|_| self.has_same_actions())?;
        let [before, now] =
            [0, 1].map(|side| GoalStatus::of_whole_run(&self.sides[side].session.scene()));
        let pairs = now
            .iter()
            .filter_map(|new| Some([*before.iter().find(|old| old.part == new.part)?, *new]));
        let change =
            |[old, new]: &[GoalStatus; 2]| Some(old.share_ppm()?.abs_diff(new.share_ppm()?));
        pairs.rev().max_by_key(change).or_else(|| Some([*before.first()?, *now.first()?]))
    }

    fn has_same_actions(&self) -> bool {
        self.sides[0].session.inputs().len() == self.sides[1].session.inputs().len()
    }

    /// Returns a sentence about the lasting damage, if only one design has any. Otherwise it has the share that each
    /// design has served in time so far, by the [decisive goal](Runs::decisive_goal).
    pub fn design_result(&self) -> Option<String> {
        self.compares_edit().then_some(())?;
        if !self.has_same_actions() {
            return Some(tr!("The results are not comparable, because an action applies to only one of the designs.").into());
        }
        // No goal needs to count dropped jobs, so the shares may even favour the design that drops them.
        match [0, 1].map(|side| self.sides[side].session.run().outline().damage) {
            // Translators: {damage} is a clause such as "887 jobs were dropped".
            [Some(damage), None] => {
                return Some(tr!("Before, {damage}. Now nothing is lost for good."));
            }
            [None, Some(damage)] => {
                return Some(tr!("Before, nothing was lost for good. Now {damage}."));
            }
            _ => {}
        }

        let [old, new] = self.decisive_goal()?;
        let scene = self.sides[1].session.scene();
        let before = format_share(old.share_ppm()?);
        let now = format_share(new.share_ppm()?);
        let part = new.part;
        let old_limit = old.time_limit;
        let limit = new.time_limit;
        let is_queue = scene.nodes.iter().any(|it| it.id == part && it.view.look != Look::Client);
        Some(if old_limit != limit {
            tr!(
                "The goal for {part} has changed: {before} were served within {old_limit} before, and {now} within {limit} now."
            )
        } else if is_queue {
            tr!(
                "In the queue {part}, {before} of the jobs were done in time before, and {now} now."
            )
        } else if GoalStatus::from_scene(&scene).len() > 1 {
            tr!("{before} of the requests of {part} were served in time before, and {now} now.")
        } else {
            tr!("{before} of the requests were served in time before, and {now} now.")
        })
    }

    /// Returns the time until which two designs must run to show their results.
    pub(super) fn design_end(&self) -> Option<Time> {
        self.compares_edit().then_some(())?;
        let actions = self.sides.iter().filter_map(|side| side.session.inputs().last());
        Some(actions.map(|it| it.time).max().unwrap_or(Time::ZERO) + RECOVERY_TIME)
    }
}

fn own_lines(design: &str, other: &str) -> Vec<String> {
    let is_shared = |line: &str| other.lines().any(|it| it.trim() == line);
    design
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty() && !is_shared(line))
        .map(String::from)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn moved_and_indented_lines_are_not_changes() {
        assert_eq!(own_lines("a\n\n  b\nc x=1", "c x=2\nb\na"), ["c x=1"]);
    }
}

//! Evaluates questions and tasks by playing their runs.

use std::rc::Rc;

use faultline_kit::{Run, say_why};
use faultline_play::analysis::search::DesignTrial;
use faultline_play::explain::names::placeholders::expand_placeholders;
use faultline_play::script::run::{PlaybackEvent, ScriptPlayer};
use faultline_play::script::{Action, ActionWords, Script, condition_errors};
use faultline_play::{
    ActionFilter, Halt, Limits, ProblemKind, Recorded, RunId, STEPS_MAX, Session,
};
use faultline_sim::language::{in_english, translate};
use faultline_sim::{Input, NodeId, Span, StepIndex, Time, tr};

use super::criteria_tracker::{CriteriaTracker, CriterionStatus};
use super::design::DesignAudits;
use super::reason::{missed_goal_reason, timed_event};
use super::trial::SeedTest;
use crate::lesson::programs::checks::AssignmentChecks;
use crate::lesson::validation::fairness::shuffled_order;
use crate::lesson::{Card, Criterion, LessonQuestion, MissedGoal, Offers, SolutionStep, Task};

/// Time after the last action at which an attempt counts as failed, unless the task has its own limit.
const GOAL_TIMEOUT: Span = Span::from_secs(30);
/// Maximum number of rules offered as choices.
const RULE_CHOICES_MAX: usize = 5;

/// A question's choices and its right answer.
#[derive(Clone, Debug, PartialEq)]
pub struct AnswerKey {
    pub options: Vec<AnswerOption>,
    /// Indexes of the right choices. A valid lesson has exactly one.
    pub correct_indexes: Vec<usize>,
    pub explanation: Vec<String>,
    /// Simulated time from the question to the answer.
    pub time_to_answer: Span,
    /// The question as displayed, with placeholders expanded.
    pub text: String,
    pub display_order: Vec<usize>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct AnswerOption {
    pub text: String,
    /// The rule's code, if the choice is a rule.
    pub code: Vec<String>,
    pub feedback: Option<String>,
    /// The step that decided whether the choice is right.
    pub deciding_step: StepIndex,
}

/// Plays a card's run up to the answer and evaluates the choices. Fails if a trigger never fires.
pub(crate) fn answer_key(card: &Card, question: &LessonQuestion) -> Result<AnswerKey, String> {
    let asked = script_end(&card.script)?;
    // A run that is not recorded reaches its step limit several times sooner.
    script_end(&question.until)?;

    let mut player = start_player(&question.until, true)?;
    let no_choices = Vec::new();
    let choices = match &question.offers {
        Offers::Choices(choices) => choices,
        Offers::Rule(_) => &no_choices,
    };

    let mut watch = CriteriaTracker::new(
        choices.iter().map(|choice| &choice.criterion),
        card.script.setup.lab(),
        player.run(),
    );
    watch.set_asked_at(asked.0);

    let mut rules: Vec<(&'static str, StepIndex)> = Vec::new();
    while let Some(turn) = player.advance() {
        let PlaybackEvent::Step { step, .. } = turn else { continue };
        watch.observe(&step, player.run());
        if let Offers::Rule(node) = &question.offers
            && step.node == Some(*node)
        {
            for firing in &step.fired {
                rules.retain(|(rule, _)| *rule != firing.rule);
                rules.push((firing.rule, step.index));
            }
        }
    }

    let run = finished_run(player, &question.until)?;
    let now = run.now();
    let name = |text: &String| expand_placeholders(translate(text), run.as_ref());
    let options = || match &question.offers {
        Offers::Choices(choices) => {
            let right =
                (0..choices.len()).filter(|index| watch.is_satisfied(*index, now)).collect();
            let offer = |(choice, status): (
                &crate::lesson::Choice,
                &super::criteria_tracker::CriterionStatus,
            )| {
                AnswerOption {
                    text: name(&choice.text),
                    code: Vec::new(),
                    feedback: choice.feedback.as_ref().map(name),
                    deciding_step: status
                        .changed_by
                        .as_ref()
                        .map_or(asked.1, |step| step.index.max(asked.1)),
                }
            };

            (choices.iter().zip(watch.statuses()).map(offer).collect(), right)
        }
        Offers::Rule(node) => rule_options(&question.until, *node, &rules),
    };

    let explanation = question.answer.iter().map(name).collect();
    let (offers, right): (Vec<AnswerOption>, _) = options();

    // The English texts decide the order, so that a class can mix languages.
    let display_order = shuffled_order(
        &question.text,
        in_english(options).0.iter().map(|offer| offer.text.as_str()),
    );

    let text = expand_placeholders(translate(&question.text), open_session(card, None)?.run());
    Ok(AnswerKey {
        options: offers,
        correct_indexes: right,
        explanation,
        time_to_answer: now.since(asked.0),
        text,
        display_order,
    })
}

/// Turns the rules that a node fired most recently into choices, in rulebook order. Also returns the index of the
/// correct choice, which is the rule fired last.
fn rule_options(
    script: &Script,
    node: NodeId,
    rules: &[(&'static str, StepIndex)],
) -> (Vec<AnswerOption>, Vec<usize>) {
    let newest = &rules[rules.len().saturating_sub(RULE_CHOICES_MAX)..];
    let last = newest.last().map(|(rule, _)| *rule);
    let name_of_node = script.setup.lab().with_node_names(&node.to_string());
    let mut offers = Vec::new();

    let mut right = Vec::new();
    for rule in script.setup.lab().rulebook().rules {
        let Some((name, step)) = newest.iter().find(|(name, _)| *name == rule.name) else {
            continue;
        };

        if last == Some(name) {
            right.push(offers.len());
        }

        let text = translate(&say_why(&rule.say, "")).to_string();
        let feedback = Some(tr!(
            "{name_of_node} ran that rule earlier: {reason}",
            reason = translate(&rule.why)
        ));
        offers.push(AnswerOption { text, code: rule.code, feedback, deciding_step: *step });
    }
    (offers, right)
}

/// Returns the time and position at which a script reaches its final `stop`.
pub fn script_end(script: &Script) -> Result<(Time, StepIndex), String> {
    let mut player = start_player(script, false)?;
    while player.advance().is_some() {}
    let run = finished_run(player, script)?;
    Ok((run.now(), run.next_step()))
}

/// Starts a run that may be as long as a session's.
fn start_player(script: &Script, is_recorded: bool) -> Result<ScriptPlayer, String> {
    let limits = Limits { steps: STEPS_MAX, ..Limits::default() };
    ScriptPlayer::new(script, limits, is_recorded).map_err(|why| why.message)
}

/// Returns the finished run, or an error if it did not follow its script.
fn finished_run(player: ScriptPlayer, script: &Script) -> Result<Box<dyn Run>, String> {
    let outcome = player.finish();
    if outcome.steps >= STEPS_MAX {
        return Err(format!(
            "the run reaches its limit of {STEPS_MAX} steps at {}: let it end sooner",
            outcome.time
        ));
    }

    // An invalid `expect` line is reported by `check`, and does not keep a saved lesson from opening.
    let is_invalid = |line| condition_errors(script).iter().any(|it| it.line == line);

    match outcome
        .problems
        .iter()
        .find(|it| it.kind != ProblemKind::Expectation || !is_invalid(it.line))
    {
        Some(problem) if problem.line > 0 => {
            let text = script.lines.iter().find(|line| line.number == problem.line);
            let line = problem.line;
            let never = text.is_some_and(|line| matches!(line.act, Action::Say(_) | Action::Stop));
            Err(if never {
                format!("the trigger of line {line} never fires")
            } else {
                format!("line {line}: {}", problem.message)
            })
        }
        Some(_) | None => match outcome.late.first() {
            Some(late) => Err(format!(
                "the time of line {} has already passed when the line is reached: write `+1s` for one \
                 second after the previous line",
                late.line
            )),
            None => Ok(outcome.run),
        },
    }
}

impl LessonQuestion {
    /// Returns whether the author has cancelled the question, by marking all of its choices `right`.
    pub(crate) fn is_cancelled(&self) -> bool {
        let Offers::Choices(choices) = &self.offers else { return false };
        choices.iter().all(|choice| choice.criterion == crate::lesson::Criterion::Given(true))
    }
}

/// One attempt at a task, by the learner or by the lesson checker.
pub struct Attempt {
    task: Task,
    tracker: CriteriaTracker,
    audits: DesignAudits,
    /// A private copy of the session's run, on which new steps are replayed for evaluation.
    replay_run: Box<dyn Run>,
    run_id: RunId,
    initial_run: Box<dyn Run>,
    /// The position just before the step in which the last goal was found to be reached.
    solved_before: Option<StepIndex>,
}

/// Returns the longest time for which any of a task's goals must hold.
pub(crate) fn longest_hold_time(task: &Task) -> Span {
    let spans = task.goals.iter().map(|goal| match goal.criterion {
        Criterion::Holds(_, span) => span,
        Criterion::Fired(..)
        | Criterion::Design(_)
        | Criterion::Took(..)
        | Criterion::Given(_)
        | Criterion::During(..)
        | Criterion::Upheld(..)
        | Criterion::Unviolated(_) => Span::ZERO,
    });

    spans.max().unwrap_or_default()
}

/// Returns the latest simulated time that any of a task's goals refers to.
pub(crate) fn latest_goal_deadline(task: &Task) -> Option<Time> {
    task.goals.iter().filter_map(|goal| goal.criterion.deadline()).max()
}

impl Attempt {
    /// Starts an attempt where the card's run stopped. The session continues with the task's script.
    pub fn begin(task: &Task, session: &mut Session) -> Attempt {
        session.continue_with(task.background_script.clone());
        session.fix_past();
        let begin = session.snapshot();
        let mut watch = CriteriaTracker::new(
            task.goals.iter().map(|goal| &goal.criterion),
            session.lab(),
            begin.as_ref(),
        );

        if task.assignment.is_some() {
            watch.start_counting();
        }

        let replay_run = begin.snapshot();
        Attempt {
            task: task.clone(),
            tracker: watch,
            audits: DesignAudits::new(task),
            replay_run,
            run_id: session.run_id(),
            initial_run: begin,
            solved_before: None,
        }
    }

    /// Processes the session's new steps. Returns true if the set of reached goals changed.
    pub fn process_new_steps(&mut self, session: &Session) -> bool {
        let before = self.reached_goals();
        if session.run_id() != self.run_id {
            self.run_id = session.run_id();
            self.replay_run = self.initial_run.snapshot();
            let goals = self.task.goals.iter().map(|goal| &goal.criterion);
            self.tracker = CriteriaTracker::new(goals, session.lab(), self.replay_run.as_ref());
        }

        let first = self.first_counted_step(session);
        // In a programming assignment, the run fails if a scripted fault cannot be applied.
        let is_strict = self.task.assignment.as_ref().is_some_and(|it| !it.allows_skipped_faults)
            && session.lab().designer.is_none();
        let refused = session.problems().find(|it| is_strict && it.kind == ProblemKind::Refused);
        let fail_if_refused = |watch: &mut CriteriaTracker, position: StepIndex| {
            if let Some(problem) = refused.filter(|problem| problem.step <= position) {
                watch.update_statuses(problem.time);
                watch.fail_unmet_criteria();
            }
        };

        while let Some(step) = session.replay_step(self.replay_run.as_mut()) {
            fail_if_refused(&mut self.tracker, step.index);
            // Progress towards the goals counts only once the learner has performed a first action.
            if first.is_some_and(|first| first <= step.index)
                && self.is_within_limits(session, step.time)
            {
                self.tracker.observe(&step, self.replay_run.as_ref());
                self.tracker.start_counting();
                if self.has_reached_all_goals() {
                    // A duration is complete only at the time of this step.
                    let is_timed = longest_hold_time(&self.task) > Span::ZERO;
                    self.solved_before.get_or_insert(step.index + u64::from(is_timed));
                }
            }
        }

        fail_if_refused(&mut self.tracker, self.replay_run.next_step());
        let mut now = session.end().1;
        if session.next_at().is_none() && session.waits_for().is_none() {
            // No events remain, so the state cannot change. Skip ahead to a time at which every goal is decided.
            now = (now + longest_hold_time(&self.task))
                .max(latest_goal_deadline(&self.task).unwrap_or_default());
        }

        // A run that ends exactly at the time limit is judged at that time; see `judge_at_limit`.
        now = self.time_limit().filter(|limit| *limit == session.end().1).unwrap_or(now);
        if first.is_some() && self.is_within_limits(session, now) {
            self.tracker.update_statuses(now);
        }
        self.reached_goals() != before
    }

    /// Returns the position at which the last goal was reached, once all are.
    pub fn solved_position(&self) -> Option<StepIndex> {
        self.has_reached_all_goals()
            .then(|| self.solved_before.unwrap_or(self.replay_run.next_step()))
    }

    /// Returns whether the design is still being checked.
    pub fn is_auditing(&self) -> bool {
        self.audits.is_running()
    }

    /// Lists the runs of the design check that can be handed to workers.
    pub(crate) fn upcoming_trials(&self) -> impl Iterator<Item = DesignTrial> {
        let search = self.audits.current_search();
        search
            .into_iter()
            .flat_map(|search| DesignTrial::upcoming(&self.task.background_script.setup, search))
    }

    /// Accepts the result of the first upcoming trial.
    pub(crate) fn accept_trial(&mut self, result: &[u64]) {
        self.audits.accept_trial(result);
    }

    /// Checks the design for one slice. Returns true while work remains.
    pub(crate) fn advance_audits(&mut self) -> bool {
        self.audits.advance();
        for (goal, result) in &self.audits.results {
            self.tracker.record_result(*goal, result.is_ok());
        }
        self.is_auditing()
    }

    /// Judges the goals at the time limit if the session has played past that limit, so that the result does not depend
    /// on where the last frame ended. Call this method after [`process_new_steps`](Attempt::process_new_steps).
    ///
    /// Returns the time limit. The recorded work must end at that time, so that a replay gets the same result. A replay
    /// does not call this method, because submissions from version 0.1 were graded without it and must keep their
    /// marks.
    pub(crate) fn judge_at_limit(&mut self, session: &Session) -> Option<Time> {
        let limit = self.time_limit().filter(|limit| *limit < session.end().1)?;
        let last = session.inputs().filter(|recorded| !recorded.is_scripted()).last()?.time;
        (last <= limit && self.is_within_limits(session, limit)).then(|| {
            self.tracker.update_statuses(limit);
            limit
        })
    }

    /// Returns whether the run is shown at a later time than the task's beginning.
    pub(crate) fn has_advanced(&self, session: &Session) -> bool {
        session.clock() > self.initial_run.now()
    }

    fn time_limit(&self) -> Option<Time> {
        self.task.time.map(|limit| self.initial_run.now() + limit)
    }

    /// Returns, for each goal, whether it has been reached.
    pub(crate) fn reached_goals(&self) -> Vec<bool> {
        self.tracker.statuses().iter().map(|status| status.reached_at.is_some()).collect()
    }

    /// Returns the number of goals reached, and the number of seeds with which all goals were reached. A program's
    /// checks cover the lesson's own seed too.
    pub(crate) fn goals_and_seeds_passed(
        &self,
        seed_test: Option<&SeedTest>,
        checks: Option<&AssignmentChecks>,
    ) -> (u64, u64) {
        let reached = self.reached_goals().into_iter().map(u64::from).sum();
        let Some(AssignmentChecks { report, .. }) = checks else {
            let others = seed_test.map_or(0, |it| it.passed_seeds);
            return (reached, u64::from(self.has_reached_all_goals()) + others);
        };

        let goals = &report.goals[..self.task.goals.len()];
        let always = goals.iter().filter(|it| it.failed_runs == 0).count() as u64;
        (if self.task.counts_every_run() { always } else { reached }, report.passed_runs)
    }

    /// Returns the missed goal to report.
    pub(crate) fn first_missed(&self) -> Option<(&crate::lesson::Goal, &CriterionStatus)> {
        let goals = self.task.goals.iter().zip(self.tracker.statuses());
        let open = goals.filter(|(_, status)| status.reached_at.is_none());
        // Prefer a goal that failed through an invariant violation, such as a program error, because the violation
        // usually explains the other failures.
        open.min_by_key(|(goal, status)| {
            (
                !status.has_failed,
                !(status.has_failed
                    && matches!(goal.criterion, Criterion::Unviolated(_) | Criterion::Upheld(..))),
            )
        })
    }

    /// Returns a missed goal and the event that decided it. Returns `None` before the learner's first action.
    pub fn missed_goal(&self, session: &Session) -> Option<MissedGoal> {
        self.first_counted_step(session)?;
        let (goal, status) = self.first_missed()?;
        let event = status
            .changed_by
            .as_ref()
            .map(|step| (step.index, timed_event(step.time, &session.sentence(step))));

        // The violation may precede the task: a program with a syntax error stops as soon as it starts.
        let earlier =
            self.initial_run.violations().iter().find(|it| goal.criterion.is_failed_by(it));
        let event = event.or_else(|| {
            let it = earlier?;
            let why =
                faultline_play::explain::names::labels::note_with_names(session.lab(), &it.why);
            Some((it.step, timed_event(it.time, &why)))
        });

        let reason = if matches!(goal.criterion, Criterion::Design(_)) {
            self.audits.failure_reason().map(str::to_string)
        } else {
            None
        };

        // With too many actions, the goals are not tracked.
        let is_tracked = self.exceeded_limits(session).0 == 0;
        let is_program = self.task.assignment.is_some() && session.lab().designer.is_none();
        let judged_at = self.deadline(session).unwrap_or(Time(u64::MAX)).min(session.end().1);
        let reason = reason.or_else(|| {
            (is_tracked && !is_program)
                .then(|| missed_goal_reason(session, &goal.criterion, status, judged_at))
        });
        Some(MissedGoal { goal: goal.text.clone(), event: event.filter(|_| is_tracked), reason })
    }

    /// Returns the learner's actions as solution steps.
    pub fn learner_actions(&self, session: &Session) -> Vec<SolutionStep> {
        let mut before = self.initial_run.now();
        let learner_inputs = session.inputs().filter(|recorded| !recorded.is_scripted());
        let action = |recorded: &Recorded| {
            let after = recorded.time.since(before);
            before = recorded.time;
            SolutionStep { line: 0, after, words: recorded.input.to_string() }
        };
        learner_inputs.map(action).collect()
    }

    /// Returns whether the goals are overdue: the task has no time limit, and the learner's last action was long ago.
    pub fn is_overdue(&self, session: &Session) -> bool {
        self.task.time.is_none() && self.deadline(session).is_some_and(|it| session.clock() > it)
    }

    /// Returns the time after which the attempt has failed. Without a time limit, it depends on the last action.
    fn deadline(&self, session: &Session) -> Option<Time> {
        self.time_limit().or_else(|| {
            let last = session.inputs().filter(|recorded| !recorded.is_scripted()).last()?;
            Some(last.time + self.timeout())
        })
    }

    /// Returns the latest time at which a goal may still be reached without another action.
    pub(crate) fn last_chance(&self, session: &Session) -> Option<Time> {
        self.time_limit().or_else(|| self.deadline(session).max(latest_goal_deadline(&self.task)))
    }

    /// Returns the time from the last action until the goals are overdue, in a task without a time limit.
    pub fn timeout(&self) -> Span {
        longest_hold_time(&self.task) + GOAL_TIMEOUT
    }

    /// Returns whether further actions could still reach the goals: none has failed, and no limit is spent.
    pub fn can_continue(&self, session: &Session) -> bool {
        let used = self.learner_steps(session).count() as u64;
        self.task.assignment.is_none()
            && self.task.acts.is_none_or(|acts| used < acts)
            && !self.exceeded_limits(session).1
            && !self.has_failed_goal()
    }

    /// Whether a goal can no longer be reached in this run.
    pub(crate) fn has_failed_goal(&self) -> bool {
        self.tracker.statuses().iter().any(|status| status.has_failed)
    }

    /// Returns the step from which goals count: the learner's first action, or the start in a programming assignment.
    fn first_counted_step(&self, session: &Session) -> Option<StepIndex> {
        if self.task.assignment.is_some() { Some(0) } else { self.learner_steps(session).next() }
    }

    pub(crate) fn has_reached_all_goals(&self) -> bool {
        self.tracker.statuses().iter().all(|status| status.reached_at.is_some())
    }

    /// Returns the number of actions over the limit, and whether the time limit has passed.
    pub(crate) fn exceeded_limits(&self, session: &Session) -> (u64, bool) {
        let acts = self.learner_steps(session).count() as u64;
        let time = session.clock().since(self.initial_run.now());
        let over = self.task.time.is_some_and(|limit| time > limit);
        (acts.saturating_sub(self.task.acts.unwrap_or(acts)), over)
    }

    fn is_within_limits(&self, session: &Session, time: Time) -> bool {
        let late = self.task.time.is_some_and(|limit| time.since(self.initial_run.now()) > limit);
        self.exceeded_limits(session).0 == 0 && !late
    }

    /// Returns the step of each learner action. Inputs that were applied together, by one gesture, count as one action.
    pub(crate) fn learner_steps(&self, session: &Session) -> impl Iterator<Item = StepIndex> {
        let learner_inputs =
            session.inputs().filter(|recorded| !recorded.is_scripted() && !recorded.joined);
        learner_inputs.map(|recorded| recorded.step).collect::<Vec<_>>().into_iter()
    }
}

/// Returns a session played up to the point where the card is shown. The session does not play beyond that point.
pub(crate) fn open_session(card: &Card, filter: Option<ActionFilter>) -> Result<Session, String> {
    let mut session = Session::play_script(&card.script).map_err(|why| why.message)?;
    session.end_at_stop();
    if let Some(filter) = filter {
        session.forbid(filter);
    }

    while !session.is_over() {
        match session.follow_script(u64::MAX).halt {
            Halt::There | Halt::Unchanged | Halt::Stop | Halt::Busy => {}
            Halt::Quiet | Halt::Full => return Err("the trigger of this card never fires".into()),
        }
    }
    Ok(session)
}

/// Performs the actions in order. If an action is rejected, returns its line number and the reason.
pub(crate) fn perform_all(
    actions: &[SolutionStep],
    session: &mut Session,
) -> Result<(), (usize, String)> {
    for action in actions {
        if action.after > Span::ZERO {
            session.play_for(action.after, u64::MAX);
        }
        session.act_from_text(&action.words).map_err(|why| (action.line, why.0))?;
    }
    session.finish_move();
    Ok(())
}

/// Returns a filter that rejects the actions that a task does not allow.
pub fn action_filter(task: &Task) -> ActionFilter {
    if task.assignment.is_some() {
        return Rc::new(|_: &Input| {
            Some(tr!("this task injects its own faults: change the program").into())
        });
    }

    let allowed: Vec<ActionWords> = task.allowed_actions().collect();
    Rc::new(move |input: &Input| {
        let action = ActionWords::from(input);
        (!allowed.iter().any(|it| action.begins_with(it))).then(|| {
            tr!("this task does not allow that: use its buttons and settings, or ask for a hint")
                .into()
        })
    })
}

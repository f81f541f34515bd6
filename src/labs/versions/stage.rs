//! The stage: the input, each version's answer, the vote or the test, and the user's result. When requests are too fast
//! to follow, the last hundred results are shown instead.

use faultline_kit::words::capitalized;
use faultline_sim::stage::{
    Cell, Cells, Emblem, Figure, Key, Part, PartKind, Route, Scale, Shape, Sign, Stage, Stroke,
    SuggestedAction, Tank, Tone, Unit, VisibilityCondition, Wire,
};
use faultline_sim::{Condition, Input, NodeId, RequestLog, Span, World};

use super::LAB;
use super::config::{AcceptanceTest, Config, FailureMode, ToleranceMethod};
use super::guard::{Decision, Guard, VersionAttempt};
use super::message::Fault;
use super::node::{GUARD, Node, USERS, VERSIONS, initial_program, version_index};
use super::programs::Numbers;
use super::spec::{RequestResult, Tally, guard_state, is_correct, users_state, version_state};

/// If the pause between requests is shorter than this, single requests are too fast to follow, and the stage shows
/// statistics instead.
pub const MAX_PAUSE_FOR_STATISTICS_VIEW: Span = Span::from_ms(200);

/// A command whose request triggers only the first version's bug.
const FIRST_BUG_REQUEST: &str = "sort 4 2 7 4";
const ALL_BUGS_REQUEST: &str = "sort 4 17 4 2";

/// The state that the stage is built from.
struct StageBuilder<'a> {
    world: &'a World<Node>,
    config: &'a Config,
    guard: &'a Guard,
    tally: &'a Tally,
    requests: &'a RequestLog,
}

pub fn stage(world: &World<Node>, requests: &RequestLog, tally: &Tally) -> Stage {
    let latest_input = users_state(world).and_then(|users| match &users.pending {
        Some((_, input)) => Some(input),
        None => users.last_finished.as_ref().map(|last| &last.input),
    });
    // If the checker has crashed or has not received the user's latest request, show that request without results.
    let mut idle = Guard::new(world.config().method());
    if let Some(input) = latest_input {
        idle.checkpoint.clone_from(input);
    }
    let guard = guard_state(world)
        .filter(|guard| latest_input.is_none_or(|input| *input == guard.checkpoint))
        .unwrap_or(&idle);
    let view = StageBuilder { world, config: world.config(), guard, tally, requests };
    let parts =
        if view.shows_statistics() { view.statistics_parts() } else { view.single_request_parts() };
    let acts =
        restart_action(world).map_or_else(|| view.suggested_actions(), |action| vec![action]);
    Stage { parts, acts, sayings: Vec::new() }
}

fn restart_action(world: &World<Node>) -> Option<SuggestedAction> {
    let nodes = [GUARD, VERSIONS[0], VERSIONS[1], VERSIONS[2], USERS];
    let down = nodes.into_iter().find(|it| world.condition(*it) == Some(Condition::Down))?;
    Some(SuggestedAction::new(
        format!("Restart {}", LAB.node_in_sentence(down)),
        vec![Input::Restart(down)],
    ))
}

fn version_card(world: &World<Node>, node: NodeId) -> Unit {
    let unit = Unit::card(format!("Version {node}"));
    match version_state(world, node) {
        None => unit.note("Is down", Tone::Bad),
        Some(_) if world.condition(node) == Some(Condition::Paused) => {
            unit.note("Is paused", Tone::Bad)
        }
        Some(it) if it.bugs_injected_at.is_some() => {
            unit.note(format!("Bug: {}", it.program.bug_description()), Tone::Bad).sign(Sign::Fault)
        }
        Some(_) => unit.note("Has no bug", Tone::Quiet),
    }
}

fn set_param_input(param: &str, value: u64) -> Input {
    Input::Set(param.into(), value)
}

fn request_input(numbers: &str) -> Input {
    Input::Command(USERS, numbers.into())
}

/// Returns an action that applies `inputs` and then sends [`FIRST_BUG_REQUEST`], so that the effect is visible
/// immediately.
fn action_with_request(label: impl Into<String>, mut inputs: Vec<Input>) -> SuggestedAction {
    inputs.push(request_input(FIRST_BUG_REQUEST));
    SuggestedAction::new(label, inputs)
}

/// Returns the input that installs the program of version `source`, with its bugs, on `node`.
fn install_program_input(node: NodeId, source: NodeId) -> Input {
    Input::Fault(node, Fault::Program(initial_program(source)).to_string())
}

fn number_cells(name: &'static str, numbers: &Numbers, tone: Tone, text: &str) -> Part {
    let cell = |(index, number): (usize, &i16)| Cell {
        key: Key(name, index as u64),
        value: number.to_string().replace('-', "−"),
        computed: false,
        tone,
        sign: None,
        touch: None,
    };
    let cells = numbers.as_slice().iter().enumerate().map(cell).collect();
    Part::new(Key(name, 100), PartKind::Cells(Cells { cells, across: 0, text: text.into() }))
}

impl StageBuilder<'_> {
    fn shows_statistics(&self) -> bool {
        self.config.pause < MAX_PAUSE_FOR_STATISTICS_VIEW
    }

    fn is_vote(&self) -> bool {
        self.guard.method == ToleranceMethod::Vote
    }

    /// Returns whether the checker and `node` are both running and can exchange messages.
    fn is_connected(&self, node: NodeId) -> bool {
        self.world.reaches(GUARD, node) && self.world.reaches(node, GUARD)
    }

    /// Returns a caption for a node that is down or paused.
    fn stopped_note(&self, node: NodeId) -> Option<(String, Tone)> {
        let condition = self.world.condition(node).filter(|it| *it != Condition::Up)?;
        Some((format!("is {}", condition.word()), Tone::Bad))
    }

    /// Returns whether the decided request on the stage involved a node that has since stopped or been cut off, or
    /// used a method that has since been replaced.
    fn is_outdated(&self) -> bool {
        let attempts = VERSIONS.into_iter().zip(&self.guard.attempts);
        let mut answered = attempts.filter(|(_, attempt)| {
            !matches!(attempt, VersionAttempt::NotStarted | VersionAttempt::TimedOut)
        });
        self.guard.decision != Decision::Pending
            && (self.guard.method != self.config.method()
                || !self.is_connected(USERS)
                || self.world.ledger().faults().any(|it| {
                    self.requests.served_as_of().is_some_and(|at| at < it.introduced().time)
                })
                || answered.any(|(node, _)| !self.is_connected(node)))
    }

    // ---- Single requests ----

    fn single_request_parts(&self) -> Vec<Part> {
        let asked = match self.guard.checkpoint.as_slice() {
            [] => self.empty_cells("asked"),
            _ if self.is_outdated() => {
                number_cells("asked", &self.guard.checkpoint, Tone::Plain, "Last request")
            }
            _ if self.config.votes_on_median() => {
                number_cells("asked", &self.guard.checkpoint, Tone::Plain, "Find the median")
            }
            _ => number_cells("asked", &self.guard.checkpoint, Tone::Plain, "To be sorted"),
        };
        let input = asked.key;
        let units = VERSIONS.map(|node| self.answer_card(node)).into();
        let wires = VERSIONS.into_iter().flat_map(|node| self.version_wires(input, node));
        let (checker, result) = (self.checker_figure(), self.user_result_part());
        let end = Part::side_by_side(vec![checker.clone(), result.clone()])
            .only(VisibilityCondition::Upright);
        let wide =
            [Part::space(), checker, result].map(|part| part.only(VisibilityCondition::Wide));
        let row = [asked, Part::across(units)].into_iter().chain(wide).chain([end]).collect();
        let (stroke, tone) = match self.is_connected(USERS) {
            true => (Stroke::Arrow, Tone::Special),
            false => (Stroke::Dashed, Tone::Quiet),
        };
        let out = Wire::new(GUARD, Key("result", 100), stroke, tone)
            .route(Route::AxisAligned)
            .into_part()
            .only(VisibilityCondition::Wide);
        [Part::along(row), out]
            .into_iter()
            .chain(wires.map(|wire| wire.into_part().only(VisibilityCondition::Wide)))
            .collect()
    }

    /// Returns a version's card with its answer.
    fn answer_card(&self, node: NodeId) -> Part {
        let (numbers, tone, verdict) = self.version_verdict(version_index(node));
        let name = ["answer 1", "answer 2", "answer 3"][version_index(node)];
        let answer = numbers.map_or_else(
            || self.empty_cells(name),
            |it| {
                number_cells(
                    name,
                    it,
                    if tone == Tone::Good { Tone::Special } else { Tone::Plain },
                    "",
                )
            },
        );
        let mut unit = version_card(self.world, node).corner(answer).tone(if tone == Tone::Bad {
            Tone::Bad
        } else {
            Tone::Plain
        });
        let is_asked = self.guard.attempts[version_index(node)] != VersionAttempt::NotStarted;
        let inputs = &self.guard.inputs[version_index(node)];
        if !self.is_vote() && is_asked && *inputs != self.guard.checkpoint {
            unit.children.push(Part::note(format!("Got the damaged input {inputs}"), Tone::Bad));
        }
        if tone == Tone::Bad {
            unit.children.push(Part::note(capitalized(&verdict), Tone::Bad).only(
                if self.is_vote() {
                    VisibilityCondition::Upright
                } else {
                    VisibilityCondition::Revealed
                },
            ));
        }
        unit.into_node_part(node)
    }

    /// Returns the wires from the input to a version, and from that version to the guard.
    fn version_wires(&self, input: Key, node: NodeId) -> [Wire; 2] {
        let (_, tone, verdict) = self.version_verdict(version_index(node));
        let is_asked = self.guard.attempts[version_index(node)] != VersionAttempt::NotStarted;
        let asking = if is_asked && self.is_connected(node) {
            (Stroke::Line, Tone::Special)
        } else {
            (Stroke::Dashed, Tone::Quiet)
        };
        let request = Wire::new(input, node, asking.0, asking.1);
        let reply = match tone {
            Tone::Good if self.is_connected(node) => {
                Wire::new(node, GUARD, Stroke::Line, Tone::Special)
            }
            Tone::Bad if self.is_vote() => {
                Wire::new(node, GUARD, Stroke::Dashed, Tone::Bad).reply_label(capitalized(&verdict))
            }
            Tone::Bad => Wire::new(node, GUARD, Stroke::Dashed, Tone::Bad).sign(Sign::Wrong),
            _ => Wire::new(node, GUARD, Stroke::Dashed, Tone::Quiet),
        };
        [request, reply.link(node, GUARD)]
    }

    /// Returns the figure of the voter or of the acceptance test, showing its decision.
    fn checker_figure(&self) -> Part {
        let (name, tone) = match &self.guard.decision {
            _ if self.stopped_note(GUARD).is_some() => ("?".into(), Tone::Plain),
            Decision::Pending => ("?".into(), Tone::Plain),
            Decision::NoAnswer => ("none".into(), Tone::Bad),
            Decision::Answer(answer) if self.is_vote() => {
                (format!("{} of 3", self.guard.votes_for(answer, self.config)), Tone::Special)
            }
            Decision::Answer(_) => ("OK".into(), Tone::Special),
        };
        let (title, note) = match self.is_vote() {
            true => ("Checker: voter", "takes the majority"),
            false if self.config.is_printed() => ("Checker: no test", "only catches exceptions"),
            false if self.config.test == AcceptanceTest::Off => {
                ("Checker: no test", "only catches exceptions")
            }
            false => ("Checker: test", "takes the first that passes"),
        };
        let note = if self.is_outdated() { "an earlier request" } else { note };
        let (note, note_tone) = self.stopped_note(GUARD).unwrap_or((note.into(), Tone::Quiet));
        Figure::new(Shape::Disc)
            .name(name)
            .tone(tone)
            .scale(Scale::Large)
            .title(title, Tone::Plain)
            .note(note, note_tone)
            .into_node_part(GUARD)
    }

    /// Returns empty cells, one for each number in the request.
    fn empty_cells(&self, name: &'static str) -> Part {
        let count = self.guard.checkpoint.as_slice().len().max(4);
        let cell = |index| Cell {
            key: Key(name, index),
            value: String::new(),
            computed: false,
            tone: Tone::Pending,
            sign: None,
            touch: None,
        };
        let cells = (0..count as u64).map(cell).collect();
        Part::new(Key(name, 100), PartKind::Cells(Cells { cells, across: 0, text: String::new() }))
    }

    /// Returns a version's output, and the tone and text that describe the guard's verdict on that output.
    fn version_verdict(&self, version: usize) -> (Option<&Numbers>, Tone, String) {
        let (guard, config) = (self.guard, self.config);
        let rejected = guard.is_rejected(version, config);
        let (numbers, tone, text) = match &guard.attempts[version] {
            VersionAttempt::NotStarted if self.is_vote() => (None, Tone::Quiet, String::new()),
            VersionAttempt::NotStarted => (None, Tone::Quiet, "not called".into()),
            VersionAttempt::Working => (None, Tone::Quiet, "sorts".into()),
            VersionAttempt::TimedOut => (None, Tone::Bad, "no answer in time".into()),
            VersionAttempt::Threw(left) => (Some(left), Tone::Bad, "threw an exception".into()),
            VersionAttempt::Refused(answer) => {
                let rejection_reason = config.test.rejection_reason(&guard.checkpoint, answer);
                (
                    Some(answer),
                    Tone::Bad,
                    format!("refused: {}", rejection_reason.unwrap_or("another test")),
                )
            }
            VersionAttempt::Answered(answer) => {
                let votes = guard.votes_for(answer, config);
                let text = match (self.is_vote(), &guard.decision) {
                    (true, Decision::Pending) => "waits for the others".into(),
                    (true, Decision::NoAnswer) => "no majority".into(),
                    (true, Decision::Answer(_)) if rejected => "outvoted".into(),
                    (true, Decision::Answer(_)) => format!("{votes} of 3 agree"),
                    (false, _) if config.is_printed() => "no exception".into(),
                    (false, _) => format!("passed: {}", config.test.description()),
                };
                let tone = match guard.decision {
                    Decision::Pending => Tone::Quiet,
                    Decision::Answer(_) if !rejected => Tone::Good,
                    Decision::Answer(_) | Decision::NoAnswer => Tone::Bad,
                };
                (Some(answer), tone, text)
            }
        };
        (numbers, tone, text)
    }

    /// Returns the figure of the user, with the answer that they received.
    fn user_result_part(&self) -> Part {
        let truth = match self.is_vote() && self.config.votes_on_median() {
            true => format!("a number {}", self.guard.checkpoint.describe_median_range()),
            false => self.guard.checkpoint.sorted().to_string(),
        };
        // The checker's decision counts only once the user has received it.
        let last = users_state(self.world).and_then(|users| users.last_finished.as_ref());
        let received = last.and_then(|last| last.answer.as_ref());
        let is_unanswered = self.requests.service().failed && received.is_none();
        let stopped = self.stopped_note(USERS);
        let decision = match &self.guard.decision {
            _ if stopped.is_some() => &Decision::Pending,
            _ if is_unanswered => &Decision::NoAnswer,
            _ if self.requests.waiting(self.world.now()) > 0 => &Decision::Pending,
            Decision::Answer(answer) if received != Some(answer) => &Decision::Pending,
            Decision::NoAnswer => &Decision::Pending,
            decision => decision,
        };
        let (answer, sign, note, tone) = match decision {
            Decision::Pending => {
                let is_waiting = users_state(self.world).is_some_and(|it| it.pending.is_some());
                let activity = if is_waiting { "waits" } else { "is idle" };
                let (note, tone) = stopped.unwrap_or((activity.into(), Tone::Quiet));
                (self.empty_cells("result"), None, note, tone)
            }
            Decision::NoAnswer => {
                (self.empty_cells("result"), Some(Sign::Wrong), "gets no answer".into(), Tone::Bad)
            }
            Decision::Answer(answer) if self.is_correct(answer) => (
                number_cells("result", answer, Tone::Special, ""),
                Some(Sign::Right),
                format!("{} the right answer", if self.is_outdated() { "got" } else { "gets" }),
                Tone::Good,
            ),
            Decision::Answer(answer) => (
                number_cells("result", answer, Tone::Bad, ""),
                Some(Sign::Wrong),
                format!("should get {truth}"),
                Tone::Bad,
            ),
        };
        let user =
            Figure::new(Shape::Emblem).emblem(Emblem::Person).sign(sign).into_node_part(USERS);
        let caption = Figure::label("User", Tone::Plain).note(note, tone).into();
        Unit::band(Tone::Plain, vec![user, answer, caption]).into()
    }

    // ---- Many requests ----

    fn statistics_parts(&self) -> Vec<Part> {
        let cell = |(index, result): (usize, &Option<RequestResult>)| Cell {
            key: Key("recent", index as u64),
            value: String::new(),
            computed: false,
            tone: match result {
                None => Tone::Pending,
                Some(RequestResult::Correct) => Tone::Good,
                Some(RequestResult::Wrong) => Tone::Bad,
                Some(RequestResult::NoAnswer) => Tone::Gone,
            },
            sign: result.filter(|result| *result != RequestResult::Correct).map(|_| Sign::Wrong),
            touch: None,
        };
        let cells = self.tally.recent_results.iter().enumerate().map(cell).collect();
        let count =
            |what| self.tally.recent_results.iter().filter(|result| **result == Some(what)).count();
        let (wrong, none) = (count(RequestResult::Wrong), count(RequestResult::NoAnswer));
        let text = match count(RequestResult::Correct) + wrong + none {
            0 | 1 => format!("So far: {wrong} answered wrongly, {none} unanswered"),
            all => format!("The last {all} requests: {wrong} answered wrongly, {none} unanswered"),
        };
        let board = Part::new(Key("board", 0), PartKind::Cells(Cells { cells, across: 20, text }));
        let cards = Part::across(
            VERSIONS.map(|node| version_card(self.world, node).into_node_part(node)).into(),
        );
        let checker = Figure::new(Shape::Disc)
            .title("Checker", Tone::Plain)
            .into_node_part(GUARD)
            .only(VisibilityCondition::Wide);
        let results = Part::stacked([board].into_iter().chain(self.failure_gauge()).collect());
        let lane = |node| {
            let is_used = self.is_connected(USERS) && self.is_connected(node);
            Wire::track(node, GUARD, if is_used { 40 } else { 0 })
                .link(node, GUARD)
                .into_part()
                .only(VisibilityCondition::Wide)
        };
        [Part::along(vec![cards, Part::space().only(VisibilityCondition::Wide), checker, results])]
            .into_iter()
            .chain(VERSIONS.map(lane))
            .collect()
    }

    /// Returns a gauge that compares the users' failure rate with that of a single version.
    fn failure_gauge(&self) -> Option<Part> {
        self.tally.compare_with_single_version(self.config)?;
        let (failures, alone) = (self.tally.failures_per_thousand(), self.config.errs * 10);
        let tank = Tank {
            value: failures,
            max: alone * 3 / 2,
            limit: Some((alone, format!("One version alone fails on {alone}"))),
            text: format!("No right answer: {failures} of 1000"),
            tone: Tone::Bad,
            upright: false,
        };
        Some(Part::new(Key("failures", 0), PartKind::Tank(tank)))
    }

    // ---- Actions ----

    /// Returns the versions that have bugs.
    fn flawed_versions(&self) -> Vec<NodeId> {
        let has_mistakes = |node: &NodeId| {
            version_state(self.world, *node).is_some_and(|it| it.bugs_injected_at.is_some())
        };
        VERSIONS.into_iter().filter(has_mistakes).collect()
    }

    /// Returns the first version that has the same bugs as an earlier version.
    fn first_duplicate_version(&self) -> Option<NodeId> {
        let program =
            |node: &NodeId| version_state(self.world, *node).map(|version| version.program);
        let flawed = self.flawed_versions();
        let is_copy = |index: &usize| {
            flawed[..*index].iter().any(|it| program(it) == program(&flawed[*index]))
        };
        (0..flawed.len()).find(is_copy).map(|index| flawed[index])
    }

    /// For each `(node, source)` pair, returns an input that installs the faulty program of `source` on `node`. Nodes
    /// that already have that program are skipped.
    fn install_program_inputs(&self, pairs: &[(NodeId, NodeId)]) -> Vec<Input> {
        let lacks = |(node, source): &&(NodeId, NodeId)| {
            version_state(self.world, *node).is_none_or(|it| {
                it.bugs_injected_at.is_none() || it.program != initial_program(*source)
            })
        };
        pairs
            .iter()
            .filter(lacks)
            .map(|(node, source)| install_program_input(*node, *source))
            .collect()
    }

    fn suggested_actions(&self) -> Vec<SuggestedAction> {
        let [v1, v2, v3] = VERSIONS;
        let each = self.install_program_inputs(&[(v1, v1), (v2, v2), (v3, v3)]);
        if self.flawed_versions().is_empty() {
            return vec![
                action_with_request("Give each version a mistake", each),
                action_with_request(
                    "Give two versions the same mistake",
                    self.install_program_inputs(&[(v1, v1), (v2, v1)]),
                ),
                self.switch_method_action(),
            ];
        }
        let is_printed = self.config.is_printed();
        if self.shows_statistics() {
            let (label, common) = match self.config.common {
                100 => ("Share no mistakes", 0),
                _ => ("Share all mistakes", 100),
            };
            let slow = vec![set_param_input("pause_ms", 4_000), set_param_input("work_ms", 500)];
            let mut actions = vec![
                SuggestedAction::new(label, vec![set_param_input("common_percent", common)]),
                SuggestedAction::new("One request at a time", slow),
            ];
            actions.extend((!is_printed).then(|| self.switch_method_action()));
            return actions;
        }
        let fast = each
            .into_iter()
            .chain([set_param_input("pause_ms", 20), set_param_input("work_ms", 2)])
            .collect();
        vec![
            if self.is_vote() {
                self.toggle_shared_bug_action()
            } else {
                self.recovery_block_action()
            },
            SuggestedAction::new("Send 40 requests a second", fast),
            match is_printed {
                true => SuggestedAction::new(
                    "Send an input that triggers every bug",
                    vec![request_input(ALL_BUGS_REQUEST)],
                ),
                false => self.switch_method_action(),
            },
        ]
    }

    /// Returns the action that gives two versions the same bug. If two versions already share a bug, the action instead
    /// restores the original program of the second version.
    fn toggle_shared_bug_action(&self) -> SuggestedAction {
        let [v1, v2, _] = VERSIONS;
        match self.first_duplicate_version() {
            Some(copy) => action_with_request(
                format!("Give {copy} its own program again"),
                vec![install_program_input(copy, copy)],
            ),
            None => action_with_request(
                "Let v2 copy the program of v1",
                self.install_program_inputs(&[(v1, v1), (v2, v1)]),
            ),
        }
    }

    /// Returns the action that turns the acceptance test on or off. The course's code (`as-printed` variant) has no
    /// test, so in that variant the action turns exceptions on or off.
    fn recovery_block_action(&self) -> SuggestedAction {
        let (label, input) =
            match (self.config.is_printed(), self.config.mistakes, self.config.test) {
                (true, FailureMode::WrongAnswers, _) => (
                    "Let mistakes throw exceptions",
                    set_param_input("mistakes", FailureMode::Exceptions as u64),
                ),
                (true, FailureMode::Exceptions, _) => (
                    "Let mistakes go unnoticed",
                    set_param_input("mistakes", FailureMode::WrongAnswers as u64),
                ),
                (false, _, AcceptanceTest::Off) => {
                    ("Test every answer", set_param_input("test", AcceptanceTest::Full as u64))
                }
                (false, _, _) => {
                    ("Remove the test", set_param_input("test", AcceptanceTest::Off as u64))
                }
            };
        action_with_request(label, vec![input])
    }

    fn switch_method_action(&self) -> SuggestedAction {
        let (label, method) = match self.config.method() {
            ToleranceMethod::Vote => ("Use a recovery block", ToleranceMethod::RecoveryBlock),
            ToleranceMethod::RecoveryBlock => ("Use a vote", ToleranceMethod::Vote),
        };
        action_with_request(label, vec![set_param_input("method", method as u64)])
    }

    fn is_correct(&self, answer: &Numbers) -> bool {
        is_correct(&self.guard.checkpoint, answer, self.config)
    }
}

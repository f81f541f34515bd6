//! *What if…*: the learner's own run beside a replay of its actions with another setup.

use faultline_kit::words::capitalized;
use faultline_kit::{Lab, Setup};
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::{Time, tr, trn};

use super::pairs::PAIRS;
use super::{ComparisonKind, ComparisonRequest, Question, Runs, Side};
use crate::Session;
use crate::explain::names::labels::action_label;
use crate::script::choose;
use crate::script::runner::ProblemKind;
use crate::session::{KnownRun, PastActions, Replay};
use crate::share::link::Playhead;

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
    session: Session,
    replay: Replay,
    end: Time,
}

impl Rehearsal {
    pub fn new(side: usize, setup: &Setup, actions: PastActions) -> Result<Rehearsal, String> {
        let session = Session::new(setup.clone())?;
        Ok(Rehearsal { side, end: actions.end(), replay: Replay::new(actions, &session), session })
    }

    pub fn clock(&self) -> Time {
        self.session.clock()
    }
}

impl ComparisonRequest {
    /// Compares a session's run with whatever `wanted` changes in its [current settings](Session::setup_now).
    pub fn of_change(session: &Session, wanted: &Setup) -> Result<ComparisonRequest, String> {
        let (setup, changed) = session.setup_for(wanted)?;
        let mut request =
            ComparisonRequest::of_replay(session, [session.setup().clone(), setup], &changed);

        // A change that one of the lab's questions asks about has that question's names and measures.
        let is_asked = |question: &Question| {
            let [asked, own] = question.asked_and_own(session);
            asked.lab == session.lab().id
                && own.describes(session)
                && asked.applied_to(session.setup()).as_ref() == Ok(&request.parts[1].script.setup)
        };
        request.question = Question::all(session.lab()).into_iter().find(is_asked);
        Ok(request)
    }

    /// Asks a question about a session's run. `lab` is the lab of the [asked side](Question::asked_and_own).
    pub fn of_question(
        session: &Session,
        question: &Question,
        lab: &'static Lab,
    ) -> Result<ComparisonRequest, String> {
        let [asked, own] = question.asked_and_own(session);
        let pair = PAIRS.iter().find(|it| it.labs.contains(&lab.id) && it.labs.contains(&own.lab));

        let mut request = match pair.filter(|_| lab != session.lab()) {
            // Two labs are comparable only if they have the same work to do, so the learner's side may change too.
            Some(pair) => {
                let first = own.applied_to(session.setup())?;
                let second = asked.applied_to(&carried_over(&first, lab))?;
                let mut request = ComparisonRequest::of_replay(session, [first, second], &[]);
                request.kind = ComparisonKind::Labs(pair);
                request.address.0 = pair.id.into();
                request
            }
            None => {
                let setups = [session.setup().clone(), asked.applied_to(session.setup())?];
                ComparisonRequest::of_replay(session, setups, &asked.names())
            }
        };
        request.question = Some(question.clone());
        Ok(request)
    }

    /// Repeats a session's actions with two setups. The second does not get those that set a `changed` parameter.
    fn of_replay(session: &Session, setups: [Setup; 2], changed: &[&str]) -> ComparisonRequest {
        let source = session.completed();
        let script = source.script_until(source.end().1);
        let actions = PastActions::of(&source);

        let mut replays = vec![(1, actions.clone().without_settings(changed))];
        let is_own_run = setups[0] == script.setup;
        replays.extend((!is_own_run).then_some((0, actions)));

        let mut request = ComparisonRequest::of_names(&setups);
        if is_own_run {
            request.parts[0].script = script;
            request.playheads = vec![Playhead::of(session)];
            request.known_run = Some(KnownRun::new(source));
        }
        ComparisonRequest { replays, at: Some(session.clock()), ..request }
    }
}

/// Returns a setup of another lab, with the seed and those changed settings that it accepts.
fn carried_over(setup: &Setup, lab: &'static Lab) -> Setup {
    let mut carried = Setup::new(lab, setup.seed);
    for param in setup.lab().params.iter().filter(|it| setup.param(it.name) != it.default) {
        let mut next = carried.clone();
        let value = param.text(setup.param(param.name));
        if choose(&mut next, param.name, &value).is_ok() && next.start().is_ok() {
            carried = next;
        }
    }
    carried
}

impl Runs {
    /// Returns the question that the comparison answers, if any.
    pub fn question(&self) -> Option<&Question> {
        self.question.as_ref()
    }

    /// Returns whether the runs repeat one that the learner has made.
    pub fn is_replay(&self) -> bool {
        self.is_replay
    }

    /// Continues the rehearsals. Returns false if the step budget `left` ran out.
    pub(super) fn rehearse(&mut self, left: &mut u64) -> bool {
        while let Some(Rehearsal { side, session, replay, end }) = self.rehearsals.last_mut() {
            let before = session.position();
            let is_done = replay.advance(session, before.saturating_add(*left));
            *left = left.saturating_sub(session.position() - before);
            if !is_done {
                return false;
            }

            let side = *side;
            let script = session.script_until(*end);
            self.sides[side].session =
                Session::play_script(&script).expect("this setup has started");

            let skipped = replay.skipped.drain(..);
            self.skipped.extend(skipped.map(|(time, action, _)| Skipped {
                side,
                time,
                action,
                number: None,
            }));
            self.rehearsals.pop();
        }
        true
    }

    /// Returns a side's name within a sentence, if the comparison has a question.
    pub(super) fn phrase_of(&self, side: &Side) -> Option<&'static str> {
        let sides = &self.question.as_ref()?.sides;
        let written = |side: &Side| sides.iter().position(|it| it.describes(&side.session));
        let [first, second] = &self.sides[..] else { return None };
        // The question of a stored link may have changed since.
        if written(second).is_none() || written(first) == written(second) {
            return None;
        }
        Some(written(side).map_or(tr!("in your run"), |index| translate(sides[index].phrase)))
    }

    pub(super) fn name_sides(&mut self) {
        for index in 0..self.sides.len() {
            if let Some(phrase) = self.phrase_of(&self.sides[index]) {
                self.sides[index].name = capitalized(phrase);
            }
        }
    }

    /// Returns the skipped actions that have not been undone.
    pub(super) fn skipped(&self) -> impl Iterator<Item = &Skipped> {
        let is_kept = |number| self.sides.iter().any(|side| side.session.has_action(number));
        self.skipped.iter().filter(move |it| it.number.is_none_or(is_kept))
    }

    /// Explains the latest action before the playhead, if it has followed a role to another node on the second side.
    pub(super) fn describe_redirected(&self) -> String {
        let latest = |side: &Side| {
            let past = side.session.inputs().take_while(|it| it.step < side.session.position());
            past.last().and_then(|it| Some((it.time, it.input.node()?)))
        };
        let [first, second] = &self.sides[..] else { return String::new() };

        match latest(first).zip(latest(second)) {
            Some(((time, own), (other_time, other))) if time == other_time && own != other => tr!(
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
            let refused = side.session.problems().filter(|it| it.kind == ProblemKind::Refused);
            refused.filter_map(move |problem| {
                let line =
                    side.session.followed()?.lines.iter().find(|it| it.number == problem.line)?;
                Some((problem.time, index, line.act.to_string()))
            })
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

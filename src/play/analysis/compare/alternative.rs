//! *What if…*: the learner's own run beside replays of its actions with other setups.

use faultline_kit::pair::Pair;
use faultline_kit::words::capitalized;
use faultline_kit::{Lab, Setup};
use faultline_sim::language::translate;
use faultline_sim::{Input, tr};

use super::request::distinguishing_name;
use super::{ComparisonKind, ComparisonRequest, Question, Runs, Side, SideSource};
use crate::Session;
use crate::replay::PastActions;
use crate::script::choose;
use crate::session::KnownRun;
use crate::share::link::Playhead;

/// The setups with which a run is repeated. It stays valid while the run's actions change.
#[derive(Clone, PartialEq)]
pub struct Alternative {
    /// The setup of the learner's run.
    own: Setup,
    pub(super) sides: Vec<AlternativeSide>,
    question: Option<Question>,
    /// The number that is added to each side's seed, to show one of the pairs of [`Luck`](super::Luck).
    pub draw: u64,
}

#[derive(Clone, PartialEq)]
pub(super) struct AlternativeSide {
    setup: Setup,
    /// The settings that keep their values, although the learner's run changes them.
    pub constant: Vec<&'static str>,
}

impl AlternativeSide {
    pub fn setup(&self, draw: u64) -> Setup {
        let mut setup = self.setup.clone();
        setup.seed = setup.seed.wrapping_add(draw);
        setup
    }

    /// Returns whether the side is the session's run itself.
    fn is_run_of(&self, session: &Session) -> bool {
        let is_dropped = |input: &Input| matches!(input, Input::Set(name, _) if self.constant.contains(&&**name));
        self.setup == *session.setup() && !session.inputs().any(|it| is_dropped(&it.input))
    }
}

impl Alternative {
    fn new(
        session: &Session,
        sides: Vec<AlternativeSide>,
        question: Option<Question>,
    ) -> Alternative {
        Alternative { own: session.setup().clone(), sides, question, draw: 0 }
    }

    /// Compares a session's run with whatever each of the `wanted` setups changes in its
    /// [current settings](Session::setup_now).
    pub fn of_changes(session: &Session, wanted: &[Setup]) -> Result<Alternative, String> {
        let mut sides =
            vec![AlternativeSide { setup: session.setup().clone(), constant: Vec::new() }];
        for wanted in wanted {
            let (setup, constant) = session.setup_for(wanted)?;
            sides.push(AlternativeSide { setup, constant });
        }

        let question = match &sides[..] {
            [_, other] => Question::about(session, &other.setup),
            _ => None,
        };
        Ok(Alternative::new(session, sides, question))
    }

    /// Compares the `previous` design with that of a session's run.
    pub fn of_design(session: &Session, previous: &Setup) -> Alternative {
        let mut previous = previous.clone();
        previous.seed = session.setup().seed;
        let sides = [previous, session.setup().clone()];
        Alternative::new(
            session,
            sides.map(|setup| AlternativeSide { setup, constant: Vec::new() }).into(),
            None,
        )
    }

    /// Asks a question about a session's run. `lab` is the lab of the [asked side](Question::asked_and_own).
    pub fn of_question(
        session: &Session,
        question: &Question,
        lab: &'static Lab,
    ) -> Result<Alternative, String> {
        let [asked, _] = question.asked_and_own(session);
        let first = question.with_shared_settings(session.setup())?;
        let second = if lab == first.lab() { first.clone() } else { carried_over(&first, lab) };
        let second = asked.applied_to(&question.with_shared_settings(&second)?)?;

        let shared = question.shared_names();
        let sides = vec![
            AlternativeSide { setup: first, constant: shared.clone() },
            AlternativeSide { setup: second, constant: [shared, asked.names()].concat() },
        ];
        Ok(Alternative::new(session, sides, Some(question.clone())))
    }

    /// Compares a session's run with another lab, by the question about that lab if there is one.
    pub fn of_lab(session: &Session, lab: &'static Lab) -> Result<Alternative, String> {
        let mut questions = Question::all(session.lab()).into_iter();
        if let Some(question) = questions.find(|it| it.asked_and_own(session)[0].lab == lab.id) {
            return Alternative::of_question(session, &question, lab);
        }

        let sides = [session.setup().clone(), carried_over(session.setup(), lab)];
        Ok(Alternative::new(
            session,
            sides.map(|setup| AlternativeSide { setup, constant: Vec::new() }).into(),
            None,
        ))
    }

    /// Returns whether this was made for the setup that a session's run has now.
    pub fn fits(&self, session: &Session) -> bool {
        self.own == *session.setup()
    }

    /// Returns whether an edited design is compared with the previous one.
    fn is_of_designs(&self) -> bool {
        self.question.is_none()
            && self.own.lab().designer.is_some()
            && self.sides.iter().any(|it| it.setup.program() != self.own.program())
    }

    /// Returns the actions to replay. A previous design also gets those for a part that has been removed since.
    pub(super) fn actions_of(&self, own: &Session) -> PastActions {
        if self.is_of_designs() { own.attempted_actions() } else { own.past_actions() }
    }

    /// Says how the sides depart from the learner's run, if none of them is that run.
    pub(super) fn describe_departure(&self) -> String {
        let first = self.sides[0].setup(self.draw);
        if self.draw > 0 {
            tr!("These are your actions with the seed {seed}.", seed = first.seed)
        } else if self.sides.iter().all(|it| it.setup != self.own) {
            let settings = distinguishing_name(&first, std::slice::from_ref(&self.own));
            tr!("Your actions are replayed on both sides, with these settings: {settings}.")
        } else {
            String::new()
        }
    }
}

impl ComparisonRequest {
    /// Repeats a session's actions with the setups of an alternative.
    pub fn of_alternative(session: &Session, alternative: Alternative) -> ComparisonRequest {
        let source = session.completed();
        let actions = alternative.actions_of(&source);
        let setups: Vec<Setup> =
            alternative.sides.iter().map(|it| it.setup(alternative.draw)).collect();
        let mut request = ComparisonRequest::of_names(&setups);

        for (part, side) in request.parts.iter_mut().zip(&alternative.sides) {
            part.source = SideSource::Replay(actions.without_settings(&side.constant));
        }
        let own = alternative.sides.iter().position(|it| it.is_run_of(&source));
        if let Some(own) = own.filter(|_| alternative.draw == 0) {
            request.parts[own].script = source.script_until(source.end().1);
            request.parts[own].source = SideSource::Known(KnownRun::new(source));
            request.playheads.extend((own == 0).then(|| Playhead::of(session)));
        }

        let labs = [setups[0].lab(), setups[1].lab()];
        let is_of_labs = |pair: &&Pair| labs.iter().all(|it| pair.name.labs.contains(&it.id));
        let pair = labs.iter().find_map(|it| it.pair.filter(is_of_labs));
        if let Some(pair) = pair.filter(|_| labs[0] != labs[1]) {
            request.kind = ComparisonKind::Labs(pair);
            request.address.0 = pair.name.id.into();
        }

        // Two designs open at their end, which has their result.
        request.at = (!alternative.is_of_designs()).then(|| session.clock());
        request.question = alternative.question.clone();
        ComparisonRequest { alternative: Some(alternative), ..request }
    }

    /// Notes that the sides, which a link has described, are replays of a session's run with seeds that are higher by
    /// `draw`.
    pub fn adopt(&mut self, session: &Session, draw: u64) {
        let own = session.setup();
        let shared = self.question.as_ref().map(Question::shared_names).unwrap_or_default();
        let asked = self.question.as_ref().map(|it| it.asked_and_own(session)[0].names());

        let side = |(index, part): (usize, &super::SideSetup)| {
            let mut setup = part.script.setup.clone();
            setup.seed = setup.seed.wrapping_sub(draw);

            let names = own.lab().params.iter().map(|it| it.name);
            let differs =
                |name: &&str| setup.lab() == own.lab() && setup.param(name) != own.param(name);
            let mut constant: Vec<_> = names.filter(differs).chain(shared.clone()).collect();
            constant.extend(asked.iter().flatten().filter(|_| index > 0));
            AlternativeSide { setup, constant }
        };
        let sides = self.parts.iter().enumerate().map(side).collect();
        self.alternative =
            Some(Alternative { draw, ..Alternative::new(session, sides, self.question.clone()) });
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

    /// Returns the setups with which the runs repeat one that the learner has made, if they do.
    pub fn alternative(&self) -> Option<&Alternative> {
        self.alternative.as_ref()
    }

    /// Returns whether the runs repeat one that the learner has made.
    pub fn is_replay(&self) -> bool {
        self.alternative.is_some()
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
}

//! Plays the case of each question of *What if…*, and checks that its measures differ as the question says.

use faultline_kit::{Lab, catalogue};
use faultline_play::Session;
use faultline_play::analysis::compare::{
    Alternative, ComparisonRequest, ExpectedChange, Question, Runs, Score, Side,
};
use faultline_play::explain::headline::suggested_actions;
use faultline_play::script::values;
use faultline_play::story::Story;
use faultline_sim::Look;

use crate::Suite;

const SEEDS: u64 = 20;
/// Number of seeds in which a measure must differ as its question says.
const SEEDS_MIN: usize = 15;

/// Checks the lab's questions. One that needs a second lab is left to a suite that has both.
pub fn each_question_shows_its_difference(Suite { lab, .. }: &Suite) {
    let story = Story::parse(lab.story, lab).unwrap_or_else(|why| panic!("story.txt: {why}"));
    let is_own = |question: &&Question| question.sides.iter().all(|it| it.lab == lab.id);
    for question in story.questions.iter().filter(is_own) {
        check(lab, &story, question).unwrap_or_else(|why| panic!("[{}]: {why}", question.id));
    }
}

/// Plays a question's case with each seed. Fails unless each measure differs as written in most of them.
pub fn check(lab: &'static Lab, story: &Story, question: &Question) -> Result<(), String> {
    let scores = (1..=SEEDS).map(|seed| score(lab, story, question, seed));
    let scores: Vec<Score> = scores.collect::<Result<_, _>>()?;
    if question.measures.iter().all(|(_, change)| change.is_none()) {
        return Err("one measure needs `more:` or `less:`".into());
    }

    for (index, (_, change)) in question.measures.iter().enumerate() {
        let fair = scores.iter().filter(|it| it.skipped.is_empty());
        let rows = || fair.clone().map(|score| &score.rows[index]);
        let agrees = |values: &[Option<u64>]| match (values, change) {
            ([Some(first), Some(second)], Some(ExpectedChange::More)) => second > first,
            ([Some(first), Some(second)], Some(ExpectedChange::Less)) => second < first,
            (values, _) => values.iter().all(Option::is_some),
        };

        let count = rows().filter(|row| agrees(&row.values)).count();
        if count < SEEDS_MIN {
            let values: Vec<String> = rows().map(|row| row.texts.join(" | ")).collect();
            let title = &scores[0].rows[index].title;
            return Err(format!(
                "“{title}” is as written in only {count} seeds: {}",
                values.join(", ")
            ));
        }
    }
    Ok(())
}

/// Plays a question's case from the start of *Explore*, and then asks the question.
pub fn score(
    lab: &'static Lab,
    story: &Story,
    question: &Question,
    seed: u64,
) -> Result<Score, String> {
    let mut session = Session::new(story.playground(lab, seed)?)?;
    session.run_until_healthy();

    let asked = &question.sides[1];
    if question.asked_and_own(&session)[0] != asked {
        return Err("the playground must not have the settings of the second side".into());
    }
    for item in question.case.split(';').map(str::trim) {
        play(&mut session, item).map_err(|why| format!("seed {seed}, `{item}`: {why}"))?;
    }

    let other = if asked.lab == lab.id { Some(lab) } else { catalogue::find(asked.lab) };
    let other = other.ok_or(format!("there is no lab `{}`", asked.lab))?;
    let alternative = Alternative::of_question(&session, question, other)?;
    let mut runs = Runs::open(&ComparisonRequest::of_alternative(&session, alternative))?;
    while !runs.prepare(u64::MAX) {}

    let clients = |side: &Side| {
        side.session().scene().nodes.iter().filter(|it| it.view.look == Look::Client).count()
    };
    if clients(&runs.sides()[0]) != clients(&runs.sides()[1]) {
        return Err("the sides need the same users: give them a line `both:`".into());
    }
    Ok(runs.score())
}

/// Waits for a duration, presses the button whose text begins so, or performs a script's action.
fn play(session: &mut Session, item: &str) -> Result<(), String> {
    if item.starts_with(|it: char| it.is_ascii_digit()) {
        return session.seek_time_fully(session.clock() + values::span(item, "")?);
    }
    if item.starts_with(char::is_lowercase) {
        return session.act_from_text(item).map(drop).map_err(|why| why.0);
    }

    let buttons = suggested_actions(session.lab(), &session.scene());
    let Some(button) = buttons.iter().find(|it| it.label.starts_with(item)) else {
        let labels: Vec<&str> = buttons.iter().map(|it| it.label.as_str()).collect();
        return Err(format!("the buttons are {labels:?}"));
    };

    // A press skips the inputs that have no effect.
    let applied = button.inputs.iter().filter(|it| session.act((*it).clone()).is_ok()).count();
    (applied > 0).ok_or("the button has no effect".into())
}

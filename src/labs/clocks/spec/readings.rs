//! The lab's goals, selectors, metrics and facts.

use faultline_sim::{NodeId, World, readings};

use super::{ClocksSpec, has_same_screens, store};
use crate::protocol::config::Order;
use crate::protocol::node::Phone;
use crate::protocol::post::{PHONES, Post, phone_id};
use crate::view::headlines::{lacks_question_of_held_answer, phones_where};

readings! {
    |spec: &ClocksSpec, world: &World<Phone>|

    /// On every screen, each answer has its question above it.
    goal "question-first" => spec.has_questions_first(world),
    /// All screens show the same posts in the same order.
    goal "same-screens" => has_same_screens(world),
    /// No phone is holding a post back.
    goal "nothing-held" => (0..PHONES).all(|it| store(world, it).held.is_empty()),
    /// Nobody has seen an answer without its question above it so far.
    goal "never-misled" => !spec.has_misled,
    /// Every phone shows all posts that are more than 5 s old.
    goal "caught-up" => spec.is_caught_up(world),

    /// A phone that shows a recent answer without its question above it.
    selector "misled" => spec.mistakes.iter().rposition(Option::is_some).map(phone_id),
    /// A phone that is holding a post back.
    selector "holder" => (0..PHONES).rfind(|it| !store(world, *it).held.is_empty()).map(phone_id),

    /// The posts that have been written.
    metric count "posts" => spec.history.posts.len(),
    /// The times that a phone has held a post back.
    metric count "posts held back" => spec.holds,
    /// The messages that the phones have sent.
    metric count "messages" => world.messages_sent(),

    /// The phones that show a recent post above one of its causes.
    fact nodes "disordered" => phones_where(|it| spec.is_disordered[it]),
    /// The phones show posts in the order of their arrival.
    fact flag "by-arrival" => world.config().order == Order::Arrival,
    /// Causal delivery is enabled.
    fact flag "causal" => world.config().causal,
    /// The phones that show every post.
    fact nodes "complete" => phones_where(|it| store(world, it).shown.len() == spec.history.posts.len()),
    /// The phones that show a question below its answer.
    fact nodes "question-below" => with_misplaced_answer(world, true),
    /// The phones that show an answer, but not its question.
    fact nodes "question-missing" => with_misplaced_answer(world, false),
    /// The phones whose first held post is an answer to a question that has not arrived.
    fact nodes "awaiting-question" => phones_where(|it| lacks_question_of_held_answer(world, it)),
}

/// Returns the phones that show an answer whose question is not above it, but below it or (if not `is_below`) nowhere.
fn with_misplaced_answer(world: &World<Phone>, is_below: bool) -> Vec<NodeId> {
    phones_where(|phone| {
        let screen = store(world, phone).screen(world.config(), usize::MAX);
        screen.iter().enumerate().rev().any(|(row, post)| {
            let is_among = |rows: &[&Post]| rows.iter().rev().any(|it| post.answers(it));
            post.is_answer() && !is_among(&screen[..row]) && is_among(&screen[row..]) == is_below
        })
    })
}

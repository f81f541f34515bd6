//! Queries about a whole scene.

pub use faultline_kit::scene::{SceneExt, partition_groups};
use faultline_sim::language::{join_sentences, translate};
use faultline_sim::{Condition, Scene, UserCount, tr, trn};

use super::format::format_clock;
use crate::explain::headline::{CountText, state_without_requests, user_noun};
use crate::explain::narrate::capitalized_unless_name;
use faultline_sim::{Service, language};

/// Summarizes the scene in a few sentences. Prefer [`summary_with_count`]: a scene alone does not show who is waiting.
pub fn summary(scene: &Scene) -> String {
    match state_without_requests(scene) {
        Some(state) => summarize(scene, &capitalized_unless_name(translate(state))),
        None => summarize(scene, &service_status(&scene.service)),
    }
}

/// Summarizes the service that users receive: "0 of 2 clients served".
fn service_status(service: &Service) -> String {
    let served = service.total.saturating_sub(service.failing);
    match service.total {
        0 if service.failed => tr!("Not served").into(),
        0 => tr!("No requests").into(),
        total if language::current().is_some() => tr!("{served} of {total} served"),
        total => format!("{served} of {total} {} served", user_noun(service).plural),
    }
}

/// Summarizes the scene for the screen reader's "Where am I", with the count that is shown beside the headline.
pub fn summary_with_count(scene: &Scene, count: &UserCount) -> String {
    CountText::new(count, &scene.service)
        .map_or_else(|| summary(scene), |it| summarize(scene, &it.to_string()))
}

fn summarize(scene: &Scene, served: &str) -> String {
    let up = scene.nodes.iter().filter(|node| node.condition == Condition::Up).count();
    let error = scene.error.as_ref().map(|error| tr!("Error: {error}."));
    let flying = match scene.messages.len() {
        0 => tr!("No message is in flight.").into(),
        count => trn!(count, "{count} message is in flight.", "{count} messages are in flight."),
    };
    let time = format_clock(scene.time);
    let nodes = scene.nodes.len();
    let state = tr!("{time}: {up} of {nodes} nodes up.");
    join_sentences(&[state, tr!("{clause}.", clause = served), error.unwrap_or_default(), flying])
}

//! Collects a node's local knowledge for the decisions of `practice.txt`.

use faultline_kit::path::{Msg, PathNode, Timer};
use faultline_sim::practice::{Facts, Viewpoint, ms};
use faultline_sim::tr;

use super::config::{HIGHEST_CLASS, SheddingPolicy};
use super::shedder::Shedder;

pub fn facts(view: &Viewpoint<PathNode<Shedder>>) -> Option<Facts> {
    let Viewpoint { node, config, now, .. } = *view;
    let queue = &node.pools.first()?.queue;

    match (view.message, view.timer, config.policy) {
        (Some((_, Msg::Request(request))), _, SheddingPolicy::Priority) => {
            let tiles = (1..=HIGHEST_CLASS).map(|class| {
                [
                    config.admission_limit_for_class(class).to_string(),
                    String::new(),
                    tr!("class {class}"),
                ]
            });

            Some(
                view.facts("admit")
                    .event(tr!("Priority class"), request.class.0)
                    .memory(tr!("Requests in progress"), node.jobs.len())
                    .panel(
                        tr!("The most requests in progress, including a new one of this class"),
                        tiles,
                    ),
            )
        }
        (_, Some(Timer::Work), SheddingPolicy::DropExpired) => {
            let job = node.jobs.get(*queue.front()?)?;
            let left = ms(job.left(now)?);
            let needed = ms(config.work_time + config.latency + config.latency);

            // Equal figures would hide which one is larger.
            (left != needed).then(|| {
                view.facts("dequeue")
                    .event(tr!("It has waited"), ms(now.since(job.came)))
                    .event(tr!("Time left"), left)
                    .memory(tr!("Work and network take"), needed)
                    .memory(tr!("Requests in the queue"), queue.len())
            })
        }
        _ => None,
    }
}

//! A node must not reuse its identifiers after a restart, or its new requests are mistaken for old ones.

use std::collections::BTreeMap;

use faultline::labs::ALL;
use faultline_kit::{Run, Setup};
use faultline_sim::{Input, NodeId, Step};

/// Number of steps before the crash, and after the restart.
const STEPS: usize = 600;

/// Returns the kinds and texts of the messages that `node` sends in only one of the next steps.
fn unique_messages(run: &mut dyn Run, node: NodeId) -> Vec<(&'static str, String)> {
    let steps: Vec<Box<Step>> = std::iter::from_fn(|| run.step()).take(STEPS).collect();
    let mut sending_steps = BTreeMap::<_, Vec<u64>>::new();
    for step in steps.iter().filter(|step| step.node == Some(node)) {
        for sent in &step.sent {
            let message = (sent.message.kind, sent.message.text.to_string());
            let indexes = sending_steps.entry(message).or_default();
            indexes.push(step.index);
            indexes.dedup();
        }
    }

    sending_steps.into_iter().filter(|(_, steps)| steps.len() == 1).map(|it| it.0).collect()
}

#[test]
fn no_node_repeats_its_numbered_messages_after_a_restart() {
    let mut repeats = Vec::new();
    for lab in ALL {
        let mut setups = vec![Setup::new(lab, 1)];
        for param in lab.params {
            for choice in 0..param.choices.len() as u64 {
                let mut setup = Setup::new(lab, 1);
                setup.set_param(param.name, param.range.0 + choice).unwrap();
                if param.range.0 + choice != param.default {
                    setups.push(setup);
                }
            }
        }
        for setup in setups {
            let Ok(start) = setup.start() else { continue };
            for node in start.outline().nodes.iter().map(|node| node.id) {
                let mut run = start.snapshot();
                let before = unique_messages(&mut *run, node);
                run.apply(&Input::Crash(node)).ok();
                if run.apply(&Input::Restart(node)).is_err() {
                    continue;
                }

                let mut repeated = unique_messages(&mut *run, node);
                repeated.retain(|message| before.contains(message));
                if repeated.len() > 1 {
                    repeats.push(format!(
                        "{setup} {node}: {} of {} {:?}",
                        repeated.len(),
                        before.len(),
                        &repeated[..2]
                    ));
                }
            }
        }
    }

    assert!(repeats.is_empty(), "{}", repeats.join("\n"));
}

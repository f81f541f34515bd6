//! The actions that the lab suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, tr};

use super::StageBuilder;
use crate::protocol::lies::Lie;
use crate::spec::is_up_and_honest;

impl StageBuilder<'_> {
    fn liars(&self) -> Vec<NodeId> {
        self.replica_ids.iter().copied().filter(|node| self.is_liar(*node)).collect()
    }

    pub fn suggested_actions(&self) -> Vec<SuggestedAction> {
        let mut acts = Vec::new();
        let config = self.world.config();
        let liars = self.liars();
        let primary = config.primary(self.spec.latest_view);

        let down =
            self.replica_ids.iter().find(|it| self.world.condition(**it) == Some(Condition::Down));
        if let Some(down) = down {
            acts.push(SuggestedAction::new(tr!("Restart {down}"), vec![Input::Restart(*down)]));
        }

        let is_next = |node: &&NodeId| is_up_and_honest(self.world, **node) && **node != primary;
        // If the first liar equivocates, the second liar must equivocate too, or the two liars would contradict each
        // other.
        let agrees = liars.first().and_then(|liar| self.replica(*liar)).is_some_and(|liar| {
            self.replica_ids.iter().any(|node| liar.lies.for_receiver(*node) == Lie::EchoVotes)
        });
        let mut others = self.replica_ids.iter();

        // An equivocating primary sends the same proposal to the lowest-numbered backups, so the second liar must be
        // one of those backups.
        let next = if agrees { others.find(is_next) } else { others.rfind(is_next) };
        if let Some(&next) = next
            && liars.len() <= config.max_faulty()
        {
            let label =
                if liars.is_empty() { tr!("Make {next} lie") } else { tr!("Make {next} lie too") };
            let lie = if agrees { "equivocate" } else { "wrong-digest" };
            let lie = vec![Input::Fault(next, lie.into())];
            acts.push(SuggestedAction::new(label, lie));
        }

        if !liars.is_empty() {
            let inputs = liars.iter().map(|liar| Input::Command(*liar, "mend".into())).collect();
            acts.push(SuggestedAction::new(tr!("Make all replicas honest"), inputs));
        } else if is_up_and_honest(self.world, primary) {
            let lie = vec![Input::Fault(primary, "equivocate".into())];
            acts.push(SuggestedAction::new(tr!("Let the primary {primary} tell two stories"), lie));
        }

        if down.is_none() && self.world.condition(primary) == Some(Condition::Up) {
            let crash = vec![Input::Crash(primary)];
            acts.push(SuggestedAction::new(tr!("Kill the primary {primary}"), crash));
        }
        acts
    }
}

//! The actions that the lab suggests.

use faultline_sim::stage::SuggestedAction;
use faultline_sim::{Condition, Input, NodeId, tr};

use super::StageBuilder;
use crate::protocol::message::MANAGER;
use crate::spec;

impl StageBuilder<'_> {
    pub fn suggested_actions(&self) -> Vec<SuggestedAction> {
        let mut actions = Vec::new();
        let down = self.replicas.iter().copied().find(|id| self.condition(*id) == Condition::Down);
        let paused =
            self.replicas.iter().copied().find(|id| self.condition(*id) == Condition::Paused);
        if let Some(paused) = paused {
            actions.push(SuggestedAction::new(tr!("Resume {paused}"), vec![Input::Resume(paused)]));
        }

        if self.config.primary {
            if let Some(primary) =
                self.spec.primary(self.world).filter(|id| self.condition(*id) == Condition::Up)
            {
                actions.push(SuggestedAction::new(
                    tr!("Kill the primary"),
                    vec![Input::Crash(primary)],
                ));
            }

            actions.extend(
                down.map(|id| SuggestedAction::new(tr!("Restart {id}"), vec![Input::Restart(id)])),
            );
            actions.push(match self.config.effective_write_quorum() {
                1 => self.set_param_action(
                    tr!("Let writes wait for another replica"),
                    "write_quorum",
                    2,
                ),
                _ => self.set_param_action(tr!("Confirm writes at once"), "write_quorum", 1),
            });

            actions.extend(self.partition_action());
            return actions;
        }

        actions.extend(
            down.map(|id| SuggestedAction::new(tr!("Restart {id}"), vec![Input::Restart(id)])),
        );

        let r = self.config.effective_read_quorum();
        let outdated = spec::replicas_oldest_first(self.world)
            .iter()
            .take(r)
            .map(|id| format!(" {id}"))
            .collect::<String>();

        let read = Input::Command(NodeId::client(2), format!("read{outdated}"));
        if !self.spec.quorums_overlap(self.world) {
            actions.push(self.set_param_action(tr!("Let reads ask one more"), "read_quorum", r + 1))
        } else if r > 1 {
            actions.push(self.set_param_action(tr!("Let reads ask one less"), "read_quorum", r - 1))
        }

        let are_up = |clients: &[u8]| {
            clients.iter().all(|it| self.condition(NodeId::client(*it)) == Condition::Up)
        };
        if are_up(&[2]) {
            actions.push(SuggestedAction::new(tr!("Read where the data are oldest"), vec![read]));
        }

        if 2 * self.config.effective_write_quorum() <= self.replicas.len() && are_up(&[1, 2]) {
            let write = |client| Input::Command(NodeId::client(client), "write".into());
            actions.push(SuggestedAction::new(
                tr!("Let both clients write at once"),
                vec![write(1), write(2)],
            ));
        }

        if down.is_none() {
            actions.push(SuggestedAction::new(
                tr!("Kill replica 1"),
                vec![Input::Crash(NodeId::server(1))],
            ));
        }
        actions
    }

    /// Returns the action that cuts the primary and client c1 off from all other nodes. If a replica is already cut off
    /// from the manager, returns the action that heals the network instead.
    fn partition_action(&self) -> Option<SuggestedAction> {
        let apart = |id: &NodeId| self.world.is_cut(MANAGER, *id);
        if self.replicas.iter().any(apart) {
            return Some(SuggestedAction::new(tr!("Heal the network"), vec![Input::HealAll]));
        }

        let alone = vec![self.spec.primary(self.world)?, NodeId::client(1)];
        let all = self.world.roster().ids().iter().copied();
        let others = all.filter(|id| !alone.contains(id)).collect();
        Some(SuggestedAction::new(
            tr!("Cut the primary off"),
            vec![Input::Partition(vec![alone, others])],
        ))
    }

    fn set_param_action(&self, label: &str, param: &str, value: usize) -> SuggestedAction {
        SuggestedAction::new(label, vec![Input::Set(param.into(), value as u64)])
    }
}

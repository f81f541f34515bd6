//! Converts the world to plain data for drawing.

use crate::spec::{Service, Violation};
use crate::stage::Stage;
use crate::view::{
    DeliveryOutcome, Envelope, Flight, NodeView, Scene, SceneLink, SceneNode, SceneTimer,
};

use super::core::{Core, Slot};
use super::nodes::Nodes;

impl Core {
    /// Returns a scene with nodes, links and faults, but without panels and messages.
    pub(crate) fn outline(
        &self,
        nodes: &dyn Nodes,
        violations: &[Violation],
        service: Service,
    ) -> Scene {
        let shown = |slot| Some(self.scene_node(nodes, slot, nodes.view(slot)?));
        Scene {
            time: self.now,
            next_step: self.next_step,
            nodes: (0..self.slots.len()).filter_map(shown).collect(),
            messages: Vec::new(),
            links: self.scene_links(),
            default_link: self.default_link,
            faults: self.ledger.shared_faults(),
            false_alarms: self.ledger.alarms().cloned().collect(),
            error: self.ledger.error().cloned(),
            service: self.ledger.service().cloned().unwrap_or(service),
            failures: self.ledger.failures().to_vec(),
            requests: Default::default(),
            damage: None,
            violations: violations.to_vec(),
            metrics: Vec::new(),
            panels: Vec::new(),
            stage: Stage::default(),
            drawing: None,
            shown_parts: None,
            hidden_parts: Vec::new(),
            is_concealed: false,
            waiting: self.waiting(nodes),
            fault_inputs: self.ledger.inputs.clone(),
            observations: Default::default(),
        }
    }

    /// Returns the node that has been down for the longest time.
    pub(crate) fn longest_down(&self) -> Option<crate::NodeId> {
        let down = self.slots.iter().filter(|slot| slot.condition == crate::Condition::Down);
        down.min_by_key(|slot| slot.down_fault).map(|slot| slot.id)
    }

    /// Returns the nodes that send the users' requests.
    pub(crate) fn clients<'a>(&'a self, nodes: &'a dyn Nodes) -> impl Iterator<Item = &'a Slot> {
        let clients =
            self.slots.iter().enumerate().filter(|(index, slot)| match slot.id.letter() {
                _ if slot.id.is_named() => false,
                'w' => super::suspicion::is_client(nodes, *index),
                _ => slot.id.is_client(),
            });
        clients.map(|(_, slot)| slot)
    }

    /// Returns whether each of the [clients](Core::clients) is down or paused.
    pub(crate) fn stopped_clients(&self, nodes: &dyn Nodes) -> Vec<bool> {
        self.clients(nodes).map(|slot| slot.condition != crate::Condition::Up).collect()
    }

    /// Returns every message in flight, in the order in which they were sent.
    pub(crate) fn scene_messages(&self, nodes: &dyn Nodes) -> Vec<Flight> {
        let mut flights: Vec<Flight> = self
            .flights
            .iter()
            // A slow receiver delays the event that discards a message, but the message itself never reached it.
            .filter(|(_, it)| it.fate != DeliveryOutcome::Cut || it.arrives_at >= self.now)
            .map(|(index, flight)| Flight {
                message: Envelope {
                    arrives_at: self.arrival_time(flight),
                    ..self.flights.envelope(index, flight, nodes)
                },
                fate: flight.fate,
            })
            .collect();
        flights.sort_by_key(|item| item.message.id);
        flights
    }

    /// Returns every link that is cut or has its own settings.
    fn scene_links(&self) -> Vec<SceneLink> {
        let mut links = Vec::new();
        for from in 0..self.slots.len() {
            for to in 0..self.slots.len() {
                let link = &self.links[self.link_index(from, to)];
                if link.cut_fault.is_none() && !link.has_override {
                    continue;
                }

                links.push(SceneLink {
                    from: self.slots[from].id,
                    to: self.slots[to].id,
                    cut: link.cut_fault.is_some(),
                    settings: link.has_override.then(|| self.link_settings(from, to).0),
                });
            }
        }
        links
    }

    /// Describes a node that has started. The caller adds the information from the lab's spec, such as beliefs.
    fn scene_node(&self, nodes: &dyn Nodes, index: usize, view: NodeView) -> SceneNode {
        let slot = &self.slots[index];
        let pending = slot.timers.iter().enumerate();
        let mut timers: Vec<SceneTimer> = pending
            .map(|(timer, pending)| SceneTimer {
                name: nodes.timer_name(index, timer).to_string(),
                range: pending.range,
                set_at: pending.set_at,
                due: pending.due,
            })
            .collect();

        timers.sort_by(|one, other| one.name.cmp(&other.name));
        SceneNode {
            id: slot.id,
            condition: slot.condition,
            slow: slot.processing_delay,
            slow_disk: slot.disk_delay,
            skew_ppm: slot.clock.ppm,
            view,
            calls: nodes.downstream_nodes(index),
            panels: Vec::new(),
            timers,
            beliefs: Vec::new(),
            standing: None,
            suspects: slot.suspects.clone(),
            waiting: slot.held_events.len() as u64,
            ails: !slot.lab_faults.is_empty() || !slot.dormant_faults.is_empty(),
            caption: None,
        }
    }
}

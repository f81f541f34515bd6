//! Minimal scenes for the unit tests of the crates that describe or draw a scene.

use crate::view::{Field, NodeView, SceneNode};
use crate::{Condition, Latency, LinkSettings, Look, NodeId, Scene, Service, Span, Time};

/// Returns a running node in term 4.
pub fn node(id: NodeId, look: Look) -> SceneNode {
    let fields = vec![Field::notable("term", 4)];
    let role = if look == Look::Leader { "leader" } else { "follower" };
    SceneNode {
        id,
        condition: Condition::Up,
        slow: Span::ZERO,
        slow_disk: Span::ZERO,
        skew_ppm: 0,
        view: NodeView { role, look, badge: "term", fields },
        calls: None,
        panels: Vec::new(),
        timers: Vec::new(),
        beliefs: Vec::new(),
        standing: None,
        suspects: Vec::new(),
        waiting: 0,
        ails: false,
        caption: None,
    }
}

/// Returns a scene with `count` followers and no messages.
pub fn scene(count: u8) -> Scene {
    Scene {
        time: Time(1_250_000),
        next_step: 12,
        nodes: (1..=count).map(|n| node(NodeId::server(n), Look::Follower)).collect(),
        messages: Vec::new(),
        links: Vec::new(),
        default_link: LinkSettings::reliable(Latency::Constant(Span::from_ms(10))),
        faults: Vec::new(),
        false_alarms: Vec::new(),
        error: None,
        service: Service {
            users: "clients",
            failing: 0,
            total: 2,
            failed: false,
            unmet_need: None,
        },
        failures: Vec::new(),
        requests: Default::default(),
        damage: None,
        violations: Vec::new(),
        metrics: Vec::new(),
        panels: Vec::new(),
        stage: Default::default(),
        drawing: None,
        shown_parts: None,
        hidden_parts: Vec::new(),
        is_concealed: false,
        waiting: None,
        fault_inputs: Default::default(),
        observations: Default::default(),
    }
}

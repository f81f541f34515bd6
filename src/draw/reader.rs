//! Reading a part of a session's run for the diagram.

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use faultline_play::{RunId, Session};
use faultline_sim::{Look, Scene, Step, StepIndex, Time, Value};

use super::density::Density;
use super::diagram::Diagram;

/// From so many events in a window on, how much happens is shown rather than each event; and it stays so
/// until they are fewer than the other, lest the picture turn to and fro.
const DENSE_FROM: u64 = 600;
const DENSE_UNTIL: u64 = 400;

/// More events than these are too many to be told apart on a printed page.
const PAPER_MAX: u64 = 260;

/// Of so many turning points at most, the newest, a dense diagram shows each.
const TURNING_MAX: usize = 60;

/// Reads windows of a run, and knows from one to the next what need not be looked up again.
#[derive(Default)]
pub struct DiagramReader {
    /// How each role is drawn.
    looks: BTreeMap<&'static str, Look>,
    dense: bool,
    /// Turning points that were read, and of which run.
    turning: BTreeMap<StepIndex, Rc<Step>>,
    run: Option<RunId>,
}

impl DiagramReader {
    /// The time from `from` to `to` as a diagram. The session stays where it is; `scene` is its present
    /// one.
    pub fn read(&mut self, session: &mut Session, scene: &Scene, from: Time, to: Time) -> Diagram {
        let range = session.marks().between(from, to);
        let events = range.end - range.start;
        self.dense = events >= if self.dense { DENSE_UNTIL } else { DENSE_FROM };
        match self.dense {
            true => self.read_dense(session, scene, (from, to), range),
            false => self.read_each(session, scene, (from, to), range),
        }
    }

    /// The same for a printed page, which has less room, with what is known after these steps.
    pub fn read_for_paper(
        &mut self,
        session: &mut Session,
        scene: &Scene,
        window: (Time, Time),
        steps: Range<StepIndex>,
    ) -> Diagram {
        match steps.end - steps.start > PAPER_MAX {
            true => self.read_dense(session, scene, window, steps),
            false => self.read_each(session, scene, window, steps),
        }
    }

    /// How much happens, and each turning point.
    fn read_dense(
        &mut self,
        session: &mut Session,
        scene: &Scene,
        (from, to): (Time, Time),
        steps: Range<StepIndex>,
    ) -> Diagram {
        self.know(scene);
        let steps = self.turning(session, steps);
        self.learn(session, &steps);
        let nodes: Vec<_> = scene.nodes.iter().map(|node| node.id).collect();
        let density = Density::new(session.marks(), from, to, &nodes);
        Diagram {
            density: Some(density),
            ..Diagram::without_slants(from, to, scene, &steps, &self.looks)
        }
    }

    /// The same with each event of these steps, however many they are.
    pub fn read_each(
        &mut self,
        session: &mut Session,
        scene: &Scene,
        (from, to): (Time, Time),
        steps: Range<StepIndex>,
    ) -> Diagram {
        self.know(scene);
        let steps = session.steps(steps);
        self.learn(session, &steps);
        Diagram::new(from, to, scene, &steps, &self.looks)
    }

    /// The newest turning points among these steps, in order.
    fn turning(&mut self, session: &mut Session, range: Range<StepIndex>) -> Vec<Rc<Step>> {
        let run = Some(session.run_id());
        if self.run != run {
            self.turning.clear();
            self.run = run;
        }
        self.turning.retain(|step, _| range.contains(step));
        let marks = session.marks().range(range).filter(|(_, mark)| mark.turning);
        let all: Vec<StepIndex> = marks.map(|(step, _)| step).collect();
        let newest = &all[all.len().saturating_sub(TURNING_MAX)..];
        let mut read = |&index: &StepIndex| {
            if let Some(step) = self.turning.get(&index) {
                return Some(step.clone());
            }
            let step = session.step_at(index)?;
            self.turning.insert(index, step.clone());
            Some(step)
        };
        newest.iter().filter_map(&mut read).collect()
    }

    fn know(&mut self, scene: &Scene) {
        for node in &scene.nodes {
            self.looks.insert(node.view.role, node.view.look);
        }
    }

    /// How a role is drawn is in the scene only: looks at the moment after a node took a new one.
    fn learn(&mut self, session: &mut Session, steps: &[Rc<Step>]) {
        let here = (session.position(), session.clock());
        for step in steps {
            let unknown = step.changes.iter().any(|change| match (change.field, &change.new) {
                ("role", Value::Word(role)) => !self.looks.contains_key(role),
                _ => false,
            });
            if unknown {
                session.seek_step(step.index + 1);
                self.know(&session.scene());
            }
        }
        if session.position() != here.0 {
            session.back_to(here);
        }
    }
}

//! Builds diagrams from windows of a session's run.

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use faultline_play::{RunId, Session};
use faultline_sim::{Look, Scene, Step, StepIndex, Time, Value};

use super::density::Density;
use super::diagram::Diagram;

/// Number of events in a window at which the diagram switches from individual messages to message counts. It switches
/// back only below the lower threshold `LEAVE_DENSE_MODE_EVENTS`, which prevents flickering.
const ENTER_DENSE_MODE_EVENTS: u64 = 600;
const LEAVE_DENSE_MODE_EVENTS: u64 = 400;

/// Maximum number of events that can be distinguished on a printed page.
const PRINTED_EVENTS_MAX: u64 = 260;

/// Maximum number of turning points in a dense diagram. The newest are kept.
const TURNING_POINTS_MAX: usize = 60;

/// Builds the diagrams of successive windows of a run, and caches what they have in common.
#[derive(Default)]
pub struct DiagramReader {
    /// The visual style of each role seen so far.
    role_looks: BTreeMap<&'static str, Look>,
    is_dense: bool,
    /// The steps that are turning points, by index. The cache is cleared when the run changes.
    turning_point_cache: BTreeMap<StepIndex, Rc<Step>>,
    cached_run_id: Option<RunId>,
}

impl DiagramReader {
    /// Returns the diagram of the time window between `from` and `to`. `scene` is the session's current scene. The
    /// session's position is unchanged afterwards.
    pub fn read(&mut self, session: &mut Session, scene: &Scene, from: Time, to: Time) -> Diagram {
        let range = session.marks().between(from, to);
        let events = range.end - range.start;
        self.is_dense =
            events >= if self.is_dense { LEAVE_DENSE_MODE_EVENTS } else { ENTER_DENSE_MODE_EVENTS };
        if self.is_dense {
            self.read_dense(session, scene, (from, to), range)
        } else {
            self.read_each(session, scene, (from, to), range)
        }
    }

    /// Like [`read`](DiagramReader::read), for a printed page, which has less space. It shows only the given steps.
    pub(crate) fn read_for_paper(
        &mut self,
        session: &mut Session,
        scene: &Scene,
        window: (Time, Time),
        steps: Range<StepIndex>,
    ) -> Diagram {
        if steps.end - steps.start > PRINTED_EVENTS_MAX {
            self.read_dense(session, scene, window, steps)
        } else {
            self.read_each(session, scene, window, steps)
        }
    }

    /// Returns a diagram with message counts and turning points.
    fn read_dense(
        &mut self,
        session: &mut Session,
        scene: &Scene,
        (from, to): (Time, Time),
        steps: Range<StepIndex>,
    ) -> Diagram {
        self.record_role_looks(scene);
        let steps = self.turning_points(session, steps);
        self.learn_new_roles(session, &steps);
        let nodes: Vec<_> = scene.nodes.iter().map(|node| node.id).collect();
        let density = Density::new(session.marks(), from, to, &nodes);
        Diagram {
            density: Some(density),
            ..Diagram::without_slants(from, to, scene, &steps, &self.role_looks)
        }
    }

    /// Returns a diagram with the individual events of these steps, however dense they are.
    pub(crate) fn read_each(
        &mut self,
        session: &mut Session,
        scene: &Scene,
        (from, to): (Time, Time),
        steps: Range<StepIndex>,
    ) -> Diagram {
        self.record_role_looks(scene);
        let steps = session.steps(steps);
        self.learn_new_roles(session, &steps);
        Diagram::new(from, to, scene, &steps, &self.role_looks)
    }

    /// Returns the newest turning points among these steps, in order.
    fn turning_points(&mut self, session: &mut Session, range: Range<StepIndex>) -> Vec<Rc<Step>> {
        let run = Some(session.run_id());
        if self.cached_run_id != run {
            self.turning_point_cache.clear();
            self.cached_run_id = run;
        }

        self.turning_point_cache.retain(|step, _| range.contains(step));
        let marks = session.marks().range(range).filter(|(_, mark)| mark.turning);
        let all: Vec<StepIndex> = marks.map(|(step, _)| step).collect();
        let newest = &all[all.len().saturating_sub(TURNING_POINTS_MAX)..];
        let mut read = |&index: &StepIndex| {
            if let Some(step) = self.turning_point_cache.get(&index) {
                return Some(step.clone());
            }
            let step = session.step_at(index)?;
            self.turning_point_cache.insert(index, step.clone());
            Some(step)
        };

        newest.iter().filter_map(&mut read).collect()
    }

    fn record_role_looks(&mut self, scene: &Scene) {
        for node in &scene.nodes {
            self.role_looks.insert(node.view.role, node.view.look);
        }
    }

    /// Records the visual style of each role that first appears in these steps. Only scenes contain the styles, so this
    /// method seeks to just after each step that introduces a role, and finally returns to the original position.
    fn learn_new_roles(&mut self, session: &mut Session, steps: &[Rc<Step>]) {
        let here = (session.position(), session.clock());
        for step in steps {
            let unknown = step.changes.iter().any(|change| match (change.field, &change.new) {
                ("role", Value::Word(role)) => !self.role_looks.contains_key(role),
                _ => false,
            });
            if unknown {
                session.seek_step(step.index + 1);
                self.record_role_looks(&session.scene());
            }
        }

        if session.position() != here.0 {
            session.back_to(here);
        }
    }
}

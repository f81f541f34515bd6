//! Queries about the picture of one moment, for a lab's own tests.

use std::any::Any;

use faultline_course::lesson::Spotlight;
use faultline_diagrams::ring_picture::any_picture;
use faultline_kit::Lab;
use faultline_picture::{Mark, MarkShape, Picture, Rect, Subject, subject_of};
use faultline_play::{STEPS_PER_MOVE_MAX, Script, Session};
use faultline_sim::stage::{Key, Sign};
use faultline_sim::{NodeId, Scene};

/// The last scene of a script, and its picture on a desktop screen.
pub struct Drawn {
    /// The last scene.
    pub scene: Scene,
    picture: Picture,
}

impl Drawn {
    /// Runs a script whose lines are separated by semicolons. Panics if the script is invalid.
    pub fn after(lines: &str) -> Drawn {
        let script: Script =
            lines.replace("; ", "\n").parse().unwrap_or_else(|error| panic!("{error}\n{lines}"));
        let mut session = Session::play_script(&script).expect("the setup is valid");
        session.follow_script(STEPS_PER_MOVE_MAX);
        Drawn::of(&session)
    }

    pub(crate) fn of(session: &Session) -> Drawn {
        Drawn::of_scene(session.lab(), session.scene())
    }

    pub(crate) fn of_scene(lab: &Lab, scene: Scene) -> Drawn {
        Drawn::new(lab, scene, (1_376.0, 536.0))
    }

    /// Draws a session's scene on a stage of this size.
    pub(crate) fn in_area(session: &Session, size: (f64, f64)) -> Drawn {
        Drawn::new(session.lab(), session.scene(), size)
    }

    pub(crate) fn new(lab: &Lab, scene: Scene, size: (f64, f64)) -> Drawn {
        Drawn { picture: any_picture(lab, &scene, size), scene }
    }

    /// Returns the frames that the page draws for a spotlight.
    pub(crate) fn frames(&self, spotlight: &Spotlight) -> Vec<Rect> {
        self.picture.spotlights(&|key| spotlight.is_highlighted(key))
    }

    /// Returns the facts that the lab draws. Panics if they have another type.
    #[track_caller]
    pub fn subject<S: Subject>(&self) -> &S {
        let subject: &dyn Any = subject_of(&self.scene).expect("the lab draws its picture");
        subject.downcast_ref().expect("the subject has this type")
    }

    /// Returns the marks of the wide layout.
    pub fn marks(&self) -> &[Mark] {
        &self.picture.marks
    }

    /// Returns the texts of the wide layout.
    pub fn texts(&self) -> impl Iterator<Item = &str> {
        self.marks().iter().filter_map(|mark| match &mark.ink {
            MarkShape::Text { text, .. } => Some(text.as_str()),
            _ => None,
        })
    }

    /// Returns whether a stream of requests is drawn to the right of a node. Panics if the node is not in the picture.
    #[track_caller]
    pub fn has_traffic_beyond(&self, node: NodeId) -> bool {
        let area = self.picture.areas.iter().find(|(key, _)| *key == Key::node(node));
        let right = area.unwrap_or_else(|| panic!("{node} is not in the picture")).1.right;
        self.marks().iter().any(|mark| mark.key.0.0 == "stream" && mark.at.x > right)
    }

    /// Returns whether a node has this badge.
    pub fn has_badge(&self, node: NodeId, badge: Sign) -> bool {
        let mut own = self.marks().iter().filter(|mark| mark.key.0 == Key::node(node));
        own.any(|mark| matches!(mark.ink, MarkShape::Sign { sign, .. } if sign == badge))
    }
}

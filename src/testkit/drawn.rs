//! Queries about the picture of one moment, for a lab's own tests.

use faultline_draw::stage::{
    Key, MarkShape, Part, PartKind, Picture, Sign, Stream, fit_to_area_with_names,
};
use faultline_play::{STEPS_PER_MOVE_MAX, Script, Session};
use faultline_sim::{NodeId, Scene};

/// The last scene of a script, and its picture on a desktop screen.
#[non_exhaustive]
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
        let scene = session.scene();
        let picture = fit_to_area_with_names(script.setup.lab(), &scene, None, (1_376.0, 520.0));
        Drawn { scene, picture }
    }

    /// Returns all parts of the wide layout, including nested parts, in reading order.
    pub fn parts(&self) -> Vec<&Part> {
        let (mut parts, mut pending) = (Vec::new(), Vec::from_iter(&self.scene.stage.parts));
        pending.reverse();
        while let Some(part) = pending.pop() {
            parts.push(part);
            pending.extend(part.children(false).into_iter().rev());
        }
        parts
    }

    /// Returns the content of the part with this key. Panics if there is none.
    #[track_caller]
    pub fn part(&self, key: Key) -> &PartKind {
        let part = self.parts().into_iter().find(|part| part.key == key);
        &part.unwrap_or_else(|| panic!("the picture has no part {key:?}")).what
    }

    /// Returns the streams of all lanes, in reading order.
    pub fn streams(&self) -> Vec<&Stream> {
        let streams = self.parts().into_iter().flat_map(|part| match &part.what {
            PartKind::Lane(lane) => &lane.streams[..],
            _ => &[],
        });
        streams.collect()
    }

    /// Returns whether a stream of requests is drawn to the right of a node. Panics if the node is not in the picture.
    #[track_caller]
    pub fn has_traffic_beyond(&self, node: NodeId) -> bool {
        let area = self.picture.areas.iter().find(|(key, _)| *key == Key::node(node));
        let right = area.unwrap_or_else(|| panic!("{node} is not in the picture")).1.right;
        self.picture.marks.iter().any(|mark| mark.key.0.0 == "stream" && mark.at.x > right)
    }

    /// Returns whether a node has this badge.
    pub fn has_badge(&self, node: NodeId, badge: Sign) -> bool {
        let mut own = self.picture.marks.iter().filter(|mark| mark.key.0 == Key::node(node));
        own.any(|mark| matches!(mark.ink, MarkShape::Sign { sign, .. } if sign == badge))
    }
}

//! The scale and orientation of a picture.

use faultline_kit::Lab;
use faultline_sim::stage::{Key, Tone};
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, NodeId, Scene, tr};

use crate::palette::{Paint, palette};
use crate::text_metrics;

/// Minimum size of any text, in CSS pixels.
pub(crate) const FONT_SIZE_MIN: f64 = 12.0;

/// The scene, scale and orientation of one picture.
#[derive(Clone, Copy)]
pub(crate) struct Style<'a> {
    /// The lab that provides the nodes' display names.
    pub lab: &'a Lab,
    pub scene: &'a Scene,
    /// The factor by which all lengths are multiplied. At scale 1, the lengths suit an area of about 1376 by 540
    /// pixels.
    pub scale: f64,
    pub is_upright: bool,
    /// The width inside the margins.
    pub width: f64,
    pub is_playing: bool,
    /// The smallest font size, which is [`FONT_SIZE_MIN`] once the picture is on screen.
    pub least_font: f64,
}

/// The size, weight and colour of a text.
#[derive(Clone, Copy)]
pub(crate) struct Font {
    pub size: f64,
    pub bold: bool,
    pub paint: Paint,
}

impl<'a> Style<'a> {
    /// Converts a length to this scale.
    pub fn scaled(&self, length: f64) -> f64 {
        length * self.scale
    }

    pub fn font(&self, size: f64, bold: bool, paint: Paint) -> Font {
        Font { size: self.scaled(size).max(self.least_font), bold, paint }
    }

    /// Returns the font for short labels.
    pub(crate) fn label_font(&self, tone: Tone) -> Font {
        self.font(15.5, true, palette(tone).text)
    }

    /// Returns the node that the part with this key represents, if any.
    pub(crate) fn node_with_key(&self, key: Key) -> Option<&'a SceneNode> {
        self.scene.nodes.iter().find(|node| Key::node(node.id) == key)
    }

    /// Returns the accessible name of a node's part: its `description`, with the node's name unless it has it already.
    pub fn describe_node(&self, node: NodeId, description: String) -> String {
        let name = self.lab.node_name(node);
        if description.is_empty() {
            if self.has_name(node) { name } else { tr!("Node {node}") }
        } else if description.to_lowercase().contains(&name.to_lowercase()) {
            description
        } else {
            tr!("{description} ({name})")
        }
    }

    pub fn has_name(&self, node: NodeId) -> bool {
        self.lab.node_name(node) != node.to_string()
    }

    pub(crate) fn is_node_down(&self, key: Key) -> bool {
        key.0 == "node"
            && self.node_with_key(key).is_some_and(|node| node.condition == Condition::Down)
    }
}

impl Font {
    pub fn width(&self, text: &str) -> f64 {
        text_metrics::width(text, self.size, self.bold)
    }

    pub(crate) fn line_height(&self) -> f64 {
        self.size * 1.32
    }

    pub(crate) fn with_paint(self, paint: Paint) -> Font {
        Font { paint, ..self }
    }
}

//! The sheet on which a lab draws.

mod objects;
mod parts;
mod shapes;
mod text;
mod traffic;

use std::ops::Range;

use faultline_kit::Lab;
use faultline_kit::scene::SceneExt;
use faultline_sim::{Condition, NodeId, Scene, SharedSort, language};

pub use shapes::{Brush, fill, stroke};
pub(crate) use text::Origin;
pub use text::{TextStyle, bold, regular};

use crate::canvas::Canvas;
use crate::style::{FONT_SIZE_MIN, Style};
use crate::subject::subject_of;
use crate::{Key, Layout, Point, Rect, xywh};

/// A drawing surface of its [layout's size](Layout::size), with the origin at the top left. Later shapes cover earlier
/// ones. The finished sheet is scaled to the available space.
pub struct Sheet<'a> {
    pub(crate) canvas: Canvas<'a>,
    layout: Layout,
    /// The marks that were drawn within each named part, including those of nested parts.
    part_marks: Vec<(Key, Range<usize>)>,
    /// The paths whose messages are drawn last, above everything else.
    links: Vec<Link>,
    /// The icon that was drawn last. A crowd repeats one icon hundreds of times.
    last_icon: Option<shapes::Icon>,
}

struct Link {
    ends: (NodeId, NodeId),
    /// The path of the messages, which is empty if they are hidden.
    path: Vec<Point>,
    is_two_way: bool,
    has_stream: bool,
}

impl<'a> Sheet<'a> {
    /// Returns an empty sheet for display at this scale.
    pub(crate) fn blank(
        lab: &'a Lab,
        scene: &'a Scene,
        layout: Layout,
        scale: f64,
        is_playing: bool,
    ) -> Sheet<'a> {
        let (width, height) = layout.size();
        let style = Style {
            lab,
            scene,
            scale: layout.pick(1.0, 0.76, 0.76),
            is_upright: layout == Layout::Upright,
            width,
            is_playing,
            least_font: FONT_SIZE_MIN / scale.min(1.0),
        };

        let canvas = Canvas::new(style, xywh(0.0, 0.0, width, height).inset(4.0));
        Sheet { canvas, layout, part_marks: Vec::new(), links: Vec::new(), last_icon: None }
    }

    /// Draws a scene's subject for display at this scale.
    pub(crate) fn drawn(
        lab: &'a Lab,
        scene: &'a Scene,
        layout: Layout,
        scale: f64,
        is_playing: bool,
    ) -> Sheet<'a> {
        let mut sheet = Sheet::blank(lab, scene, layout, scale, is_playing);
        if let Some(subject) = subject_of(scene) {
            subject.draw(&mut sheet);
        }
        if let Some(keys) = &scene.shown_parts {
            sheet.keep_only(keys);
        }

        if language::current().is_some() {
            sheet.fit_translation();
        }

        let first_message = sheet.canvas.marks.len();
        for link in sheet.links.iter().filter(|link| !link.path.is_empty()) {
            sheet.canvas.draw_messages(&link.path, link.ends, link.has_stream, link.is_two_way);
        }

        // Dots pass beneath the labels of other messages.
        sheet.canvas.marks[first_message..]
            .shared_sort_by_key(|mark| !matches!(mark.ink, crate::MarkShape::Dot { .. }));
        sheet.canvas.draw_condition_badges();
        sheet
    }

    /// Fits the texts before the messages look for free places. The badges are drawn only to find out where they will be.
    fn fit_translation(&mut self) {
        let area = self.area();
        let canvas = &mut self.canvas;
        let mark_count = canvas.marks.len();
        let text_count = canvas.text_areas.len();
        canvas.draw_condition_badges();
        let badges = canvas.marks.split_off(mark_count);
        canvas.text_areas.truncate(text_count);
        canvas.fit_texts(area, &badges);
    }

    /// Returns the argument for the sheet's layout.
    pub fn pick<T>(&self, wide: T, compact: T, upright: T) -> T {
        self.layout.pick(wide, compact, upright)
    }

    /// Returns whether the layout is [`Layout::Wide`].
    pub fn is_wide(&self) -> bool {
        self.layout == Layout::Wide
    }

    /// Returns whether the layout is [`Layout::Upright`].
    pub fn is_upright(&self) -> bool {
        self.layout == Layout::Upright
    }

    /// Returns the area of the whole sheet.
    pub fn area(&self) -> Rect {
        let (width, height) = self.layout.size();
        xywh(0.0, 0.0, width, height)
    }

    /// Returns the scene, with its nodes, links and messages.
    pub fn scene(&self) -> &'a Scene {
        self.canvas.style.scene
    }

    /// Returns the simulated time in seconds. Derive all motion from it, so that rewinding reverses the motion.
    pub fn seconds(&self) -> f64 {
        self.scene().time.0 as f64 / 1e6
    }

    /// Returns whether a node is up, paused or down. A node that has not started yet counts as up.
    pub fn condition(&self, node: NodeId) -> Condition {
        self.scene().node(node).map_or(Condition::Up, |node| node.condition)
    }

    /// Returns the node that the learner has selected.
    pub fn selected_node(&self) -> Option<NodeId> {
        self.scene().drawing.as_ref()?.selected_node()
    }

    /// Returns false while a lesson asks for a prediction. Forecasts and explanations must then be left out.
    pub fn is_revealed(&self) -> bool {
        !self.scene().is_concealed
    }
}

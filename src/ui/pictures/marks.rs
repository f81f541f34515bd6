//! Keeps SVG elements equal to the marks of a picture. Most frames change a few of several hundred marks, so this
//! compares the marks themselves, without a virtual DOM.

use std::collections::BTreeSet;

use web_sys::Element;

use faultline_picture::{Key, Mark, MarkShape, Outline, Point, svg, xy};

use crate::browser;
use crate::number::px;

/// The kinds of marks that move with a CSS transition. Others, such as messages, already move with simulated time.
const GLIDING_KINDS: [&str; 4] = ["request", "coin", "knob", "runner"];

/// The number of updates after which a mark that has stopped moving loses its transform.
const UPDATES_TO_REST: u32 = 20;

/// A group with one child for each mark.
pub struct MarkLayer {
    pub root: Element,
    shapes: Vec<Shape>,
}

struct Shape {
    element: Element,
    mark: Mark,
    /// The position at which the markup is drawn. A mark has a transform only while it moves, because each one adds to
    /// the cost of painting every frame.
    origin: Point,
    /// The number of updates since the mark last moved.
    still_updates: u32,
}

impl MarkLayer {
    pub fn new() -> MarkLayer {
        MarkLayer { root: new_group(), shapes: Vec::new() }
    }

    pub fn show(&mut self, marks: &[Mark]) {
        if !self.shapes.iter().map(|it| identity(&it.mark)).eq(marks.iter().map(identity)) {
            self.arrange(marks);
        }
        self.shapes.iter_mut().zip(marks).for_each(|(shape, mark)| shape.update(mark));
    }

    /// Removes, adds and reorders elements, until each mark has its own.
    fn arrange(&mut self, marks: &[Mark]) {
        let wanted: BTreeSet<_> = marks.iter().map(identity).collect();
        self.shapes
            .extract_if(.., |it| !wanted.contains(&identity(&it.mark)))
            .for_each(|it| it.element.remove());
        for (index, mark) in marks.iter().enumerate() {
            let shape = match self.shapes[index..]
                .iter()
                .position(|it| identity(&it.mark) == identity(mark))
            {
                Some(0) => continue,
                Some(distance) => self.shapes.remove(index + distance),
                None => Shape::new(mark),
            };

            let _ = self
                .root
                .insert_before(&shape.element, self.shapes.get(index).map(|it| &*it.element));
            self.shapes.insert(index, shape);
        }

        self.shapes.drain(marks.len()..).for_each(|it| it.element.remove());
    }
}

impl Shape {
    fn new(mark: &Mark) -> Shape {
        let glides = glides(mark);
        let shape = Shape {
            element: new_group(),
            mark: mark.clone(),
            origin: if glides { xy(0.0, 0.0) } else { mark.at },
            still_updates: 0,
        };

        let _ = shape.element.set_attribute("data-part", mark.key.0.0);
        let _ = shape.element.set_attribute("data-key", &mark.key.0.1.to_string());
        shape.draw();
        if glides {
            let _ = shape.element.set_attribute(
                "class",
                if mark.key.0.0 == "request" { "glides queued" } else { "glides" },
            );
            shape.place();
        }
        shape
    }

    fn update(&mut self, mark: &Mark) {
        let has_moved = self.mark.at != mark.at;
        let has_changed = self.mark.ink != mark.ink;
        self.mark.at = mark.at;
        if has_changed {
            let last = std::mem::replace(&mut self.mark.ink, mark.ink.clone());
            match (&last, &mark.ink, self.element.first_element_child()) {
                // A growing line keeps its element.
                (MarkShape::Outline(last), MarkShape::Outline(next), Some(path))
                    if has_same_style(last, next) && path.next_element_sibling().is_none() =>
                {
                    let mut data = String::new();
                    svg::outline_path(&mut data, (self.origin.x, self.origin.y), next);
                    let _ = path.set_attribute("d", &data);
                }
                _ => self.draw(),
            }
        }

        if has_moved || has_changed && matches!(mark.ink, MarkShape::Arm { .. }) {
            self.place();
        }

        self.still_updates = if has_moved { 0 } else { self.still_updates.saturating_add(1) };
        if self.still_updates == UPDATES_TO_REST && self.origin != mark.at && !glides(mark) {
            self.origin = mark.at;
            self.draw();
            let _ = self.element.remove_attribute("transform");
        }
    }

    fn draw(&self) {
        let mut mark = Mark { at: self.origin, ..self.mark.clone() };
        let mut markup = String::new();
        if let MarkShape::Arm { degrees, .. } = &mut mark.ink {
            *degrees = 0.0;
        }

        svg::mark(&mut markup, &mark);
        // Setting `innerHTML` would make Chromium restyle everything that a `:has()` rule can affect.
        while let Some(child) = self.element.first_element_child() {
            child.remove();
        }
        let _ = self.element.insert_adjacent_html("beforeend", &markup);
    }

    fn place(&self) {
        let mut transform = format!(
            "translate({} {})",
            px(self.mark.at.x - self.origin.x),
            px(self.mark.at.y - self.origin.y)
        );
        if let MarkShape::Arm { degrees, .. } = self.mark.ink {
            transform += &format!(" rotate({})", px(degrees));
        }
        let _ = self.element.set_attribute("transform", &transform);
    }
}

fn glides(mark: &Mark) -> bool {
    matches!(mark.ink, MarkShape::Arm { .. }) || GLIDING_KINDS.contains(&mark.key.0.0)
}

fn has_same_style(one: &Outline, other: &Outline) -> bool {
    let style = |it: &Outline| (it.fill, it.edge, it.thick, it.dashed, it.opacity);
    style(one) == style(other)
}

/// A badge that appears or vanishes renumbers the later marks of its part. A text or a lever must not glide from the
/// badge's position.
fn identity(mark: &Mark) -> (u16, u8, Key) {
    let role = match mark.ink {
        MarkShape::Text { bold, .. } => u8::from(bold),
        MarkShape::Arm { .. } => 2,
        _ => 3,
    };
    (mark.key.1, role, mark.key.0)
}

fn new_group() -> Element {
    browser::document()
        .create_element_ns(Some("http://www.w3.org/2000/svg"), "g")
        .expect("the name is valid")
}

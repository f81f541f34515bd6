//! Carries a lab's own picture from its [`Spec`](crate::Spec) to the [`Scene`].

use std::any::Any;
use std::fmt;
use std::panic::RefUnwindSafe;
use std::rc::Rc;

use super::Part;
use crate::{NodeId, Scene};

/// The facts that a lab draws at one instant. `faultline_picture::drawing` creates it.
#[derive(Clone)]
pub struct Drawing {
    content: Rc<dyn DrawingContent>,
    selected_node: Option<NodeId>,
}

/// The content of a [`Drawing`]. The simulator does not know how it is drawn.
pub trait DrawingContent: Any + RefUnwindSafe {
    /// Returns whether `other` has the same type and the same facts.
    fn equals(&self, other: &dyn Any) -> bool;

    /// Returns parts that describe the drawing, for the methods of [`Stage`](super::Stage).
    fn outline(&self) -> Vec<Part>;
}

impl Drawing {
    /// Wraps the content.
    pub fn new(content: Rc<dyn DrawingContent>) -> Drawing {
        Drawing { content, selected_node: None }
    }

    /// Returns the content.
    pub fn content(&self) -> &dyn Any {
        &*self.content
    }

    /// Returns the node that the learner has selected.
    pub fn selected_node(&self) -> Option<NodeId> {
        self.selected_node
    }
}

impl PartialEq for Drawing {
    fn eq(&self, other: &Drawing) -> bool {
        self.selected_node == other.selected_node && self.content.equals(other.content())
    }
}

impl Eq for Drawing {}

impl fmt::Debug for Drawing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Drawing")
    }
}

impl Scene {
    /// Returns whether the lab has a picture of its own. Otherwise its nodes are drawn in a ring.
    #[doc(hidden)]
    pub fn has_picture(&self) -> bool {
        !self.stage.parts.is_empty()
    }

    /// Returns the lab's own picture, if it draws one.
    pub fn drawing(&self) -> Option<&Drawing> {
        if self.has_picture() { self.drawing.as_ref() } else { None }
    }

    /// Returns the facts that a lab without a picture of its own draws beside its ring.
    #[doc(hidden)]
    pub fn ring_drawing(&self) -> Option<&Drawing> {
        if self.has_picture() { None } else { self.drawing.as_ref() }
    }

    /// Tells the lab's own picture which node the learner has selected.
    pub fn select_in_drawing(&mut self, node: NodeId) {
        if let Some(drawing) = &mut self.drawing {
            drawing.selected_node = Some(node);
        }
    }

    /// Sets the lab's own picture, and replaces the stage's parts with its outline.
    pub fn set_drawing(&mut self, drawing: Drawing) {
        self.stage.parts = drawing.content.outline();
        self.drawing = Some(drawing);
    }
}

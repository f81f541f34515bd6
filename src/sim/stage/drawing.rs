//! Carries a lab's own picture from its [`Spec`](crate::Spec) to the [`Scene`].

use std::any::Any;
use std::fmt;
use std::panic::RefUnwindSafe;
use std::rc::Rc;

use super::{Look, StagedRequest};
use crate::language::translate;
use crate::{NodeId, Scene, tr};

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

    /// Returns the name and state of each main object, for screen readers.
    fn table(&self) -> Vec<(String, String)> {
        Vec::new()
    }

    /// Returns the selectable requests and their states, in reading order.
    fn requests(&self) -> Vec<(StagedRequest, Look)> {
        Vec::new()
    }

    /// Returns whether the content shows peers and their links, so that a partition is visible.
    fn shows_network(&self) -> bool {
        false
    }

    /// Returns whether the content is drawn beside the ring of nodes, instead of replacing it.
    fn keeps_ring(&self) -> bool {
        false
    }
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
    pub fn has_picture(&self) -> bool {
        self.drawing.as_ref().is_some_and(|it| !it.content.keeps_ring())
    }

    /// Returns the content of the drawing, if it has this type.
    pub fn drawn<T: DrawingContent>(&self) -> Option<&T> {
        self.drawing.as_ref()?.content().downcast_ref()
    }

    /// Returns whether a partition is visible in the picture or the ring.
    pub fn shows_network(&self) -> bool {
        self.drawing.as_ref().is_none_or(|it| it.content.shows_network())
    }

    /// Returns the selectable requests of the picture and their states, in reading order.
    pub fn drawn_requests(&self) -> Vec<(StagedRequest, Look)> {
        self.drawing.as_ref().map(|it| it.content.requests()).unwrap_or_default()
    }

    /// Describes the picture: the name and state of each main object, and then the number of requests in each state.
    pub fn table(&self) -> Vec<(String, String)> {
        let rows = self.drawing.iter().flat_map(|it| it.content.table());
        let mut rows: Vec<_> = rows
            .map(|(name, state)| if name.is_empty() { (state, name) } else { (name, state) })
            .filter(|(name, _)| !name.is_empty())
            .collect();

        let requests = self.drawn_requests();
        let counts = Look::ALL.iter().filter_map(|look| {
            let count = requests.iter().filter(|it| it.1 == *look).count() as u64;
            let state = translate(look.word());
            // Translators: the number of requests in a state such as "waiting". "{state}: {count}" avoids agreement.
            (count > 0).then(|| tr!("{count} {state}"))
        });

        let counts: Vec<String> = counts.collect();
        rows.extend((!counts.is_empty()).then(|| (String::new(), counts.join(", "))));
        rows
    }

    /// Tells the lab's own picture which node the learner has selected.
    pub fn select_in_drawing(&mut self, node: NodeId) {
        if let Some(drawing) = &mut self.drawing {
            drawing.selected_node = Some(node);
        }
    }
}

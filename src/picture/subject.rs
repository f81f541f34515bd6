//! The facts that a lab draws.

use std::any::Any;
use std::panic::RefUnwindSafe;
use std::rc::Rc;

use faultline_sim::Scene;
use faultline_sim::stage::DrawingContent;

use crate::{Drawing, Look, Sheet, StagedRequest};

/// The facts of one instant, as plain data that can draw itself.
///
/// Every scene collects the facts, but few scenes are drawn. Leave geometry and wording to [`draw`](Subject::draw).
pub trait Subject: Any + RefUnwindSafe {
    /// Draws the picture in the sheet's layout.
    fn draw(&self, sheet: &mut Sheet);

    /// Returns the name and state of each main object, for screen readers. A lesson shows these rows while its question
    /// is open, so they must contain no forecast.
    fn table(&self) -> Vec<(String, String)>;

    /// Returns the selectable requests, in the order in which the arrow keys visit them.
    fn requests(&self) -> Vec<(StagedRequest, Look)> {
        Vec::new()
    }

    /// Returns whether the picture shows a network of peers. The dock then offers to split it.
    fn shows_network(&self) -> bool {
        false
    }
}

/// A subject of any type.
struct AnySubject {
    subject: Box<dyn Subject>,
    equals: fn(&dyn Any, &dyn Any) -> bool,
}

/// Wraps a subject for [`Spec::drawing`](faultline_sim::Spec::drawing).
pub fn drawing<S: Subject + PartialEq>(subject: S) -> Drawing {
    let equals = |a: &dyn Any, b: &dyn Any| a.downcast_ref::<S>() == b.downcast_ref::<S>();
    Drawing::new(Rc::new(AnySubject { subject: Box::new(subject), equals }))
}

/// Returns the subject of a scene's drawing.
pub fn subject_of(scene: &Scene) -> Option<&dyn Subject> {
    Some(&*scene.drawn::<AnySubject>()?.subject)
}

impl DrawingContent for AnySubject {
    fn equals(&self, other: &dyn Any) -> bool {
        let other = other.downcast_ref::<AnySubject>();
        other.is_some_and(|other| (self.equals)(&*self.subject, &*other.subject))
    }

    fn table(&self) -> Vec<(String, String)> {
        self.subject.table()
    }

    fn requests(&self) -> Vec<(StagedRequest, Look)> {
        self.subject.requests()
    }

    fn shows_network(&self) -> bool {
        self.subject.shows_network()
    }
}

//! Drags on a stage: a stroke that cuts, and a node that is carried across a crack. The controller decides what a drag
//! means. This module follows the pointer, and shows the preview without rendering any component.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, PointerEvent};
use yew::prelude::*;

use faultline_controller::Shared;
use faultline_controller::hands::{Board, Gesture, Limits};
use faultline_kit::Lab;
use faultline_picture::{Point, xy};
use faultline_sim::{NodeId, Scene};

use crate::browser;
use crate::number::px;
use crate::pictures::MarkLayer;
use crate::state::{Edit, Msg, NoticeMsg};

/// How far the pointer moves before a press is a drag, and between two points of a stroke, in pixels.
const STEP: f64 = 7.0;
/// A longer stroke goes straight on from here.
const POINTS_MAX: usize = 1_000;

/// What a drag on a stage may do.
#[derive(Clone, Default, PartialEq)]
pub struct Hands {
    pub limits: Limits,
    /// Whether a finger draws too. Otherwise it only carries nodes across a crack, and scrolls the page.
    pub is_armed: bool,
}

/// Returns the class of a stage on which a finger draws, or carries nodes.
pub fn touch_class(hands: Option<&Hands>, board: &Board) -> Option<&'static str> {
    if hands?.is_armed { Some("is-armed") } else { board.has_crack().then_some("is-split") }
}

/// Properties of [`Gestures`].
#[derive(Clone, PartialEq, Properties)]
pub struct GesturesProps {
    pub lab: &'static Lab,
    pub scene: Shared<Scene>,
    pub board: Board,
    pub hands: Hands,
    pub dispatch: Callback<Msg>,
}

/// The layer of a stage that shows a drag.
#[component]
pub fn Gestures(props: &GesturesProps) -> Html {
    let overlay = use_node_ref();
    let state = use_mut_ref(|| State {
        props: props.clone(),
        drag: None,
        is_pen: false,
        layer: MarkLayer::new(),
    });
    // The run may move on during a drag.
    state.borrow_mut().props = props.clone();
    state.borrow_mut().show();

    use_effect_with((), {
        let state = state.clone();
        let overlay = overlay.clone();
        move |()| {
            let listeners = overlay.cast().and_then(|overlay| listen(&overlay, &state));
            move || drop(listeners)
        }
    });

    let (width, height) = props.board.size;
    let marks = state.borrow().layer.root.clone();
    html! {
        <svg
            class="gesture"
            ref={overlay}
            viewBox={format!("0 0 {} {}", px(width), px(height))}
            aria-hidden="true"
        >
            { Html::VRef(marks.into()) }
        </svg>
    }
}

struct State {
    props: GesturesProps,
    drag: Option<Drag>,
    /// Whether the latest press was a pen's.
    is_pen: bool,
    layer: MarkLayer,
}

struct Drag {
    pointer: i32,
    picked: Option<NodeId>,
    /// The points so far. A press that has not moved yet has only one.
    path: Vec<Point>,
}

fn listen(overlay: &Element, state: &Rc<RefCell<State>>) -> Option<Vec<EventListener>> {
    let stage = overlay.closest(".stage").ok()??;
    let on_pointer = |kind: &'static str| {
        let overlay = overlay.clone();
        let target = stage.clone();
        let state = state.clone();
        EventListener::new(&stage, kind, move |event| {
            let result = state.borrow_mut().follow(kind, event.unchecked_ref(), &overlay, &target);
            // The message renders this component, which borrows the state again.
            let dispatch = state.borrow().props.dispatch.clone();
            match result.map(|gesture| gesture.inputs) {
                Some(Ok(inputs)) => dispatch.emit(Edit::ApplyInputs(inputs).into()),
                Some(Err(why)) => dispatch.emit(NoticeMsg::InputError(why).into()),
                None => {}
            }
        })
    };
    let mut listeners =
        Vec::from(["pointerdown", "pointermove", "pointerup", "pointercancel"].map(on_pointer));

    // `touch-action` cannot tell a pen from a finger, and would let both scroll.
    let pen_state = state.clone();
    let options = EventListenerOptions::enable_prevent_default();
    listeners.push(EventListener::new_with_options(&stage, "touchmove", options, move |event| {
        if pen_state.borrow().is_pen {
            event.prevent_default();
        }
    }));

    let state = state.clone();
    let options = EventListenerOptions::run_in_capture_phase();
    listeners.push(EventListener::new_with_options(
        &browser::window(),
        "keydown",
        options,
        move |event| {
            let is_escape = event.dyn_ref::<KeyboardEvent>().is_some_and(|it| it.key() == "Escape");
            if is_escape && state.borrow_mut().drag.take().is_some() {
                state.borrow_mut().show();
                event.stop_propagation();
            }
        },
    ));
    Some(listeners)
}

impl State {
    /// Handles a pointer's event. Returns the gesture that it completes, if any.
    fn follow(
        &mut self,
        kind: &str,
        event: &PointerEvent,
        overlay: &Element,
        stage: &Element,
    ) -> Option<Gesture> {
        let is_own = self.drag.as_ref().is_some_and(|it| it.pointer == event.pointer_id());
        if !is_own && kind != "pointerdown" {
            return None;
        }

        let mut gesture = None;
        match kind {
            "pointerdown" => {
                self.is_pen = event.pointer_type() == "pen";
                self.drag = self.begin(event, self.position(event, overlay));
            }
            "pointermove" if event.buttons() != 0 => {
                let at = self.position(event, overlay);
                let path = &mut self.drag.as_mut()?.path;
                if at.distance(*path.last()?) < STEP {
                    return None;
                }

                path.truncate(POINTS_MAX);
                path.push(at);
                // Only now, so that a click still reaches its button.
                let _ = stage.set_pointer_capture(event.pointer_id());
            }
            _ => {
                gesture = self.gesture().filter(|_| kind == "pointerup");
                self.drag = None;
            }
        }

        self.show();
        gesture
    }

    fn begin(&self, event: &PointerEvent, at: Point) -> Option<Drag> {
        let GesturesProps { lab, board, scene, hands, .. } = &self.props;
        let picked = board.pick(scene, at);
        let may_draw = event.pointer_type() != "touch"
            || hands.is_armed
            || picked.is_some() && board.has_crack();
        // In a design, dragging a part connects it to another.
        let is_wiring = lab.designer.is_some() && board.node_at(at).is_some();
        (may_draw && !is_wiring && event.is_primary() && event.button() == 0).then(|| Drag {
            pointer: event.pointer_id(),
            picked,
            path: vec![at],
        })
    }

    /// Returns the pointer's position in the picture.
    fn position(&self, event: &PointerEvent, overlay: &Element) -> Point {
        let area = overlay.get_bounding_client_rect();
        let scale = self.props.board.size.0 / area.width().max(1.0);
        xy(
            (f64::from(event.client_x()) - area.left()) * scale,
            (f64::from(event.client_y()) - area.top()) * scale,
        )
    }

    /// Returns the drag, if the pointer has moved and whatever it carries is still drawn.
    fn moving_drag(&self) -> Option<&Drag> {
        let is_drawn = |node| self.props.board.nodes.iter().any(|it| it.0 == node);
        self.drag.as_ref().filter(|it| it.path.len() > 1 && it.picked.is_none_or(is_drawn))
    }

    fn gesture(&self) -> Option<Gesture> {
        let GesturesProps { board, scene, hands, .. } = &self.props;
        let drag = self.moving_drag()?;
        board.read(scene, &hands.limits, drag.picked, &drag.path)
    }

    fn show(&mut self) {
        let GesturesProps { lab, board, scene, .. } = &self.props;
        let preview = |drag: &Drag| {
            board.preview((lab, scene), drag.picked, &drag.path, self.gesture().as_ref())
        };
        let marks = self.moving_drag().map(preview).unwrap_or_default();
        self.layer.show(&marks);
    }
}

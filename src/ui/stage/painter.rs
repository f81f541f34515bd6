//! Moves what moves between two events: messages and timer arcs, by attribute on existing elements.

use std::cell::{Cell, RefCell};

use wasm_bindgen::JsCast;
use web_sys::{CssStyleDeclaration, Element, HtmlElement};

use faultline_draw::{Ring, flight_at};
use faultline_play::words::clock_words;
use faultline_sim::view::Flight;
use faultline_sim::{MsgId, Scene, Time};

use crate::browser;
use crate::number::decimal;
use crate::shared::Shared;

/// While time runs, clocks get new words after so many milliseconds.
const CLOCK_MS: f64 = 90.0;

/// What moves on the stage and in the diagram. Filled after each rendering.
#[derive(Default)]
pub struct Painter {
    flights: RefCell<Vec<Mover>>,
    arcs: RefCell<Vec<Arc>>,
    clocks: RefCell<Vec<Element>>,
    /// When their words last changed, in the browser's time.
    clocks_set_at: Cell<f64>,
    /// Whether messages are to stand still while time runs.
    still: Cell<bool>,
    sweep: RefCell<Option<Sweep>>,
}

/// Shows a moment in the diagram.
pub type Sweep = Box<dyn Fn(Time)>;

/// A message and the elements that show it.
struct Mover {
    picture: Element,
    /// The style of the button over it.
    hit: CssStyleDeclaration,
    flight: Flight,
    ring: Shared<Ring>,
}

/// The arc of a node's next timer.
struct Arc {
    element: Element,
    set_at: Time,
    due: Time,
    /// How many hundredths of it are shown.
    shown: Cell<Option<u32>>,
}

impl Painter {
    /// Takes hold of the messages that the stage has just rendered.
    pub fn attach_messages(&self, root: &Element, scene: &Scene, ring: &Shared<Ring>) {
        let pictures = browser::all(root, "[data-mover]");
        let hits = browser::all(root, "[data-hit]");
        // Both lists are in the order of the messages, of which those in a flow are left out.
        let mut flights = scene.messages.iter();
        let shown = pictures.into_iter().zip(hits).filter_map(|(picture, hit)| {
            let id = MsgId(picture.get_attribute("data-mover")?.parse().ok()?);
            let flight = flights.find(|flight| flight.message.id == id)?.clone();
            let hit = hit.dyn_into::<HtmlElement>().ok()?.style();
            Some(Mover { picture, hit, flight, ring: ring.clone() })
        });
        *self.flights.borrow_mut() = shown.collect();
    }

    /// Takes hold of the nodes that the stage has just rendered.
    pub fn attach_nodes(&self, root: &Element, scene: &Scene) {
        // Both lists are in the same order.
        let mut nodes = scene.nodes.iter();
        let shown = browser::all(root, "[data-arc]").into_iter().filter_map(|element| {
            let id = element.get_attribute("data-arc")?;
            let node = nodes.find(|node| node.id.to_string() == id)?;
            let timer = node.timers.iter().min_by_key(|timer| timer.due)?;
            Some(Arc { element, set_at: timer.set_at, due: timer.due, shown: Cell::new(None) })
        });
        *self.arcs.borrow_mut() = shown.collect();
    }

    /// Takes hold of all that tells the time.
    pub fn attach_clocks(&self) {
        *self.clocks.borrow_mut() = browser::all(&browser::body(), "[data-clock]");
        self.still.set(browser::prefers_less_motion());
    }

    /// The diagram gives what it has to do when time passes.
    pub fn attach_sweep(&self, sweep: Sweep) {
        *self.sweep.borrow_mut() = Some(sweep);
    }

    /// Shows the moment `now`. If little is to move, messages have their true places only while time stands
    /// still. While time runs, clocks follow as fast as one can read: new words make the
    /// browser lay out the page.
    pub fn paint(&self, now: Time, running: bool) {
        let still = running && self.still.get();
        for mover in self.flights.borrow().iter() {
            mover.paint(now, still);
        }
        for arc in self.arcs.borrow().iter() {
            arc.paint(now);
        }
        let wall = browser::now_ms();
        if !running || wall - self.clocks_set_at.get() >= CLOCK_MS {
            self.clocks_set_at.set(wall);
            for clock in self.clocks.borrow().iter() {
                clock.set_text_content(Some(&clock_words(now)));
            }
        }
        if let Some(sweep) = self.sweep.borrow().as_ref() {
            sweep(now);
        }
    }
}

impl Mover {
    fn paint(&self, now: Time, still: bool) {
        let at = flight_at(&self.flight, &self.ring, now, still);
        let (x, y) = (decimal(at.x, 1), decimal(at.y, 1));
        let place = format!("translate({x} {y})");
        let _ = self.picture.set_attribute("transform", &place);
        let place = format!("translate({x}px,{y}px)");
        let _ = self.hit.set_property("transform", &place);
    }
}

impl Arc {
    fn paint(&self, now: Time) {
        let whole = self.due.since(self.set_at).us().max(1) as f64;
        let left = (self.due.since(now).us() as f64 / whole * 100.0).min(100.0).round() as u32;
        if self.shown.replace(Some(left)) != Some(left) {
            let dashes = format!("{} 2", decimal(f64::from(left) / 100.0, 2));
            let _ = self.element.set_attribute("stroke-dasharray", &dashes);
        }
    }
}

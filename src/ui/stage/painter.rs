//! Animation between two events. Moves messages and timer arcs by setting attributes on existing elements, without
//! re-rendering any component.

use std::cell::{Cell, RefCell};

use wasm_bindgen::JsCast;
use web_sys::{CssStyleDeclaration, Element, HtmlElement};

use faultline_diagrams::timeline::TimeScale;
use faultline_diagrams::{FlightPath, Ring};
use faultline_play::explain::names::words::format_clock;
use faultline_sim::{MsgId, Scene, Time};

use crate::browser;
use crate::number::decimal;

/// Interval between updates of the clock text during playback, in milliseconds.
const CLOCK_TEXT_INTERVAL_MS: f64 = 90.0;

/// Handles to the animated elements of the stage and the diagram, refreshed after each render.
#[derive(Default)]
pub struct Painter {
    messages: RefCell<Vec<AnimatedMessage>>,
    timer_arcs: RefCell<Vec<TimerArc>>,
    clock_labels: RefCell<Vec<Element>>,
    /// The playhead's CSS style, and the time scale and the width of its track.
    playhead: RefCell<Option<(CssStyleDeclaration, TimeScale, f64)>>,
    /// The share of the track at which the playhead was last laid out.
    playhead_share: Cell<f64>,
    /// When the clock text last changed, in milliseconds on the page's clock.
    clock_text_updated_at: Cell<f64>,
    /// Whether messages stay still during playback, because the user prefers reduced motion.
    reduces_motion: Cell<bool>,
    diagram_updater: RefCell<Option<DiagramUpdater>>,
}

/// Updates the diagram for a given time.
pub type DiagramUpdater = Box<dyn Fn(Time)>;

/// A message and the elements that show it.
struct AnimatedMessage {
    element: Element,
    /// The line drawn behind the moving message, if any.
    trail: Option<Element>,
    button_style: Option<CssStyleDeclaration>,
    path: FlightPath,
}

/// The arc around a node that shows the time left until its next timer fires.
struct TimerArc {
    element: Element,
    set_at: Time,
    due: Time,
    /// The percentage of the arc currently drawn.
    drawn_percent: Cell<Option<u32>>,
}

impl Painter {
    /// Collects the message elements that the stage has just rendered.
    pub fn attach_messages(&self, root: &Element, scene: &Scene, ring: &Ring) {
        let find = |selector: String| root.query_selector(&selector).ok().flatten();
        let shown =
            browser::query_selector_all(root, "[data-mover]").into_iter().filter_map(|picture| {
                let id = MsgId(picture.get_attribute("data-mover")?.parse().ok()?);
                let flight = scene.messages.iter().find(|flight| flight.message.id == id)?;
                let button_style = find(format!("[data-hit='{id}']"))
                    .and_then(|hit| Some(hit.dyn_ref::<HtmlElement>()?.style()));

                let trail = find(format!("[data-trail='{}']", id.0));
                Some(AnimatedMessage {
                    element: picture,
                    trail,
                    button_style,
                    path: FlightPath::in_scene(flight, ring, scene),
                })
            });
        *self.messages.borrow_mut() = shown.collect();
        self.reduces_motion.set(browser::prefers_reduced_motion());
    }

    /// Collects the timer arcs that the stage has just rendered.
    pub fn attach_timer_arcs(&self, root: &Element, scene: &Scene) {
        // The elements are in the same order as the scene's nodes, so one pass suffices.
        let mut nodes = scene.nodes.iter();
        let shown =
            browser::query_selector_all(root, "[data-arc]").into_iter().filter_map(|element| {
                let id = element.get_attribute("data-arc")?;
                let node = nodes.find(|node| node.id.to_string() == id)?;
                let timer = node.timers.iter().min_by_key(|timer| timer.due)?;
                Some(TimerArc {
                    element,
                    set_at: timer.set_at,
                    due: timer.due,
                    drawn_percent: Cell::new(None),
                })
            });

        *self.timer_arcs.borrow_mut() = shown.collect();
    }

    /// Collects the clock and playhead elements.
    pub fn attach_clocks(&self) {
        *self.clock_labels.borrow_mut() =
            browser::query_selector_all(&browser::body(), "[data-clock]");
        *self.playhead.borrow_mut() =
            browser::query_selector("[data-playhead]").and_then(|element| {
                let ends = element.get_attribute("data-playhead")?;
                let mut numbers = ends.split(' ').filter_map(|it| it.parse().ok());
                let scale = TimeScale { from: Time(numbers.next()?), to: Time(numbers.next()?) };
                Some((element.dyn_ref::<HtmlElement>()?.style(), scale, numbers.next()? as f64))
            });
    }

    /// Sets the diagram's per-frame update.
    pub fn attach_diagram(&self, updater: Option<DiagramUpdater>) {
        *self.diagram_updater.borrow_mut() = updater;
    }

    /// Updates all animated elements for the time `now`. With reduced motion, messages show their true positions only
    /// while paused. During playback, the clock text is throttled, because changing text forces a layout.
    pub fn paint(&self, now: Time, running: bool) {
        let still = running && self.reduces_motion.get();
        for mover in self.messages.borrow().iter() {
            mover.paint(now, still);
        }
        for arc in self.timer_arcs.borrow().iter() {
            arc.paint(now);
        }

        let wall = browser::now_ms();
        let lays_out =
            !running || wall - self.clock_text_updated_at.get() >= CLOCK_TEXT_INTERVAL_MS;
        if let Some((style, scale, width)) = &*self.playhead.borrow() {
            let share = scale.fraction_at(now).clamp(0.0, 1.0);
            if lays_out {
                self.playhead_share.set(share);
                let _ = style.set_property("--at", &decimal(share, 4));
            }

            let shift = format!(
                "translateX({}px)",
                decimal((share - self.playhead_share.get()) * width, 0)
            );
            let _ = style.set_property("transform", if running { &shift } else { "" });
        }

        if lays_out {
            self.clock_text_updated_at.set(wall);
            for clock in self.clock_labels.borrow().iter() {
                // Replacing the text node would make the browser check every `:has()` above it.
                clock
                    .first_child()
                    .as_ref()
                    .unwrap_or(clock)
                    .set_text_content(Some(&format_clock(now)));
            }
        }

        if let Some(updater) = self.diagram_updater.borrow().as_ref() {
            updater(now);
        }
    }
}

impl AnimatedMessage {
    fn paint(&self, now: Time, still: bool) {
        let at = self.path.position_at(now, still);
        let (x, y) = (decimal(at.x, 1), decimal(at.y, 1));
        let transform = format!("translate({x} {y})");
        let _ = self.element.set_attribute("transform", &transform);
        if let Some(trail) = &self.trail {
            let _ = (trail.set_attribute("x2", &x), trail.set_attribute("y2", &y));
        }

        if let Some(hit) = &self.button_style {
            let _ = hit.set_property("transform", &format!("translate({x}px,{y}px)"));
        }
    }
}

impl TimerArc {
    fn paint(&self, now: Time) {
        let whole = self.due.since(self.set_at).us().max(1) as f64;
        let left = (self.due.since(now).us() as f64 / whole * 100.0).min(100.0).round() as u32;
        if self.drawn_percent.replace(Some(left)) != Some(left) {
            let dashes = format!("{} 2", decimal(f64::from(left) / 100.0, 2));
            let _ = self.element.set_attribute("stroke-dasharray", &dashes);
        }
    }
}

//! Animation between two events. Moves the ring's marks, the playhead and the diagram, without rendering any component.

use std::cell::{Cell, RefCell};

use wasm_bindgen::JsCast;
use web_sys::{CssStyleDeclaration, Element, HtmlElement};

use faultline_diagrams::FlightPath;
use faultline_diagrams::ring_picture::RingPicture;
use faultline_diagrams::timeline::TimeScale;
use faultline_play::explain::names::words::format_clock;
use faultline_sim::Time;

use crate::browser;
use crate::number::decimal;
use crate::pictures::MarkLayer;

/// Interval between updates of the clock text during playback, in milliseconds.
const CLOCK_TEXT_INTERVAL_MS: f64 = 90.0;

/// Handles to the animated elements of the stage and the diagram, refreshed after each render.
#[derive(Default)]
pub struct Painter {
    /// The ring that was rendered last, and the elements that show it.
    ring: RefCell<Option<(RingPicture, MarkLayer)>>,
    /// The style of each message's button, and its path.
    message_buttons: RefCell<Vec<(CssStyleDeclaration, FlightPath)>>,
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

impl Painter {
    /// Shows a ring, and returns the element that holds its marks.
    pub fn show_ring(&self, drawn: RingPicture) -> Element {
        let mut layer = self.ring.take().map_or_else(MarkLayer::new, |(_, layer)| layer);
        layer.show(&drawn.picture.marks);
        let root = layer.root.clone();
        self.ring.replace(Some((drawn, layer)));
        root
    }

    /// Collects the buttons of the ring's messages, which the stage has just rendered.
    pub fn attach_messages(&self, stage: &Element) {
        let mut ring = self.ring.borrow_mut();
        ring.take_if(|(_, layer)| !layer.root.is_connected());

        let singles = ring.iter().flat_map(|(drawn, _)| &drawn.traffic.singles);
        let buttons = singles.filter_map(|single| {
            let button = stage.query_selector(&format!("[data-hit='{}']", single.id)).ok()??;
            Some((button.unchecked_ref::<HtmlElement>().style(), single.path))
        });
        *self.message_buttons.borrow_mut() = buttons.collect();
        self.reduces_motion.set(browser::prefers_reduced_motion());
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
        if let Some((drawn, layer)) = &mut *self.ring.borrow_mut() {
            drawn.advance(now, still);
            layer.show(&drawn.picture.marks);
        }
        for (style, path) in self.message_buttons.borrow().iter() {
            style.set_css_text(&super::controls::position_style(path.position_at(now, still)));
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

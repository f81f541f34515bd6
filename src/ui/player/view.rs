//! View data for one run's stage and diagram, derived from its session.

use std::collections::BTreeMap;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::{Callback, NodeRef};

use faultline_controller::{Controller, Shared};
use faultline_diagrams::{Diagram, DiagramReader, Flow, Ring, streams};
use faultline_kit::Lab;
use faultline_picture::{Picture, fit_to_area};
use faultline_play::Session;
use faultline_play::explain::headline::leader;
use faultline_sim::stage::ClickAction;
use faultline_sim::{Cause, Input, NodeId, Scene, Span, Step, StepIndex, Time};

use crate::browser::{self, SizeObserver};
use crate::diagram::frame_updater;
use crate::pictures::{MarkLayer, move_message_buttons};
use crate::stage::Painter;
use crate::state::{BrowserEvent, Msg, SPEEDS};

use super::panel_data::PanelData;

/// Number of recent events at which the stage switches from individual messages to aggregated flows.
const MIN_EVENTS_TO_SHOW_FLOWS: u64 = 120;
const MIN_EVENTS_TO_KEEP_FLOWS: u64 = 60;
/// Maximum number of events from which flows are computed.
const FLOW_STEPS_MAX: u64 = 2_000;
/// Maximum number of events that leave a trace on the stage.
const TRACES_MAX: u64 = 40;
/// How long an event's trace stays visible during playback, in wall-clock milliseconds.
const TRACE_DURATION_MS: u64 = 450;

/// In a paused comparison, the stage shows all events within this span before the current time.
const RECENT_EVENTS_WINDOW: Span = Span::from_ms(1);

pub struct RunView {
    pub scene: Shared<Scene>,
    pub ring: Shared<Ring>,
    /// The lab-specific stage, if there is one.
    pub picture: Option<Shared<Picture>>,
    pub marks: MarkLayer,
    pub count: faultline_sim::UserCount,
    /// The steps whose traces are still visible.
    pub traced_steps: Shared<Vec<Rc<Step>>>,
    /// Aggregated traffic per link, if it is shown instead of individual messages.
    pub flows: Option<Shared<Vec<Flow>>>,
    pub diagram: Shared<Diagram>,
    diagram_reader: DiagramReader,
    /// View data for the panels and bars.
    pub panel_data: PanelData,
    /// The elements of the stage and the diagram.
    pub node_refs: (NodeRef, NodeRef),
    pub stage_size: (f64, f64),
    pub diagram_size: (f64, f64),
    /// Whether the stage and the diagram have been measured. Each stays empty until then.
    pub measured: (bool, bool),
    /// Whether the picture's controls may replay the run with another setting.
    pub offers_replays: bool,
    pub painter: Shared<Painter>,
    /// The elements of the stage and the diagram, each with its size observer.
    size_observers: [Option<(Element, SizeObserver)>; 2],
}

/// The playback state and display options from which a view is built.
pub struct ViewOptions {
    /// The speed, as an index into [`SPEEDS`], and the position at which playback started. `None` while paused.
    pub playing: Option<(usize, StepIndex)>,
    /// Whether a narrow ring shows the logs too.
    pub keeps_logs: bool,
    /// The step under the pointer.
    pub hovered_step: Option<StepIndex>,
    /// Whether this is the only run, and not part of a comparison.
    pub is_only_run: bool,
    /// Whether the stage shows the ring of nodes instead of the lab-specific picture. The ring needs the recent steps.
    pub shows_nodes: bool,
    /// Start and length of the to-scale diagram's time window, if that diagram is visible.
    pub window: Option<(Time, Span)>,
    /// Whether messages are labelled with their protocol names.
    pub shows_protocol_names: bool,
    /// Times to mark in the diagram, each with a label.
    pub time_markers: Vec<(Time, String)>,
}

impl RunView {
    pub fn of_each(controller: &Controller) -> Vec<RunView> {
        controller.runs().sides().iter().map(|side| RunView::new(side.session())).collect()
    }

    pub fn new(session: &Session) -> RunView {
        let scene = Shared::new(session.scene());
        let empty = Diagram::new(Time::ZERO, Time(1), &scene, &[], &BTreeMap::new());
        let stage_size = (720.0, 430.0);
        let unit = browser::drawing_scale();

        RunView {
            ring: Shared::new(Ring::new(&scene.nodes, stage_size.0, stage_size.1, unit)),
            panel_data: PanelData::new(&scene),
            picture: None,
            marks: MarkLayer::new(),
            count: session.run().user_count(),
            scene,
            traced_steps: Shared::new(Vec::new()),
            flows: None,
            diagram: Shared::new(empty),
            diagram_reader: DiagramReader::default(),
            node_refs: Default::default(),
            stage_size,
            diagram_size: (720.0, 240.0),
            measured: (false, false),
            offers_replays: false,
            painter: Shared::new(Painter::default()),
            size_observers: [None, None],
        }
    }

    /// Rebuilds the stage and the diagram from `scene`, which must be current. Unchanged values keep their `Shared`
    /// pointer, so they do not re-render.
    pub fn update(&mut self, session: &mut Session, options: ViewOptions) {
        // The lanes and the served count follow every render, so that they never contradict the stage.
        self.count = session.run().user_count();
        self.panel_data.update_faults(session, &self.scene);
        self.update_ring(options.shows_protocol_names, options.keeps_logs);
        self.update_picture(session.lab(), options.playing.is_some(), &|input| {
            session.permits(input)
        });

        let recent = self.recent_steps(session, &options);
        self.traced_steps.update(recent);
        let Some((from, span)) = options.window else { return };

        let mut diagram = self.diagram_reader.read(session, &self.scene, from, from + span);
        diagram.moments = options.time_markers;
        self.diagram.update(diagram);
    }

    /// Redraws a lab's own picture during playback, without rendering any component.
    pub fn animate(&mut self, session: &Session) {
        self.scene.update(session.scene());
        self.update_picture(session.lab(), true, &|input| session.permits(input));
        if let Some((stage, picture)) =
            self.node_refs.0.cast::<Element>().zip(self.picture.as_ref())
        {
            move_message_buttons(&stage, picture);
        }
    }

    /// Rebuilds only the stage, for a figure. A picture keeps its scale for as long as the scene fits.
    pub fn show_scene(&mut self, lab: &Lab, scene: Scene) {
        self.scene.update(scene);
        self.update_picture(lab, true, &|_| true);
        if self.picture.is_none() {
            self.update_ring(false, false);
        }
    }

    /// Updates the traces on a figure's ring. `speed` is an index into [`SPEEDS`].
    pub fn show_traces(&mut self, session: &mut Session, speed: usize) {
        self.traced_steps.update(playback_traces(session, speed, &mut self.flows));
    }

    fn update_ring(&mut self, protocol_names: bool, keeps_logs: bool) {
        let renewed =
            self.ring.relayout(&self.scene, self.stage_size, browser::drawing_scale(), keeps_logs);
        if renewed.is_some() || self.ring.protocol_names != protocol_names {
            let mut ring = renewed.unwrap_or_else(|| (*self.ring).clone());
            ring.protocol_names = protocol_names;
            self.ring.update(ring);
        }
    }

    /// Returns the number of pixels per unit of the picture. A theme enlarges a drawing only as far as its compact layout
    /// fits the width, because the upright one would be cut off.
    fn picture_unit(&self) -> f64 {
        let layout = faultline_picture::Layout::Compact;
        let fitting = self.stage_size.0 / (layout.size().0 * layout.least_scale());
        match faultline_picture::subject_of(&self.scene) {
            Some(_) => fitting.max(browser::text_scale()).min(browser::drawing_scale()),
            None => browser::drawing_scale(),
        }
    }

    /// Returns the least height at which a picture as wide as the stage needs no zoom.
    pub fn needed_height(&self) -> f64 {
        let unit = self.picture_unit();
        (faultline_picture::Layout::least_height(self.stage_size.0 / unit) * unit).floor()
    }

    fn update_picture(&mut self, lab: &Lab, playing: bool, permits: &dyn Fn(&Input) -> bool) {
        if !self.scene.has_picture() {
            self.picture = None;
            return;
        }

        let (width, height) = self.stage_size;
        let unit = self.picture_unit();
        let mut next = fit_to_area(
            lab,
            &self.scene,
            if playing { self.picture.as_deref() } else { None },
            (width / unit, height / unit),
        );
        next.zoom *= unit / browser::drawing_scale();

        // A control that a task forbids must not cover the node beneath it.
        next.touches.retain(|it| match &it.action {
            ClickAction::Do(input) => permits(input),
            ClickAction::Replay(..) => self.offers_replays,
            _ => true,
        });
        self.marks.show(&next.marks);
        match &mut self.picture {
            Some(last) => last.update(next),
            None => self.picture = Some(Shared::new(next)),
        }
    }

    /// Returns the steps whose traces are visible on the stage.
    fn recent_steps(&mut self, session: &mut Session, options: &ViewOptions) -> Vec<Rc<Step>> {
        if let Some((speed, played_from)) = options.playing {
            if !options.shows_nodes {
                self.flows = None;
                return Vec::new();
            }
            let mut steps = playback_traces(session, speed, &mut self.flows);
            // Drop the events from before playback started. Keep only the last of them, because its trace was already
            // visible.
            steps.retain(|step| step.index + 1 >= played_from);
            return steps;
        }

        self.flows = None;
        if let Some(hovered_step) = options.hovered_step {
            return session.steps(hovered_step..hovered_step + 1);
        }

        let position = session.position();
        let clock = session.clock();
        let since = if options.is_only_run {
            position.saturating_sub(1)
        } else {
            session.marks().between(clock - RECENT_EVENTS_WINDOW, clock).start
        };
        session.steps(since.clamp(position.saturating_sub(TRACES_MAX), position)..position)
    }

    /// Returns the node of the hovered step, or the node of the latest step if no step is hovered.
    pub fn highlighted_node(
        &self,
        session: &Session,
        hovered_step: Option<StepIndex>,
    ) -> Option<NodeId> {
        match hovered_step {
            Some(step) => session.marks().get(step).and_then(|mark| mark.node),
            None => self.traced_steps.last().and_then(|step| step.node),
        }
    }

    /// Returns the leader, if a running node has that role.
    pub fn leader(&self) -> Option<NodeId> {
        leader(&self.scene)
    }

    // ---- DOM ----

    /// Attaches the painter and the size observers to the newly rendered elements.
    pub fn attach_to_dom(&mut self, zoom: usize, dispatch: Callback<Msg>) {
        let elements = [&self.node_refs.0, &self.node_refs.1].map(|place| place.cast::<Element>());
        let messages: [fn(f64, f64) -> BrowserEvent; 2] =
            [BrowserEvent::StageResized, BrowserEvent::DiagramResized];
        for ((watch, element), msg) in self.size_observers.iter_mut().zip(&elements).zip(messages) {
            if watch.as_ref().map(|(watched, _)| watched) == element.as_ref() {
                continue;
            }

            *watch = element.clone().map(|element| {
                let resized =
                    dispatch.reform(move |(width, height)| Msg::Browser(msg(width, height)));
                // Report the size immediately, so that the first paint already has the right size.
                resized.emit(browser::client_size(&element));
                let watch =
                    SizeObserver::new(&element, move |width, height| resized.emit((width, height)));
                (element, watch)
            });
        }

        let [stage, surface] = elements;
        if let Some(stage) = stage {
            self.painter.attach_messages(&stage);
        }

        self.painter.attach_diagram(
            surface.map(|it| frame_updater(&it, self.diagram.clone(), self.diagram_size, zoom)),
        );
    }

    /// Attaches the painter to the timeline's clock and playhead. All runs share the clock and the playhead, so call
    /// this method on only one view.
    pub fn attach_clocks(&self) {
        self.painter.attach_clocks();
    }

    /// Updates the animations between two events.
    pub fn paint(&self, clock: Time, playing: bool) {
        self.painter.paint(clock, playing);
    }

    /// Records the stage's size. Returns whether it changed.
    pub fn resize_stage(&mut self, (width, height): (f64, f64)) -> bool {
        if width < 1.0 || (height < 1.0 && !self.measured.0) {
            return false;
        }

        // A dock that was laid out for a wider stage can take all the height, until it learns the new width.
        let size = (width, if height < 1.0 { self.stage_size.1 } else { height });
        let known = std::mem::replace(&mut self.measured.0, true);
        std::mem::replace(&mut self.stage_size, size) != size || !known
    }

    /// Records the diagram's size. Returns whether it changed.
    pub fn resize_diagram(&mut self, size: (f64, f64)) -> bool {
        if size.0 < 1.0 || size.1 < 1.0 {
            return false;
        }
        let known = std::mem::replace(&mut self.measured.1, true);
        std::mem::replace(&mut self.diagram_size, size) != size || !known
    }
}

/// Returns the steps whose traces are visible during playback. If there are too many steps, sets `flows` to the
/// aggregated traffic per link, which is shown instead of individual messages.
fn playback_traces(
    session: &mut Session,
    speed: usize,
    flows: &mut Option<Shared<Vec<Flow>>>,
) -> Vec<Rc<Step>> {
    let position = session.position();
    let now = session.clock();
    let glow = Span(SPEEDS[speed].us() * TRACE_DURATION_MS / 1_000);
    let since = session.marks().between(now - glow, now).start.min(position);

    let least = if flows.is_some() { MIN_EVENTS_TO_KEEP_FLOWS } else { MIN_EVENTS_TO_SHOW_FLOWS };
    if position - since < least {
        *flows = None;
        return session.steps(since.max(position.saturating_sub(TRACES_MAX))..position);
    }

    // Aggregate over the last wall-clock second, up to `FLOW_STEPS_MAX` events.
    let second = now - SPEEDS[speed];
    let first = session.marks().between(second, now).start.min(position);
    let counted = first.max(position.saturating_sub(FLOW_STEPS_MAX))..position;
    let since = match session.marks().get(counted.start) {
        Some(mark) if counted.start > first => mark.time,
        Some(_) | None => second,
    };
    let mut steps = session.outlines(counted);
    let streams = streams(&steps, since, now);

    steps.retain(|step| step.index + TRACES_MAX >= position && !is_part_of_flow(&streams, step));
    *flows = Some(Shared::new(streams));

    // Only a message that is drawn on its own needs its text.
    let with_text = |step: Rc<Step>| match step.cause {
        Cause::Deliver(_) | Cause::Undelivered { .. } => session.step_at(step.index),
        _ => Some(step),
    };
    steps.into_iter().filter_map(with_text).collect()
}

/// Returns whether the message delivered or lost in a step is already shown as part of a flow.
fn is_part_of_flow(streams: &[Flow], step: &Step) -> bool {
    let (Cause::Deliver(message) | Cause::Undelivered { message, .. }) = &step.cause else {
        return false;
    };
    streams.iter().any(|flow| (flow.from, flow.to) == (message.from, message.to))
}

//! Draws the [`Ring`] as marks, for the page, the slides and the tests. Assertions can name these parts:
//!
//! | place | content |
//! |---|---|
//! | `n1`, `c1` | the node's disc, its id, term, crown or person, its badges and its caption |
//! | `timer 1`, `votes 1` | the arc around n1, and a box for each vote that n1 has or needs |
//! | `message`, `trail` | a box for each message in flight, with its label; the line behind it |
//! | `link`, `cut`, `link note` | the wires; the marks on those that are cut; their settings |
//! | `crack` | the border of a partition, and the sizes of its sides |
//! | `one way` | the arrow across the crack of a one-way split |
//! | `solid entries 1`, `dashed entries 1`, `struck entries 1` | the boxes in n1's log, and the writes in them |
//! | `terms 1` | the terms in those boxes, if they have room |
//! | `logs` | the rest of the table |

mod links;
mod logs;
mod messages;
mod motion;
mod nodes;

use std::rc::Rc;

use faultline_course::lesson::Spotlight;
use faultline_kit::Lab;
use faultline_picture::{ClickAction, Picture, fit_to_area};
use faultline_sim::{NodeId, Scene, Step, Time};

use crate::marks::Marks;
use crate::{Detail, Flow, Ring, Traffic, traffic};
use motion::Motion;

/// The letter of a node that a draft partition leaves in no group.
pub const NO_GROUP: char = '–';

/// The size of a note on a link, a message or a node, at the default text size.
const NOTE_SIZE: f64 = 12.5;

/// Everything that the ring's picture depends on.
#[derive(Clone, Copy)]
pub struct RingView<'a> {
    /// The lab, which names the nodes.
    pub lab: &'a Lab,
    /// The instant to draw.
    pub scene: &'a Scene,
    /// The layout.
    pub ring: &'a Ring,
    /// The steps whose traces are still visible.
    pub recent: &'a [Rc<Step>],
    /// Whether the traces include the messages that those steps sent.
    pub traces_sending: bool,
    /// The traffic of each link, if it is shown instead of single messages.
    pub streams: Option<&'a [Flow]>,
    /// Whether playback is running.
    pub is_playing: bool,
    /// The click that made the selection.
    pub selected: Option<&'a ClickAction>,
    /// What to highlight.
    pub spotlight: Option<&'a Spotlight>,
    /// The letter of each node's group in a draft partition.
    pub draft: Option<&'a [(NodeId, char)]>,
}

impl<'a> RingView<'a> {
    /// Returns the view of a paused scene, in which nothing is selected or highlighted.
    pub fn new(lab: &'a Lab, scene: &'a Scene, ring: &'a Ring) -> RingView<'a> {
        RingView {
            lab,
            scene,
            ring,
            recent: &[],
            traces_sending: false,
            streams: None,
            is_playing: false,
            selected: None,
            spotlight: None,
            draft: None,
        }
    }

    fn is_selected(&self, part: ClickAction) -> bool {
        self.selected == Some(&part)
    }

    fn lit_nodes(&self) -> &[NodeId] {
        self.spotlight.map_or(&[], |it| &it.nodes)
    }
}

/// The picture of a ring, which can move on until the next event.
pub struct RingPicture {
    /// The marks, the links, and the targets of the nodes and cracks.
    pub picture: Picture,
    /// The messages that are drawn.
    pub traffic: Rc<Traffic>,
    motions: Vec<Motion>,
}

impl RingPicture {
    /// Draws a ring.
    pub fn new(view: &RingView) -> RingPicture {
        let RingView { scene, ring, .. } = *view;
        let selected = match view.selected {
            Some(ClickAction::Message(id)) => Some(*id),
            _ => None,
        };
        let traffic = traffic(scene, ring, selected, view.is_playing, view.streams, view.recent);
        let mut painter = Painter {
            view: *view,
            unit: ring.unit,
            traffic: &traffic,
            picture: Picture::blank((ring.width, ring.height)),
            marks: Marks::default(),
            motions: Vec::new(),
        };

        painter.draw_links();
        painter.draw_logs();
        painter.draw_lines_of_messages();
        // Without captions, a link can cross a third node, so its messages pass behind the nodes.
        if ring.detail == Detail::Dots {
            painter.draw_messages();
            painter.draw_nodes();
        } else {
            painter.draw_nodes();
            painter.draw_messages();
        }

        let Painter { mut picture, marks, motions, .. } = painter;
        picture.marks = marks.all;
        RingPicture { picture, traffic: Rc::new(traffic), motions }
    }

    /// Moves the messages and the timers to a time before the next event. If `still`, messages stay halfway.
    pub fn advance(&mut self, now: Time, still: bool) {
        for motion in &mut self.motions {
            motion.advance(&mut self.picture.marks, now, still);
        }
    }
}

/// Returns the picture that the page shows for a paused scene: the lab's own, or else the ring.
pub fn any_picture(lab: &Lab, scene: &Scene, size: (f64, f64)) -> Picture {
    if scene.has_picture() {
        return fit_to_area(lab, scene, None, size);
    }
    RingPicture::new(&RingView::new(lab, scene, &Ring::with_logs(scene, size))).picture
}

/// A picture in progress. Each submodule draws one layer.
struct Painter<'a> {
    view: RingView<'a>,
    unit: f64,
    traffic: &'a Traffic,
    picture: Picture,
    marks: Marks,
    motions: Vec<Motion>,
}

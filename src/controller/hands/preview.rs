//! Draws a drag, and what its release would do.

use faultline_diagrams::marks::{Font, Marks, Pen};
use faultline_kit::Lab;
use faultline_picture::{Key, Mark, Paint, Point, Rect, text_metrics, xy};
use faultline_sim::{NodeId, Scene, tr};

use super::network::is_client;
use super::{Board, Gesture, NetworkChange};
use crate::{join_phrases, to_sentence};

const FONT_SIZE: f64 = 14.0;
const LINE_HEIGHT: f64 = 18.0;
const LABEL_WIDTH_MAX: f64 = 320.0;
/// A larger side is labelled only with its size.
const NAMED_NODES_MAX: usize = 7;
/// The line, the fill and the text of each side.
const SIDE_COLOURS: [[Paint; 3]; 3] = [
    [Paint::Bad, Paint::PaleBad, Paint::BadInk],
    [Paint::Seen, Paint::PaleSeen, Paint::Seen],
    [Paint::GoodInk, Paint::PaleGood, Paint::GoodInk],
];

impl Board {
    /// Returns the marks that show a drag along a path, for which [`Board::read`] gave `gesture`.
    pub fn preview(
        &self,
        (lab, scene): (&Lab, &Scene),
        picked: Option<NodeId>,
        path: &[Point],
        gesture: Option<&Gesture>,
    ) -> Vec<Mark> {
        let mut marks = Marks::default();
        let Some(&pointer) = path.last() else { return Vec::new() };
        match gesture.filter(|it| it.inputs.is_ok()).map(|it| &it.change) {
            Some(NetworkChange::Cut(a, b)) => {
                for (_, wire) in
                    self.links.iter().filter(|(ends, _)| [(*a, *b), (*b, *a)].contains(ends))
                {
                    marks
                        .part(Key("doomed link", 0))
                        .line(wire, Pen::new(Paint::Bad, 7.0).faded(0.6));
                }
            }
            Some(NetworkChange::Split(sides) | NetworkChange::Move(_, sides)) => {
                self.draw_sides(&mut marks, (lab, scene), sides, picked)
            }
            None => {}
        }

        match picked {
            Some(node) => {
                let pen = Pen::new(Paint::Line, 2.0).dashed(true);
                marks.part(Key("carried", 0)).line(&[self.area_of(node).centre(), pointer], pen);
                self.draw_label(
                    &mut marks,
                    pointer,
                    &lab.node_name(node),
                    [Paint::Ink, Paint::Surface, Paint::Ink],
                );
            }
            None => marks.part(Key("stroke", 0)).line(path, Pen::new(Paint::Bad, 4.0).dashed(true)),
        }

        if let Some(gesture) = gesture {
            let at = pointer.moved(0.0, if pointer.y < 80.0 { 48.0 } else { -48.0 });
            let colours = [Paint::Ink, Paint::Ink, Paint::OnBlue];
            self.draw_label(marks.part(Key("outcome", 0)), at, &gesture.describe(lab), colours);
        }
        marks.all
    }

    /// Outlines each node in the colour of its side, and labels the side. A `carried` node is not yet where its side is.
    fn draw_sides(
        &self,
        marks: &mut Marks,
        (lab, scene): (&Lab, &Scene),
        sides: &[Vec<NodeId>],
        carried: Option<NodeId>,
    ) {
        let servers = |side: &Vec<NodeId>| side.iter().filter(|it| !is_client(scene, **it)).count();
        let total: usize = sides.iter().map(servers).sum();
        for ((number, side), colours) in (0..).zip(sides).zip(SIDE_COLOURS.into_iter().cycle()) {
            let outline = |node: &NodeId| self.area_of(*node).inset(-7.0);
            for area in side.iter().map(outline) {
                marks.part(Key("side", number)).rect(
                    area,
                    22.0,
                    Paint::None,
                    Pen::new(colours[0], 2.5),
                );
            }

            let names: Vec<String> = side.iter().map(|node| lab.node_name(*node)).collect();
            let names = join_phrases(&names.iter().map(String::as_str).collect::<Vec<_>>());
            let size = tr!("{members} of {total} nodes", members = servers(side));
            let text =
                match (side.len() <= NAMED_NODES_MAX, scene.shows_network() && servers(side) > 0) {
                    (true, true) => tr!("{label}: {value}", label = names, value = size),
                    (true, false) => names,
                    (false, _) => size,
                };

            let areas = side.iter().filter(|it| Some(**it) != carried).map(outline);
            let Some(lowest) = areas.max_by(|a, b| a.bottom.total_cmp(&b.bottom)) else { continue };
            self.draw_label(
                marks.part(Key("side label", number)),
                lowest.at(0.5, 1.0).moved(0.0, 16.0),
                &text,
                colours,
            );
        }
    }

    /// Draws a text in a box, as near to a point as the picture allows.
    fn draw_label(
        &self,
        marks: &mut Marks,
        near: Point,
        text: &str,
        [edge, fill, ink]: [Paint; 3],
    ) {
        let lines = text_metrics::wrap_lines(
            text,
            FONT_SIZE,
            true,
            LABEL_WIDTH_MAX.min(self.size.0 - 24.0),
        );
        let widths = lines.iter().map(|line| text_metrics::width(line, FONT_SIZE, true));
        let width = widths.fold(0.0, f64::max) + 20.0;
        let height = LINE_HEIGHT * lines.len() as f64 + 10.0;
        let inside =
            |at: f64, length: f64, room: f64| at.min(room - length / 2.0).max(length / 2.0);
        let centre = xy(inside(near.x, width, self.size.0), inside(near.y, height, self.size.1));

        let area = Rect::from_centre_size(centre, width, height);
        marks.rect(area, 10.0, fill, Pen::new(edge, 1.5));
        for (index, line) in (0..).zip(lines) {
            let y = area.top + 5.0 + LINE_HEIGHT * (f64::from(index) + 0.5);
            marks.centred_text(xy(centre.x, y), line, Font::bold(FONT_SIZE, ink));
        }
    }
}

impl Gesture {
    fn describe(&self, lab: &Lab) -> String {
        match (&self.inputs, &self.change) {
            (Err(why), _) => to_sentence(&lab.with_node_names(why)),
            (Ok(_), NetworkChange::Cut(a, b)) => tr!(
                "Release to cut the link between {first} and {second}",
                first = lab.node_in_sentence(*a),
                second = lab.node_in_sentence(*b)
            ),
            (Ok(_), NetworkChange::Split(_)) => tr!("Release to split the network").into(),
            (Ok(_), NetworkChange::Move(node, _)) => {
                tr!("Release to move {node} to this side", node = lab.node_in_sentence(*node))
            }
        }
    }
}

//! Fits a lab's drawing to the available space.

use faultline_kit::Lab;
use faultline_sim::Scene;

use crate::mark::SLOT_SIZE;
use crate::targets::enlarge_click_targets;
use crate::{
    Box, Layout, MarkShape, Picture, PictureScale, Point, Rect, Sheet, ZOOM_MIN, xy, xywh,
};

/// The largest scale of an excerpt, whose few parts would otherwise dwarf the text around it.
const EXCERPT_SCALE_MAX: f64 = 1.0;

/// Returns the picture of a scene's drawing for an area on the page. If no layout fits, the picture is
/// [zoomed out](Picture::zoom). While the scene is playing, pass the `last` picture.
pub fn fit_drawing_to_area(
    lab: &Lab,
    scene: &Scene,
    last: Option<&Picture>,
    room: (f64, f64),
) -> Picture {
    let picture = render(lab, scene, room, last.is_some());
    let zoom = (room.1 / picture.height).max(ZOOM_MIN).min(room.0 / picture.width).clamp(0.1, 1.0);
    Picture { zoom, touches: enlarge_click_targets(picture.touches, zoom), ..picture }
}

/// Returns the least height at which a drawing of this width needs no zoom, and the height at which it looks best in a
/// text column.
pub(crate) fn drawing_height_range(lab: &Lab, scene: &Scene, width: f64) -> (f64, f64) {
    Views::of(lab, scene).height_range(width)
}

/// The visible area of the sheet in each layout. An excerpt has none in a layout that omits its parts.
struct Views([Option<Rect>; 3]);

impl Views {
    fn of(lab: &Lab, scene: &Scene) -> Views {
        Views(Layout::ALL.map(|layout| {
            if scene.shown_parts.is_some() {
                Sheet::drawn(lab, scene, layout, layout.least_scale(), false).excerpt_area()
            } else {
                Some(whole_sheet(layout))
            }
        }))
    }

    fn best_for(&self, room: (f64, f64)) -> (Layout, Rect) {
        let view = |layout: Layout| self.0[layout as usize];
        let layout = Layout::best_for(room, &|it| view(it).map(|it| (it.width(), it.height())));
        (layout, view(layout).unwrap_or(whole_sheet(layout)))
    }

    fn height_range(&self, width: f64) -> (f64, f64) {
        let (layout, view) = self.best_for((width, f64::INFINITY));
        let height = |scale: f64| view.height() * scale.min(width / view.width());
        (height(layout.least_scale()), height(layout.pick(0.76, 1.0, 1.0)))
    }
}

fn whole_sheet(layout: Layout) -> Rect {
    xywh(0.0, 0.0, layout.size().0, layout.size().1)
}

/// Draws the best layout, centred in the room. The picture exceeds the room if no layout fits.
pub(crate) fn render(lab: &Lab, scene: &Scene, room: (f64, f64), is_playing: bool) -> Picture {
    let views = Views::of(lab, scene);
    let (layout, view) = views.best_for(room);
    let most = if scene.shown_parts.is_some() { EXCERPT_SCALE_MAX } else { f64::INFINITY };
    let scale =
        (room.0 / view.width()).min(room.1 / view.height()).clamp(layout.least_scale(), most);
    let extent = |room: f64, length: f64| if length > room + 0.1 { length } else { room };
    let width = extent(room.0, view.width() * scale);
    let height = extent(room.1, view.height() * scale);
    let origin = xy(width / 2.0 - view.centre().x * scale, height / 2.0 - view.centre().y * scale);
    let place = |area: Rect| scaled_rect(area, scale).moved(origin.x, origin.y);

    let mut canvas = Sheet::drawn(lab, scene, layout, scale, is_playing).canvas;
    for mark in &mut canvas.marks {
        mark.at = origin.moved(mark.at.x * scale, mark.at.y * scale);
        scale_shape(&mut mark.ink, scale);
    }

    for point in canvas.links.iter_mut().chain(&mut canvas.cut_marks).flat_map(|(_, path)| path) {
        *point = origin.moved(point.x * scale, point.y * scale);
    }
    for target in &mut canvas.click_targets {
        target.area = place(target.area);
        target.within.iter_mut().for_each(|(area, _)| *area = scaled_rect(*area, scale));
    }

    Picture {
        width,
        height,
        areas: canvas.part_bounds.iter().map(|it| (it.key, place(it.area_with_caption))).collect(),
        marks: canvas.marks,
        touches: canvas.click_targets,
        links: canvas.links,
        cut_marks: canvas.cut_marks,
        room,
        grain: PictureScale { dot: SLOT_SIZE * scale, flat: room.0 / room.1 },
        needed_height: views.height_range(room.0).0,
        zoom: 1.0,
        is_upright: layout == Layout::Upright,
    }
}

fn scaled_rect(area: Rect, by: f64) -> Rect {
    xywh(area.left * by, area.top * by, area.width() * by, area.height() * by)
}

fn scale_shape(shape: &mut MarkShape, by: f64) {
    let scale_points =
        |points: &mut [Point]| points.iter_mut().for_each(|it| *it = xy(it.x * by, it.y * by));
    let scale_box = |it: &mut Box| {
        for length in [&mut it.width, &mut it.height, &mut it.round, &mut it.thick] {
            *length *= by;
        }
    };

    match shape {
        MarkShape::Box(it) => scale_box(it),
        MarkShape::Boxes(it, places) => {
            scale_box(it);
            scale_points(places);
        }
        MarkShape::Outline(it) => {
            scale_points(&mut it.points);
            it.thick *= by;
        }
        MarkShape::Line { through, thick, .. } => {
            scale_points(through);
            *thick *= by;
        }
        MarkShape::Arm { length, thick, .. } => {
            *length *= by;
            *thick *= by;
        }
        // Rounding keeps the smallest text at exactly its limit.
        MarkShape::Text { size, .. } => *size = (*size * by * 100.0).round() / 100.0,
        MarkShape::Dot { size, .. }
        | MarkShape::Sign { size, .. }
        | MarkShape::Users { size }
        | MarkShape::Glyph { size, .. } => *size *= by,
    }
}

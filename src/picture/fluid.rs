//! Chooses the orientation and the scale of a picture whose size depends on its content.

use faultline_kit::Lab;
use faultline_sim::stage::{Key, Look, Sign, Tone};
use faultline_sim::{Scene, tr};

use crate::Rect;
use crate::canvas::{Canvas, PartBounds};
use crate::mark::{Anchor, Mark, MarkShape, Picture, PictureScale, SLOT_SIZE, ZOOM_MIN};
use crate::style::{FONT_SIZE_MIN, Style};
use crate::targets::enlarge_click_targets;

/// The scales that are tried, largest first.
const CANDIDATE_SCALES: [f64; 11] = [1.5, 1.35, 1.2, 1.1, 1.0, 0.92, 0.84, 0.76, 0.68, 0.6, 0.52];
/// The available width at which the scale is 1, first for landscape and then for portrait orientation.
const FULL_SCALE_WIDTHS: (f64, f64) = (960.0, 420.0);
/// A picture is always in portrait orientation if the available width is below this value.
const PORTRAIT_BELOW_WIDTH: f64 = 560.0;
const LANDSCAPE_FROM_WIDTH: f64 = 800.0;
/// The margin for badges and outlines at the edges.
const MARGIN: f64 = 10.0;

/// Paints content in an area.
pub(crate) type Painter<'a> = Box<dyn Fn(&mut Canvas<'_>, Rect) + 'a>;

/// The scene to lay out, and the lab that names its nodes.
#[derive(Clone, Copy)]
pub(crate) struct Content<'a> {
    pub lab: &'a Lab,
    pub scene: &'a Scene,
}

/// Content at one scale.
pub(crate) struct Measured<'a> {
    pub least_size: (f64, f64),
    /// The width at which nothing is squeezed.
    pub ideal_width: f64,
    pub paint: Painter<'a>,
}

/// Returns the picture for an area, zoomed out if it does not fit at any scale.
pub(crate) fn fit(
    content: Content<'_>,
    last: Option<&Picture>,
    (width, height): (f64, f64),
) -> Picture {
    let first = last
        .filter(|last| last.room == (width / last.zoom, height / last.zoom))
        .map_or(1.0, |last| last.zoom);
    let at = |zoom: f64| (zoom, best_layout(content, (width / zoom, height / zoom), last));
    let mut zooms = [1.0, 0.9, 0.8].into_iter().filter(|zoom| *zoom <= first).map(at);
    let (zoom, layout) =
        zooms.find(|(_, layout)| layout.overflow_ratio() <= 1.0).unwrap_or_else(|| at(ZOOM_MIN));

    let smallest = style_at_scale(
        content,
        width,
        CANDIDATE_SCALES[CANDIDATE_SCALES.len() - 1],
        width < PORTRAIT_BELOW_WIDTH,
        false,
    );

    let needed_height = Layout::new(smallest, (width, height)).size.1;
    let picture = layout.paint();
    Picture {
        zoom,
        needed_height,
        touches: enlarge_click_targets(picture.touches, zoom),
        ..picture
    }
}

/// Returns the least and the ideal height at a width.
pub(crate) fn heights(content: Content<'_>, width: f64) -> (f64, f64) {
    const COLUMN_SCALE: f64 = 0.76;
    const HEIGHT_MAX: f64 = 400.0;

    let size = |scale: f64, is_upright: bool| {
        Layout::new(style_at_scale(content, width, scale, is_upright, true), (width, 0.0)).size
    };
    let smallest = CANDIDATE_SCALES[CANDIDATE_SCALES.len() - 1];
    let is_upright = width < PORTRAIT_BELOW_WIDTH
        || (width < LANDSCAPE_FROM_WIDTH && size(smallest, false).0 > width + 0.5);
    let least = size(smallest, is_upright).1;
    (least, size(COLUMN_SCALE, is_upright).1.min(HEIGHT_MAX).max(least))
}

fn style_at_scale<'a>(
    Content { lab, scene }: Content<'a>,
    width: f64,
    scale: f64,
    is_upright: bool,
    is_playing: bool,
) -> Style<'a> {
    Style {
        lab,
        scene,
        scale,
        is_upright,
        width: (width - 2.0 * MARGIN).max(200.0),
        is_playing,
        least_font: FONT_SIZE_MIN,
    }
}

/// Returns the largest layout that fits, or the layout that overflows least if none fits.
pub(crate) fn best_layout<'a>(
    content: Content<'a>,
    room: (f64, f64),
    last: Option<&Picture>,
) -> Layout<'a> {
    let width = room.0;
    let is_playing = last.is_some();
    let last = last.filter(|last| last.room == room);
    let orientations: &[bool] = match last {
        Some(last) if last.is_upright => &[true],
        _ if width < PORTRAIT_BELOW_WIDTH => &[true],
        _ if width < LANDSCAPE_FROM_WIDTH => &[false, true],
        _ => &[false],
    };

    let mut closest: Option<Layout<'a>> = None;
    for &is_upright in orientations {
        let full = if is_upright { FULL_SCALE_WIDTHS.1 } else { FULL_SCALE_WIDTHS.0 };

        let most = last
            .map_or((width / full).clamp(0.76, if is_upright { 1.0 } else { 1.5 }), |last| {
                last.grain.dot / SLOT_SIZE
            });

        let most = most.min((width / 1_300.0).max(1.0));
        for scale in CANDIDATE_SCALES.into_iter().filter(|scale| *scale <= most + 0.001) {
            let layout =
                Layout::new(style_at_scale(content, width, scale, is_upright, is_playing), room);

            // If most texts would have to wrap at this scale, prefer a smaller scale.
            let is_squeezed = !is_upright
                && scale > 0.7
                && layout.measured.ideal_width > layout.style.width * 1.04;
            if layout.overflow_ratio() <= 1.0 && !is_squeezed {
                return layout;
            }

            if closest
                .as_ref()
                .is_none_or(|closest| layout.overflow_ratio() < closest.overflow_ratio())
            {
                closest = Some(layout);
            }
        }
    }

    closest.expect("the smallest scale is always tried")
}

/// A picture at one scale.
pub(crate) struct Layout<'a> {
    style: Style<'a>,
    measured: Measured<'a>,
    available_size: (f64, f64),
    /// The layout's width and required height, including the margins.
    size: (f64, f64),
}

impl<'a> Layout<'a> {
    fn new(style: Style<'a>, room: (f64, f64)) -> Layout<'a> {
        let measured = crate::graph::measure(style);
        let (width, height) = measured.least_size;
        let size = (style.width.max(width) + 2.0 * MARGIN, height + 2.0 * MARGIN);
        Layout { style, measured, available_size: room, size }
    }

    /// Returns the ratio of the layout's size to the available space. The ratio exceeds 1 if the layout does not fit.
    /// Excess width is penalized more than excess height, because only the height can be scrolled.
    fn overflow_ratio(&self) -> f64 {
        libm::pow(self.size.0 / (self.available_size.0 + 0.5), 8.0)
            .max(self.size.1 / (self.available_size.1 + 0.5))
    }

    pub(crate) fn paint(self) -> Picture {
        let Layout { style, measured, available_size: room, size } = self;
        let width = size.0.max(room.0);
        let height = size.1.max(room.1);
        let bounds = Rect::from_origin_size(0.0, 0.0, width, height).inset(MARGIN);
        let mut canvas = Canvas::new(style, bounds);
        (measured.paint)(&mut canvas, bounds);
        canvas.draw_condition_badges();

        canvas.draw_service_failure();
        if faultline_sim::language::current().is_some() {
            canvas.fit_texts(bounds.inset(-MARGIN), &[]);
        }

        Picture {
            width,
            height,
            areas: canvas
                .part_bounds
                .iter()
                .map(|spot| (spot.key, spot.area_with_caption))
                .collect(),
            marks: canvas.marks,
            touches: canvas.click_targets,
            links: canvas.links,
            cut_marks: canvas.cut_marks,
            room,
            grain: PictureScale { dot: style.scaled(SLOT_SIZE), flat: room.0 / room.1 },
            needed_height: size.1,
            zoom: 1.0,
            is_upright: style.is_upright,
        }
    }
}

impl Canvas<'_> {
    /// Draws a failure badge if the service is failing, unless the picture already shows a cross or a failed request.
    fn draw_service_failure(&mut self) {
        let service = &self.style.scene.service;
        let is_cross = |mark: &Mark| {
            matches!(
                mark.ink,
                MarkShape::Sign { sign: Sign::Wrong, .. }
                    | MarkShape::Dot { look: Look::Failed | Look::Rejected, .. }
            )
        };

        if !service.failed || self.marks.iter().any(is_cross) {
            return;
        }

        let clients = self.style.scene.nodes.iter().filter(|node| node.id.is_client());
        let spots: Vec<PartBounds> =
            clients.filter_map(|node| self.bounds_of(Key::node(node.id))).collect();
        if let [spot] = spots[..] {
            return self.with_key(spot.key, |canvas| {
                canvas.draw_badge(spot.symbol_area, spot.is_round, Sign::Wrong)
            });
        }

        let text = tr!(
            "{failing} of {total} not served",
            failing = service.failing,
            total = service.total
        );

        let font = self.style.label_font(Tone::Bad);
        let bounds = self.bounds;
        let size = font.size * 1.4;
        let width = size + 6.0 + font.width(&text);
        let inner = bounds.inset(size / 2.0);

        let corners = [(0.0, 1.0), (1.0, 1.0), (1.0, 0.0), (0.0, 0.0)];
        let areas = corners.map(|(x, y)| {
            Rect::from_origin_size(
                bounds.left + x * (bounds.width() - width),
                inner.at(0.0, y).y - size / 2.0,
                width,
                size,
            )
        });

        let covers_node = |area: &Rect| {
            self.part_bounds.iter().any(|spot| spot.is_round && spot.symbol_area.overlaps(area))
        };
        let free = areas.into_iter().find(|area| self.is_area_free(*area) && !covers_node(area));
        self.with_key(Key("failure note", 0), |canvas| {
            let area = free.unwrap_or(areas[3]);
            canvas.draw_sign(area.at(0.0, 0.5).moved(size / 2.0, 0.0), size, Sign::Wrong);
            if free.is_some() {
                canvas.draw_text(
                    area.at(0.0, 0.5).moved(size + 6.0, 0.0),
                    &text,
                    font,
                    Anchor::Start,
                );
            }
        });
    }
}

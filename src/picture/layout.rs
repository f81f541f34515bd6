//! The three layouts of a picture, and the choice between them.

/// An arrangement of a picture, on a sheet of a fixed size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layout {
    /// For a lab that fills the window.
    Wide,
    /// For a lesson, a comparison or a text column.
    Compact,
    /// For a phone.
    Upright,
}

impl Layout {
    /// Every layout, the most detailed first.
    pub const ALL: [Layout; 3] = [Layout::Wide, Layout::Compact, Layout::Upright];

    /// Returns the argument for this layout.
    pub fn pick<T>(self, wide: T, compact: T, upright: T) -> T {
        match self {
            Layout::Wide => wide,
            Layout::Compact => compact,
            Layout::Upright => upright,
        }
    }

    /// Returns the width and the height of the sheet.
    pub fn size(self) -> (f64, f64) {
        self.pick((1_376.0, 536.0), (640.0, 320.0), (358.0, 446.0))
    }

    /// Returns the smallest scale at which the sheet is drawn. Small text does not shrink with it, so the sheet must
    /// have room for text of 12 pixels divided by this scale.
    pub fn least_scale(self) -> f64 {
        self.pick(0.68, 0.9, 0.9)
    }

    /// Returns the least height at which a whole sheet of this width needs no zoom.
    pub fn least_height(width: f64) -> f64 {
        let layout = Layout::best_for((width, f64::INFINITY), &|it| Some(it.size()));
        layout.size().1 * layout.least_scale()
    }

    /// Returns the first layout that fits the room, or else the one that comes closest. `size_of` gives the size of a
    /// layout's content, if it has any.
    pub(crate) fn best_for(
        room: (f64, f64),
        size_of: &dyn Fn(Layout) -> Option<(f64, f64)>,
    ) -> Layout {
        let mut best = (Layout::Compact, 0.0);
        for layout in Layout::ALL {
            let Some((width, height)) = size_of(layout) else { continue };
            let share =
                |room: f64, length: f64| ((room + 0.01) / length / layout.least_scale()).min(1.0);
            // A lack of width counts more, because the page can grow only in height.
            let fit = libm::pow(share(room.0, width), 2.0).min(share(room.1, height));
            if fit > best.1 {
                best = (layout, fit);
            }
        }
        best.0
    }
}

#[cfg(test)]
mod tests {
    use super::Layout::{self, Compact, Upright, Wide};

    #[test]
    fn each_place_on_the_page_gets_its_layout() {
        let places = [
            ((1_376.0, 549.0), Wide),
            ((1_216.0, 369.0), Wide),
            ((976.0, 422.0), Wide),
            ((906.0, 554.0), Compact),
            ((587.0, 438.0), Compact),
            ((680.0, 200.0), Compact),
            ((358.0, 473.0), Upright),
            ((358.0, 208.0), Upright),
        ];

        for (room, layout) in places {
            assert_eq!(Layout::best_for(room, &|it| Some(it.size())), layout, "{room:?}");
        }
    }
}

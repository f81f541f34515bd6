//! Places the frame that highlights a part of a picture.

use crate::{Key, Mark, Picture, Rect};

/// The room that a frame's line needs beside a text, in pixels.
const LINE_ROOM: f64 = 3.5;

impl Picture {
    /// Returns the outer edge of a frame around each of the chosen parts. No frame crosses a text.
    pub fn spotlights(&self, is_chosen: &dyn Fn(Key) -> bool) -> Vec<Rect> {
        let is_moving = |mark: &Mark| matches!(mark.key.0.0, "message" | "stream");
        let texts = self.marks.iter().filter(|it| it.text().is_some() && !is_moving(it));
        let margin = (self.width / 160.0).clamp(5.0, 8.0);

        let chosen = self.areas.iter().filter(|(key, _)| is_chosen(*key));
        let frame = |part| frame(part, margin, &texts.clone().map(Mark::area).collect::<Vec<_>>());
        chosen.map(|(_, part)| frame(*part)).collect()
    }
}

/// Encloses the texts that touch a part, and keeps a margin as far as the other texts allow.
fn frame(mut part: Rect, margin: f64, texts: &[Rect]) -> Rect {
    let touches = |part: Rect, text: &Rect| {
        part.union(text) != part && text.overlaps(&part.inset(-LINE_ROOM))
    };
    while let Some(text) = texts.iter().find(|text| touches(part, text)) {
        part = part.union(text);
    }

    let mut frame = part.inset(-margin);
    for text in texts {
        if !text.overlaps(&frame) || text.overlaps(&part) {
            continue;
        }

        if text.bottom <= part.top - LINE_ROOM {
            frame.top = text.bottom;
        } else if text.top >= part.bottom + LINE_ROOM {
            frame.bottom = text.top;
        } else if text.right <= part.left {
            frame.left = text.right;
        } else {
            frame.right = text.left;
        }
    }
    frame
}

#[cfg(test)]
mod tests {
    use super::frame;
    use crate::xywh;

    #[test]
    fn a_frame_encloses_a_label_that_sticks_out_and_stops_before_a_neighbour() {
        let texts = [xywh(150.0, 110.0, 80.0, 16.0), xywh(100.0, 79.0, 50.0, 16.0)];
        let part = xywh(100.0, 100.0, 100.0, 50.0);

        assert_eq!(frame(part, 8.0, &texts), xywh(92.0, 95.0, 146.0, 63.0));
    }
}

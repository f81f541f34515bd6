//! Gives shapes an identity: named parts, nodes and controls.

use faultline_sim::{Condition, NodeId, tr};

use super::Sheet;
use crate::{ClickAction, Key, Mark, MarkShape, Paint, Point, Rect, Sign, StagedRequest, Target};

/// The space around the parts of an excerpt, for their badges.
const EXCERPT_MARGIN: f64 = 16.0;
/// Maximum number of lines of a node's text in its accessible name.
const NAME_LINES_MAX: usize = 3;

impl Sheet<'_> {
    /// Draws shapes that keep their identity when others come and go, so that the page does not redraw them. If the
    /// key's name is `request`, `coin`, `knob` or `runner`, they glide to a new position.
    pub fn keyed(&mut self, key: Key, draw: impl FnOnce(&mut Self)) {
        let key = self.key_for_page(key);
        let outer = std::mem::replace(&mut self.canvas.current_key, key);
        draw(self);
        self.canvas.current_key = outer;
    }

    /// Draws a part that a lesson can point at, and a figure can show by itself, under any of these names. A story
    /// can leave it out.
    pub fn part(&mut self, names: &[&'static str], area: Rect, draw: impl FnOnce(&mut Self)) {
        if !names.iter().all(|name| self.shows(name)) {
            return;
        }

        let first_mark = self.canvas.marks.len();
        let key = names.first().map_or(Key::NONE, |name| self.unused_key(name));
        self.keyed(key, draw);
        self.add_names(names, area, first_mark);
    }

    /// Returns false while a story leaves out the parts with this name.
    pub fn shows(&self, name: &str) -> bool {
        !self.scene().hidden_parts.contains(&name)
    }

    /// Draws a node, which a click on `area` selects. The top left corner gets a badge if the node is paused, slow or
    /// cut off. The first lines of text become the accessible name.
    ///
    /// Directly within `draw`, a [`card`](Sheet::card), [`drum`](Sheet::drum) or [`process`](Sheet::process) looks broken
    /// while the node is down. A node that has none of these gets a fault sign instead.
    pub fn node(&mut self, node: NodeId, area: Rect, draw: impl FnOnce(&mut Self)) {
        let start = (self.canvas.marks.len(), self.canvas.click_targets.len());
        self.keyed(Key::node(node), |sheet| {
            sheet.canvas.add_part_bounds(area);
            draw(sheet);
            sheet.finish_node(node, area, start);
        });
    }

    /// Makes an area clickable. The key must be unique among the picture's controls.
    pub fn control(&mut self, key: Key, area: Rect, action: ClickAction, label: &str) {
        self.canvas.click_targets.push(Target::new(key, area, &action, label.into()));
    }

    /// Makes requests selectable: a click in `area` selects the one whose rectangle is nearest.
    pub(crate) fn selectable_requests(
        &mut self,
        area: Rect,
        requests: &[(Rect, StagedRequest)],
        label: &str,
    ) {
        let Some((_, first)) = requests.first() else { return };
        let targets = &mut self.canvas.click_targets;
        let key = Key("requests", targets.iter().filter(|it| !it.within.is_empty()).count() as u64);
        let relative = |(place, request): &(Rect, StagedRequest)| {
            (place.moved(-area.left, -area.top), ClickAction::Request(*request))
        };
        let target =
            Target::new(key, area, &ClickAction::Request(*first), tr!("{label}: select one"));
        targets.push(Target { within: requests.iter().map(relative).collect(), ..target });
    }

    /// During playback, requests change places too fast to glide. They are then identified by their place within their
    /// part, so that a queue that advances leaves most of the page's elements as they are.
    fn key_for_page(&self, key: Key) -> Key {
        if key.0 == "request" && self.canvas.style.is_playing {
            Key("place", self.part_marks.len() as u64)
        } else {
            key
        }
    }

    fn unused_key(&self, name: &'static str) -> Key {
        Key(name, self.part_marks.iter().filter(|(key, _)| key.0 == name).count() as u64)
    }

    fn add_names(&mut self, names: &[&'static str], area: Rect, first_mark: usize) {
        for name in names {
            let key = self.unused_key(name);
            self.canvas.with_key(key, |canvas| canvas.add_part_bounds(area));
            self.part_marks.push((key, first_mark..self.canvas.marks.len()));
        }
    }

    fn finish_node(
        &mut self,
        node: NodeId,
        area: Rect,
        (first_mark, first_target): (usize, usize),
    ) {
        let key = Key::node(node);
        let marks = &self.canvas.marks[first_mark..];
        let lines = marks.iter().filter_map(Mark::text);
        let lines: Vec<&str> = lines.take(NAME_LINES_MAX).collect();
        let name = self.canvas.style.describe_node(node, lines.join(", "));

        let looks_broken = marks.iter().any(|mark| mark.key.0 == key && shows_damage(mark));
        if self.condition(node) == Condition::Down && !looks_broken {
            self.badge(area, Sign::Fault);
        }

        // The node's control lies beneath the controls within the node.
        let target = Target::new(key, area, &ClickAction::Node(node), name);
        self.canvas.click_targets.insert(first_target, target);
        self.part_marks.push((key, first_mark..self.canvas.marks.len()));
    }

    /// Removes everything but the parts with these keys, and what lies between them.
    pub(super) fn keep_only(&mut self, keys: &[Key]) {
        self.part_marks.retain(|(key, _)| keys.contains(key));
        let canvas = &mut self.canvas;
        let shown = canvas.part_bounds.iter().filter(|part| keys.contains(&part.key));
        let whole = shown.map(|part| part.area_with_caption).reduce(|a, b| a.union(&b));
        let whole = whole.map(|area| area.inset(-4.0));
        let is_inside = |area: Rect| whole.is_some_and(|whole| whole.union(&area) == whole);

        let mut indices = 0..;
        canvas.marks.retain(|mark| {
            let index = indices.next().unwrap_or_default();
            self.part_marks.iter().any(|(_, marks)| marks.contains(&index))
                || is_inside(mark.area())
        });

        canvas.click_targets.retain(|target| is_inside(target.area));
        canvas.part_bounds.retain(|part| is_inside(part.area_with_caption));
        let has_point = |point: &Point| is_inside(Rect::around(*point, 0.0));
        canvas.links.retain(|(_, path)| path.iter().all(has_point));
        canvas.cut_marks.retain(|(ends, _)| canvas.links.iter().any(|link| link.0 == *ends));
        self.links.retain(|link| link.path.iter().all(has_point));
        canvas.shown_cuts.retain(|ends| self.links.iter().any(|link| link.ends == *ends));
    }

    /// Returns the area of what remains of an excerpt, if anything does.
    pub(crate) fn excerpt_area(&self) -> Option<Rect> {
        let areas = self.canvas.part_bounds.iter().map(|part| part.area_with_caption);
        let parts = areas.reduce(|a, b| a.union(&b))?.inset(-EXCERPT_MARGIN);
        let parts =
            Rect { left: parts.left.max(0.0), right: parts.right.min(self.area().right), ..parts };
        Some(self.canvas.marks.iter().fold(parts, |all, mark| all.union(&mark.area())))
    }
}

fn shows_damage(mark: &Mark) -> bool {
    match &mark.ink {
        MarkShape::Sign { sign, .. } => *sign == Sign::Fault,
        MarkShape::Box(it) => it.fill == Paint::PaleBad,
        MarkShape::Outline(it) => it.fill == Paint::PaleBad,
        _ => false,
    }
}

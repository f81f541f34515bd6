//! Adds the nodes that a list of parts leaves out.

use faultline_sim::stage::{ClickAction, Key, Part, PartKind, Sign, Tone};
use faultline_sim::view::SceneNode;
use faultline_sim::{Condition, Standing, tr};

use super::frame::Frame;
use crate::mark::Anchor;
use crate::style::Style;

/// The nodes listed under "Other nodes" get captions only if there are at most this many.
const CAPTIONED_NODES_MAX: usize = 5;

impl<'a> Style<'a> {
    /// Returns the "Other nodes" row, which lists the nodes that appear nowhere else in the picture.
    pub(super) fn other_nodes_frame(self) -> Frame<'a> {
        let mut shown = Vec::new();
        self.scene.stage.parts.iter().for_each(|part| self.collect_shown_keys(part, &mut shown));
        let is_missing = |node: &&SceneNode| {
            !shown.contains(&Key::node(node.id))
                && (node.standing != Some(Standing::Outside) || node.condition != Condition::Up)
        };
        let missing: Vec<&SceneNode> = self.scene.nodes.iter().filter(is_missing).collect();
        let has_captions = missing.len() <= self.by_orientation(CAPTIONED_NODES_MAX, 3);
        let font = self.font(14.0, false, self.note_font(Tone::Quiet).paint);
        let are_named = missing.iter().all(|node| self.has_name(node.id));
        let title =
            Frame::text(if are_named { "" } else { tr!("Other nodes:") }, font, Anchor::Start);

        let chips = missing.into_iter().map(|node| self.node_chip(node, has_captions));
        self.wrapping_row(
            [title].into_iter().filter(|it| !it.is_empty()).chain(chips).collect(),
            self.scaled(self.by_orientation(22.0, 12.0)),
        )
    }

    fn collect_shown_keys(&self, part: &Part, keys: &mut Vec<Key>) {
        keys.push(part.key);
        match &part.what {
            PartKind::Grid(grid) => keys.extend(grid.columns.iter().map(|column| column.key)),
            PartKind::Chain(chain) => keys.extend(chain.steps.iter().map(|step| step.key)),
            PartKind::Fan(fan) => keys.extend(fan.layers.iter().map(|layer| Key::node(layer.node))),
            PartKind::Ripples(_) | PartKind::Graph(_) => {
                keys.extend(self.scene.nodes.iter().map(|node| Key::node(node.id)))
            }
            PartKind::ResponsiveTable(table) if self.is_upright => {
                return table
                    .rows
                    .iter()
                    .flatten()
                    .for_each(|part| self.collect_shown_keys(part, keys));
            }
            _ => {}
        }

        part.children(self.is_upright)
            .into_iter()
            .for_each(|part| self.collect_shown_keys(part, keys));
    }

    fn node_chip(self, node: &'a SceneNode, has_caption: bool) -> Frame<'a> {
        let id = node.id;
        let size = self.scaled(34.0).max(26.0);
        let name = self.lab.node_name(id);
        let is_named = self.has_name(id);
        let (role, tone) = match node.condition {
            Condition::Up if is_named => (name, Tone::Quiet),
            Condition::Up if node.view.role == "node" => ("running".into(), Tone::Quiet),
            Condition::Up => {
                (node.view.role.split(',').next().unwrap_or_default().to_string(), Tone::Quiet)
            }
            condition if is_named => (format!("{name}: {}", condition.word()), Tone::Bad),
            condition => (format!("{id} is {}", condition.word()), Tone::Bad),
        };

        if is_named {
            return self.named_chip(node, role, tone);
        }

        let disc = Frame::fixed(size, size).with_background(move |canvas, area| {
            canvas.set_symbol_area(area, true);
            canvas.draw_process(area.centre(), size / 2.0, Tone::Plain);
            if node.condition != Condition::Down {
                let font = self.font(13.0, true, self.title_font(Tone::Plain).paint);
                canvas.draw_text(area.centre(), &id.to_string(), font, Anchor::Middle);
            }
        });

        let caption =
            if has_caption || node.condition == Condition::Down { role.as_str() } else { "" };
        let font = self.font(14.0, false, self.note_font(tone).paint);
        Frame::row(vec![disc, Frame::text(caption, font, Anchor::Start)], self.scaled(8.0))
            .with_key(Key::node(id))
            .on_click(ClickAction::Node(id), format!("Node {id}, {role}"))
    }

    /// Returns the chip of a node that has a display name. It shows the name and no id.
    fn named_chip(self, node: &'a SceneNode, caption: String, tone: Tone) -> Frame<'a> {
        let id = node.id;
        let size = self.scaled(22.0).max(18.0);
        let disc = Frame::fixed(size, size).with_background(move |canvas, area| {
            canvas.set_symbol_area(area, true);
            canvas.draw_process(area.centre(), size / 2.0, Tone::Plain);
            if node.ails && node.condition != Condition::Down {
                canvas.draw_badge(area, true, Sign::Fault);
            }
        });

        let font = self.font(14.0, false, self.note_font(tone).paint);
        Frame::row(vec![disc, Frame::text(&caption, font, Anchor::Start)], self.scaled(6.0))
            .with_key(Key::node(id))
            .on_click(ClickAction::Node(id), caption)
    }
}

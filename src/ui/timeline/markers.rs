//! The markers that show actions on the timeline. The user can drag a marker to move its action, or click the marker to
//! edit the action.

use yew::prelude::{Callback, FocusEvent, Html, MouseEvent, PointerEvent, classes, html};

use faultline_controller::{Shared, join_phrases};
use faultline_diagrams::lanes::{Bar, fault_rows};
use faultline_diagrams::timeline::{ActionEffect, TimeScale, group_overlapping};
use faultline_kit::Lab;
use faultline_picture::text_metrics;
use faultline_play::Chip;
use faultline_play::explain::faults::Fault;
use faultline_play::explain::faults::lanes::{Lane, Subject};
use faultline_play::explain::names::labels;
use faultline_play::explain::names::words::format_clock;
use faultline_play::explain::press::{Press, Presses};
use faultline_play::script::any_input;
use faultline_sim::{Scene, SharedSort, Time, tr};

use crate::browser;
use crate::number::px;
use crate::state::{MarkerMsg, Msg};
use crate::widgets::{Icon, filter_map_callback, render_fault_number};

use super::heights::{ROW_HEIGHT, rem};

/// Width of an icon-only marker, in pixels at the default text size. `LABEL_PADDING` is the width that a labelled
/// marker needs in addition to its text.
const ICON_MARKER_WIDTH: f64 = 48.0;
const LABEL_PADDING: f64 = 32.0;

#[derive(Clone, PartialEq)]
pub struct Markers {
    pub lab: &'static Lab,
    pub scene: Shared<Scene>,
    pub chips: Shared<Vec<Chip>>,
    pub presses: Shared<Presses>,
    pub faults: Shared<Vec<Fault>>,
    /// Time and text of each action that the scenario has yet to perform.
    pub upcoming: Vec<(Time, String)>,
    /// Index of the marker that is the tab stop.
    pub focused_index: usize,
    /// Whether the user chose that marker. It then represents its group.
    pub is_focus_chosen: bool,
    /// Index and current time of the marker being dragged.
    pub drag: Option<(usize, Time)>,
    pub can_drag: bool,
    /// Whether the lane of faults has a single row.
    pub has_one_row: bool,
    pub dispatch: Callback<Msg>,
}

/// An action to show on the track.
struct TrackAction<'a> {
    /// The action's index in `chips`; `None` for an upcoming action.
    chip_index: Option<usize>,
    time: Time,
    text: &'a str,
    /// The press that applied the action; `None` for an upcoming or a rejected action.
    press: Option<&'a Press>,
}

impl TrackAction<'_> {
    fn label(&self, lab: &Lab) -> String {
        self.press.map_or_else(|| labels::action_label(lab, self.text), |press| press.label(lab))
    }
}

/// Returns the accessible name of an action: "Kill n4 at 1.200 s".
fn accessible_name(label: &str, chip: &Chip, time: Time) -> String {
    let scripted = if chip.scripted { tr!("from a script") } else { "" };
    let ahead = if chip.ahead { tr!("upcoming") } else { "" };
    let refused = chip.refused.as_ref().map_or_else(String::new, |why| tr!("not done: {why}"));
    join_phrases(&[&tr!("{label} at {time}", time = format_clock(time)), scripted, ahead, &refused])
}

impl Markers {
    /// Renders the markers on a track of the given `width`. Markers that would overlap are merged into a single marker
    /// that shows their count and the most important of them. `place` returns the fraction of the track at which an
    /// action lies, and whether it gets a marker. With the run's `bars`, a fault's marker is the handle of its bar, and
    /// the others go where no bar is.
    pub fn render(
        &self,
        scale: TimeScale,
        width: f64,
        bars: Option<&[Bar<'_>]>,
        place: &dyn Fn(Time, &str) -> (f64, bool),
    ) -> Html {
        let unit = browser::text_scale();
        let press_of = |chip: &Chip| self.presses.at_step(chip.step?);
        let dragged = self.drag.and_then(|(index, _)| press_of(self.chips.get(index)?));
        let time_of = |index, chip: &Chip| {
            let follows = dragged.zip(chip.step).is_some_and(|(press, step)| press.contains(step));
            self.drag.filter(|(it, _)| *it == index || follows).map_or(chip.time, |it| it.1)
        };

        let done = self.chips.iter().enumerate();
        let done = done.map(|(index, chip)| TrackAction {
            chip_index: Some(index),
            time: time_of(index, chip),
            text: &chip.words,
            press: press_of(chip),
        });

        let upcoming = self.upcoming.iter().map(|(time, words)| TrackAction {
            chip_index: None,
            time: *time,
            text: words,
            press: None,
        });

        let mut all: Vec<TrackAction<'_>> = done.chain(upcoming).collect();
        // Always keep the focused marker, so that keyboard navigation has a starting point. If that marker is outside
        // the visible time range, it is clamped to the edge of the track.
        all.retain(|it| place(it.time, it.text).1 || it.chip_index == Some(self.focused_index));
        all.shared_sort_by_key(|it| it.time);

        let left = |it: &TrackAction<'_>| {
            (place(it.time, it.text).0 * width).min(width - ICON_MARKER_WIDTH * unit).max(0.0)
        };
        let rows = bars.filter(|_| !self.has_one_row).map_or(1, fault_rows);
        let row_height = 2.0 * ROW_HEIGHT / rows.max(2) as f64;
        let bars: Vec<&Bar<'_>> =
            bars.into_iter().flatten().filter(|it| it.subject().lane() == Lane::Fault).collect();

        let bar_of = |action: &TrackAction<'_>| {
            let subject = Subject::Fault(self.fault_of(action)?);
            bars.iter().find(|bar| bar.entries.iter().any(|it| it.subject == subject))
        };
        // The room from a position to the next bar of a row. It is negative on a bar.
        let room_in = |row: usize, x: f64| {
            let later = bars.iter().filter(|it| {
                it.row == row && it.reach().max(it.left + ICON_MARKER_WIDTH) * unit > x + 1.0
            });
            later.map(|it| it.left * unit).fold(width, f64::min) - x
        };
        let row_of = |action: &TrackAction<'_>| {
            let repaired =
                bars.iter().filter(|it| it.summary().end == Some(action.time)).map(|it| it.row);
            let is_free =
                |row: &usize| room_in(*row, left(action)) >= ICON_MARKER_WIDTH * unit - 1.0;
            bar_of(action)
                .map(|it| it.row)
                .or_else(|| repaired.chain(0..rows).find(is_free))
                .unwrap_or(rows - 1)
        };

        let held = self.drag.map(|it| it.0).or(self.is_focus_chosen.then_some(self.focused_index));
        let marker = |group: &[&TrackAction<'_>], row: usize, end: f64| {
            // Reversed, so that the earliest of equally important actions wins.
            let shown = group.iter().rev().max_by_key(|it| {
                let is_held = held.is_some() && it.chip_index == held;
                // A split that a later one has replaced must not name both.
                let lasts = self.fault_of(it).is_some_and(|fault| fault.ended.is_none());
                (is_held, it.chip_index.is_some(), it.press.is_some(), self.effect_of(it), lasts)
            });
            let shown = *shown.unwrap_or(&group[0]);

            // Place the label at its own action, so that earlier events do not look like its effects.
            let has_bar = bar_of(shown).is_some();
            let x = if has_bar {
                place(shown.time, shown.text).0.clamp(0.0, 1.0) * width
            } else {
                left(shown).min(end - ICON_MARKER_WIDTH * unit).max(left(group[0]))
            };
            let room = (end - x).min(room_in(row, x));

            let is_tab_stop = group.iter().any(|it| it.chip_index == Some(self.focused_index));
            let presses =
                group.chunk_by(|one, next| one.press.is_some() && one.press == next.press).count();
            let label = self
                .fault_of(shown)
                .map_or_else(|| shown.label(self.lab), |it| it.description(self.lab));
            let label = if presses > 1 { format!("{label} +{}", presses - 1) } else { label };
            let fits = (text_metrics::width(&label, 12.0, true) + LABEL_PADDING) * unit <= room;
            let count = (presses > 1).then(|| format!("+{}", (presses - 1).min(99)));
            let is_outside = !place(shown.time, shown.text).1;
            let text = if fits { Some(label) } else { count }.filter(|_| !has_bar && !is_outside);

            let key = shown
                .chip_index
                .map_or_else(|| format!("{row} at {}", shown.time.0), |index| index.to_string());
            let done: Vec<&str> =
                group.iter().filter(|it| it.chip_index.is_some()).map(|it| it.text).collect();
            let style = format!(
                "left:{}px;top:{};height:{}",
                px(x),
                rem(row_height * row as f64),
                rem(row_height)
            );
            // In a single row, a marker may lie on the words of a bar.
            let is_covering = self.has_one_row && !has_bar && room < 0.0;
            let class = classes!(
                has_bar.then_some("handle"),
                is_outside.then_some("outside"),
                is_covering.then_some("covering")
            );
            html! {
                <li {key} {class} data-actions={done.join("\n")} ~style={style}>
                    { self.render_marker(shown, text, is_tab_stop, scale, width) }
                </li>
            }
        };

        let action_rows: Vec<usize> = all.iter().map(row_of).collect();
        let mut markers = Vec::new();
        for row in 0..rows {
            let own: Vec<_> =
                all.iter().zip(&action_rows).filter(|it| *it.1 == row).map(|it| it.0).collect();
            let offsets: Vec<f64> = own.iter().map(|it| left(it)).collect();
            for range in group_overlapping(&offsets, ICON_MARKER_WIDTH * unit) {
                let end = *offsets.get(range.end).unwrap_or(&width);
                let first = own[range.start];
                markers.push(((first.time, first.chip_index), marker(&own[range], row, end)));
            }
        }
        markers.shared_sort_by_key(|(order, _)| *order);

        html! {
            <ul class="markers" id="region-script" tabindex="-1" aria-label={tr!("Actions in this run")}>
                { for markers.into_iter().map(|(_, marker)| marker) }
            </ul>
        }
    }

    fn fault_of(&self, action: &TrackAction<'_>) -> Option<&Fault> {
        let step = action.press?.inputs[0].step;
        self.faults.iter().find(|it| it.steps.contains(&step))
    }

    /// Returns the greatest effect of an action's press.
    fn effect_of(&self, action: &TrackAction<'_>) -> ActionEffect {
        let effect = match action.press {
            Some(press) => press
                .inputs
                .iter()
                .map(|it| ActionEffect::of(&it.input, it.time, &self.scene))
                .max(),
            None => any_input(action.text, self.lab)
                .ok()
                .map(|input| ActionEffect::of(&input, action.time, &self.scene)),
        };

        effect.unwrap_or(ActionEffect::Neutral)
    }

    fn render_marker(
        &self,
        placed: &TrackAction<'_>,
        text: Option<String>,
        is_tab_stop: bool,
        scale: TimeScale,
        width: f64,
    ) -> Html {
        let fault = self.fault_of(placed);
        let (icon, tone) = match self.effect_of(placed) {
            _ if fault.is_some_and(Fault::is_harmless_change) => (Icon::Sliders, Some("neutral")),
            ActionEffect::Neutral => (Icon::Sliders, Some("neutral")),
            ActionEffect::Repair => (Icon::Restart, Some("repair")),
            _ => (Icon::Bolt, None),
        };

        let class = classes!("marker", tone);
        let Some(index) = placed.chip_index else {
            let name = tr!(
                "{label} at {time}",
                label = placed.label(self.lab),
                time = format_clock(placed.time)
            );
            return html! {
                <span class={classes!(class, "ahead")} role="img" aria-label={name.clone()} title={name}>
                    { icon.html() }{ text }
                </span>
            };
        };

        let chip = &self.chips[index];
        // Voice control needs the visible words in the name.
        let number = fault.and_then(|it| it.number);
        let visible =
            number.map(|it| text.as_ref().map_or(it.to_string(), |text| format!("{it} {text}")));
        let name = accessible_name(&placed.label(self.lab), chip, placed.time);
        let name = join_phrases(&[&name, &visible.unwrap_or_default()]);
        let edit = self.dispatch.reform(Msg::from);
        let onpointerdown = edit.reform(move |event: PointerEvent| {
            browser::capture_pointer(&event);
            MarkerMsg::Press(index, event.client_x())
        });

        let per_pixel = scale.to.since(scale.from).us() as f64 / width.max(1.0);
        let can_drag = self.can_drag;
        let onpointermove = filter_map_callback(&edit, move |event: PointerEvent| {
            (can_drag && event.buttons() & 1 == 1)
                .then(|| MarkerMsg::Drag(event.client_x(), per_pixel))
        });

        let drop = edit.reform(|_: PointerEvent| MarkerMsg::Release);
        html! {
            <button
                type="button"
                class={classes!(class, chip.ahead.then_some("ahead"), chip.refused.as_ref().map(|_| "refused"))}
                data-chip={index.to_string()}
                data-step={chip.step.map(|step| step.to_string())}
                aria-label={name.clone()}
                title={fault.map_or(name, |it| it.label(self.lab))}
                tabindex={if is_tab_stop { "0" } else { "-1" }}
                onclick={edit.reform(move |_: MouseEvent| MarkerMsg::Click(index))}
                onfocus={edit.reform(move |_: FocusEvent| MarkerMsg::Focus(index))}
                {onpointerdown}
                {onpointermove}
                onpointerup={drop.clone()}
                onpointercancel={drop}
            >
                { fault.map_or_else(|| icon.html(), render_fault_number) }{ " " }{ text }
            </button>
        }
    }
}

//! Draws two silences of a node: the heartbeats around each, and a bar for each detector.

use faultline_kit::detection::stage::brief;
use faultline_picture::boxes::{self, Place};
use faultline_picture::heartbeats::{
    BASELINE, NodeState, draw_heartbeats, draw_lost_heartbeats, draw_numbered_node, draw_silence,
};
use faultline_picture::{Brush, Paint, Rect, Sheet, Sign, Tone, fill, stroke, xy};
use faultline_sim::{Span, Time, tr, trn};

use super::areas::Areas;
use super::{Facts, Verdict, Watched, frame, milliseconds};
use crate::LAB;
use crate::protocol::ensemble::{DetectorKind, SETTING_COUNT};
use crate::spec::trace::{AlarmKind, Silence};

/// The longest ordinary gap between two heartbeats, in intervals. The trace scrolls during this part of a silence.
const USUAL_GAP: f64 = 1.25;

/// A silence on a time axis.
struct Window<'a> {
    facts: &'a Facts,
    node: &'a Watched,
    areas: &'a Areas,
    silence: &'a Silence,
    /// The end of the silence, or the present.
    end: Time,
    /// The room for the bars.
    band: Rect,
    /// The x coordinate of the start of the silence.
    origin: f64,
    units_per_us: f64,
}

pub fn draw(sheet: &mut Sheet, facts: &Facts, node: &Watched, areas: &Areas) {
    let now = sheet.scene().time;
    let (left, right) = node.shown_silences(now);
    let current = Window::new(facts, node, areas, (right, areas.current), now);

    // The two parts of the trace meet at `seam`, so that no time is shown twice.
    let mut trace = areas.trace;
    let mut seam = Time::ZERO;
    if let Some(silence) = left {
        let mut earlier = Window::new(facts, node, areas, (silence, areas.earlier), now);
        let start = current.x(silence.start);
        let end = current.x(earlier.end);
        let is_on_same_axis = current.silence.fault.is_some()
            && start > areas.earlier.at(-0.1, 0.0).x
            && end < areas.earlier.at(0.8, 0.0).x;

        if is_on_same_axis {
            earlier.origin = start;
            earlier.units_per_us = current.units_per_us;
        }
        earlier.draw(sheet);

        if !is_on_same_axis {
            let right = areas.earlier.right + 6.0;
            let shown = Span(((right - earlier.origin) / earlier.units_per_us) as u64);
            seam = current.silence.start.min(silence.start + shown);

            let end = right.min(earlier.x(seam) + earlier.reach());
            earlier.draw_trace(sheet, Rect { right: end, ..trace }, Time::ZERO);
            draw_gap(sheet, Rect { left: end, right, ..trace });
            trace.left = right + 16.0;
            sheet.icon(
                "M-15 7l5-14M-8 7l5-14",
                trace.at(0.0, BASELINE),
                1.0,
                stroke(Paint::Line, 1.6),
            );
        }
    } else {
        frame::draw_methods(sheet, facts, areas);
    }

    current.draw(sheet);
    current.draw_trace(sheet, trace, seam);
}

impl<'a> Window<'a> {
    fn new(
        facts: &'a Facts,
        node: &'a Watched,
        areas: &'a Areas,
        (silence, band): (&'a Silence, Rect),
        now: Time,
    ) -> Self {
        let end = silence.end.unwrap_or(now);
        let interval = facts.interval.us() as f64;
        let length = end.since(silence.start);
        let needed = |kind| match facts.verdict(node, silence, kind) {
            _ if silence.end.is_some() && silence.fault.is_none() => length,
            Verdict::Alarm(at, _) => at.since(silence.start),
            Verdict::Waits => node.patience.map_or(length, |it| it[kind as usize]),
            _ => Span::ZERO,
        };

        let longest = facts.kinds().map(needed).max().unwrap_or_default();
        // A row without others to compare with needs the same axis at every setting.
        let least = if areas.has_high_rows() { SETTING_COUNT } else { facts.setting + 3 };
        // The axis grows in whole intervals, so that it does not change with every heartbeat.
        let intervals = (longest.us() as f64 / interval).ceil().max(least as f64);

        // After a fault, the trace no longer needs room to scroll.
        let margin = if silence.fault.is_some() { 0.6 } else { USUAL_GAP };
        let units_per_us = band.width() / ((intervals + margin) * interval);
        let lead =
            if silence.end.is_some() { 0.0 } else { USUAL_GAP * interval - length.us() as f64 };
        Window {
            facts,
            node,
            areas,
            silence,
            end,
            band,
            origin: band.left + lead.max(0.0) * units_per_us,
            units_per_us,
        }
    }

    fn x(&self, time: Time) -> f64 {
        self.origin + (time.0 as f64 - self.silence.start.0 as f64) * self.units_per_us
    }

    /// Returns the part of `area` from the start of the silence until `time`, or until the edge of the band.
    fn until(&self, time: Time, area: Rect) -> Rect {
        Rect {
            left: self.origin,
            right: self.x(time).min(self.band.right).max(self.origin),
            ..area
        }
    }

    fn draw(&self, sheet: &mut Sheet) {
        let is_alone = self.facts.results.len() == 1;
        let (question, paint) = match (self.silence.fault, self.silence.end) {
            _ if self.blames_monitor() => ("", Paint::Seen),
            (Some(_), None) if is_alone => (tr!("When does it notice?"), Paint::Seen),
            (Some(_), Some(_)) if is_alone => (tr!("When did it notice?"), Paint::Seen),
            (None, Some(_)) if is_alone => (tr!("Is it fooled?"), Paint::Doubt),
            (Some(_), None) if !self.silence.is_race() => (tr!("Who suspects it?"), Paint::Seen),
            (Some(_), _) if !self.silence.is_race() => (tr!("Who suspected it?"), Paint::Seen),
            (Some(_), None) => (tr!("Who notices first?"), Paint::Seen),
            (Some(_), Some(_)) => (tr!("Who noticed first?"), Paint::Seen),
            (None, Some(_)) => (tr!("Who is fooled?"), Paint::Doubt),
            (None, None) => (tr!("How long will it wait?"), Paint::Special),
        };

        let band = self.until(self.end, self.band);
        shade(sheet, band, fill(paint).opacity(if paint == Paint::Seen { 0.11 } else { 0.2 }));
        let centre =
            if self.silence.end.is_some() && sheet.is_wide() { band } else { self.band }.centre().x;
        let (title, tone) = self.title(sheet.is_wide());

        let head = self.band.above(self.areas.title_height);
        let head = Rect::from_centre_size(
            xy(centre, head.centre().y),
            sheet.pick(340.0, 176.0, 150.0),
            head.height(),
        );

        let name = LAB.node_name(self.node.trace.node);
        let time = brief(self.end.since(self.silence.start));
        let head_start = self.silence.head_start(self.facts.interval);
        let note = match paint {
            _ if self.areas.caption.is_none() || self.blames_monitor() => String::new(),
            Paint::Doubt => tr!("{name} was healthy"),
            _ if self.silence.follows_restart => tr!("The monitor has restarted").into(),
            Paint::Seen if self.silence.is_detection_late() => tr!("The monitor lagged").into(),
            _ if head_start.is_some() => {
                tr!("Already silent {lead} earlier", lead = brief(head_start.unwrap_or(Span::ZERO)))
            }
            _ if self.is_alive_but_silent() => tr!("Alive, but silent").into(),
            _ if self.follows_lost_heartbeats() => tr!("At first, the silence is the same").into(),
            // The length would include unread heartbeats, or the time since a repair.
            Paint::Special if self.silence.is_monitor_late => String::new(),
            Paint::Seen if self.silence.end.is_none() && self.node.state.is_running() => {
                String::new()
            }
            _ => tr!("Silent for {time}"),
        };

        sheet.write(head, Place::Top, &[boxes::title(title, tone), boxes::note(note, Tone::Quiet)]);
        if !sheet.is_upright() {
            sheet.write(
                self.areas.headings().column_at(centre, head.width()),
                Place::Centre,
                &[boxes::label(question, Tone::Plain)],
            );
        }

        for (index, result) in self.facts.results.iter().enumerate() {
            self.draw_bar(sheet, result.kind, self.areas.lane(sheet, index));
        }
    }

    /// Returns whether this is a present crash, beside a silence in which a healthy node's heartbeats were lost.
    fn follows_lost_heartbeats(&self) -> bool {
        let earlier = self.node.trace.earlier.as_ref();
        self.silence.is_crash()
            && self.silence.end.is_none()
            && earlier.is_some_and(|it| it.fault.is_none() && it.lost > 0)
    }

    /// Returns whether the node is silent without having crashed, and no suspicion of it counted as a false alarm.
    fn is_alive_but_silent(&self) -> bool {
        let is_false = |kind| {
            matches!(self.silence.alarm(kind, self.facts.setting), Some((_, AlarmKind::False)))
        };
        self.silence.fault.is_some_and(|it| it.0 != NodeState::Crashed)
            && !self.facts.kinds().any(is_false)
    }

    /// Returns whether the node is only slow, so that its heartbeats may be waiting at a lagging monitor.
    fn blames_monitor(&self) -> bool {
        self.silence.is_detection_late() && matches!(self.silence.fault, Some((NodeState::Slow, _)))
    }

    fn title(&self, is_wide: bool) -> (String, Tone) {
        let name = LAB.node_name(self.node.trace.node);
        let Some((fault, _)) = self.silence.fault else {
            return match (self.silence.end, self.silence.lost) {
                (None, _) if self.facts.monitor == NodeState::Slow => {
                    (tr!("The monitor is slow").into(), Tone::Bad)
                }
                (None, _) => (tr!("Since the last beat").into(), Tone::Special),
                _ if self.silence.is_monitor_late => {
                    (tr!("The monitor lagged").into(), Tone::Doubt)
                }
                (Some(end), 0) if end.since(self.silence.start) <= self.facts.ordinary_gap => {
                    (tr!("An ordinary gap").into(), Tone::Doubt)
                }
                (_, 0) => (tr!("A late heartbeat").into(), Tone::Doubt),
                (_, 1) => (tr!("A lost heartbeat").into(), Tone::Doubt),
                (_, count) if is_wide => (
                    trn!(count, "{count} heartbeat was lost", "{count} heartbeats were lost"),
                    Tone::Doubt,
                ),
                (_, count) => {
                    (trn!(count, "{count} lost heartbeat", "{count} lost heartbeats"), Tone::Doubt)
                }
            };
        };

        let is_unreached = match self.silence.end {
            None if self.facts.monitor == NodeState::Works && fault == self.node.state => {
                !self.node.has_helper
            }
            _ => self.silence.alarm(DetectorKind::Probe, self.facts.setting).is_some(),
        };

        let is_present = fault == self.node.state
            || (fault, self.node.state) == (NodeState::CutOff, NodeState::Paused);
        let title = match (fault, self.silence.end.is_none() && is_present) {
            (NodeState::Crashed, true) => tr!("{name} has crashed"),
            (NodeState::Crashed, false) => tr!("{name} was down"),
            (NodeState::Paused, true) => tr!("{name} is paused"),
            (NodeState::Paused, false) => tr!("{name} was paused"),
            (NodeState::CutOff, true) if is_unreached => tr!("{name} is unreachable"),
            (NodeState::CutOff, false) if is_unreached => tr!("{name} was unreachable"),
            (NodeState::CutOff, true) => tr!("{name}'s link is cut"),
            (NodeState::CutOff, false) => tr!("{name}'s link was cut"),
            _ if self.blames_monitor() => tr!("The monitor lagged").into(),
            (_, true) => tr!("{name} is slow"),
            (_, false) => tr!("{name} was slow"),
        };
        (title, Tone::Bad)
    }

    /// Returns how far a heartbeat's spike extends to each side.
    fn reach(&self) -> f64 {
        (self.facts.interval.us() as f64 * self.units_per_us * 0.3).min(12.0)
    }

    fn draw_trace(&self, sheet: &mut Sheet, area: Rect, since: Time) {
        let shown = || self.silence.beats.iter().filter(|it| it.0 >= since);
        let area = Rect { right: area.right.min(self.x(sheet.scene().time)), ..area };
        let beats = |arrived: bool| -> Vec<f64> {
            shown().filter(|it| it.1 == arrived).map(|it| self.x(it.0)).collect()
        };
        let reach = self.reach();
        let is_open = self.silence.end.is_none_or(|end| self.x(end) > area.right);
        let fault = self.silence.fault.map(|(state, at)| (state, self.until(at, area).right));
        let right =
            fault.filter(|_| is_open).map_or(area.right, |(_, x)| (x + reach).min(area.right));

        draw_lost_heartbeats(sheet, area, &beats(false), reach);
        // The time before the oldest recorded heartbeat was not a silence.
        let oldest = shown().next().map_or(self.origin, |it| self.x(it.0));
        let left = (oldest - reach).min(right).max(area.left);
        draw_gap(sheet, Rect { right: left, ..area });
        draw_heartbeats(sheet, Rect { left, right, ..area }, &beats(true), reach);
        draw_silence(sheet, Rect { left: right, ..area });

        if let Some((state, x)) = fault {
            let radius = (area.height() * 0.58).min(sheet.pick(32.0, 19.0, 18.0));
            let at = xy((x + radius * 0.85).min(self.band.right - radius), area.at(0.0, 0.56).y);
            match state {
                NodeState::Crashed
                    if self.silence.end.is_none()
                        && self.node.state == state
                        && self.facts.is_only_node() =>
                {
                    draw_numbered_node(sheet, self.node.trace.node, at, radius, Tone::Plain);
                }
                NodeState::Crashed => sheet.cracked_disc(at, radius),
                NodeState::Paused => sheet.sign(at, radius * 1.2, Sign::Paused),
                NodeState::CutOff => sheet.sign(at, radius * 1.2, Sign::Cut),
                _ => {}
            }
        }
    }

    fn draw_bar(&self, sheet: &mut Sheet, kind: DetectorKind, lane: Rect) {
        let verdict = self.facts.verdict(self.node, self.silence, kind);
        let earlier = tr!("when a detector raised its alarm" => "Earlier");
        let (end, sign, tone, label) = match verdict {
            Verdict::Waits => return self.draw_waiting_bar(sheet, kind, lane),
            Verdict::Alarm(at, AlarmKind::False) => {
                let is_earlier = self.silence.fault.is_some_and(|(_, onset)| at < onset);
                let label = if is_earlier { earlier } else { tr!("False alarm") };
                (at, Sign::Wrong, Tone::Bad, label.into())
            }
            Verdict::Alarm(at, AlarmKind::Detection(_)) => {
                (at, Sign::Seen, Tone::Plain, milliseconds(at.since(self.silence.start)))
            }
            Verdict::Alarm(at, AlarmKind::Stall) => {
                let label = match self.silence.fault {
                    Some((_, onset)) if at < onset => earlier,
                    _ if self.silence.was_relayed(kind, at) => tr!("Reached it at first"),
                    _ => tr!("Alarm"),
                };
                (at, Sign::Seen, Tone::Seen, label.into())
            }
            Verdict::SuspectedEarlier => {
                (self.silence.start, Sign::Seen, Tone::Seen, earlier.into())
            }
            Verdict::NoAlarm if self.silence.fault.is_some_and(|it| !it.0.is_running()) => (
                self.end,
                Sign::Alert,
                Tone::Quiet,
                tr!("a crash that was not detected" => "Missed").into(),
            ),
            Verdict::NoAlarm => (self.end, Sign::Right, Tone::Quiet, tr!("No alarm").into()),
            Verdict::Reaches if self.silence.fault.is_some_and(|it| !it.0.is_running()) => {
                (self.end, Sign::Right, Tone::Plain, tr!("Reaches it again").into())
            }
            Verdict::Reaches => (self.end, Sign::Right, Tone::Plain, tr!("Reaches it").into()),
        };

        let bar = self.until(end, lane);
        if let Verdict::Alarm(at, AlarmKind::Detection(took)) = verdict {
            let before_fault = self.until(Time(at.0 - took.0), lane);
            shade(sheet, before_fault, fill(Paint::Wire));
            shade(sheet, Rect { left: before_fault.right, ..bar }, fill(Paint::Seen).opacity(0.4));
        } else {
            shade(sheet, bar, fill(if sign == Sign::Wrong { Paint::Doubt } else { Paint::Wire }));
        }

        self.draw_outcome(sheet, bar, sign, (&label, tone));
    }

    /// Draws the sign at the end of a bar, with its label where that fits.
    fn draw_outcome(&self, sheet: &mut Sheet, bar: Rect, sign: Sign, (label, tone): (&str, Tone)) {
        let size = sheet.pick(if sign == Sign::Right { 26.0 } else { 32.0 }, 19.0, 19.0);
        let gap = sheet.pick(24.0, 13.3, 13.3);
        let text = boxes::note(label, tone);
        sheet.sign(bar.at(1.0, 0.5), size, sign);

        let width = sheet.width_of(&text) + gap;
        let spare =
            if self.band == self.areas.earlier { sheet.pick(96.0, 40.0, 56.0) } else { 6.0 };
        let fits_after = bar.right + width < self.band.right + spare;

        let fits_within = width + 2.0 < bar.width();
        if fits_within && (tone == Tone::Plain || !fits_after) {
            let paint = if sign == Sign::Wrong { Paint::OnBright } else { Paint::Ink };
            sheet.write(Rect { right: bar.right - gap, ..bar }, Place::Right, &[text.paint(paint)]);
        } else if fits_after {
            // The labels of a harmless silence form a column.
            let column = self.until(self.end, bar).right;
            let is_aligned = self.silence.fault.is_none()
                && self.silence.end.is_some()
                && column + width < self.band.right + spare;
            let left = gap + if is_aligned { column } else { bar.right };
            sheet.write(Rect { left, right: left + width, ..bar }, Place::Left, &[text]);
        } else if self.areas.has_high_rows() {
            self.write_below(sheet, bar, text);
        }
    }

    fn write_below(&self, sheet: &mut Sheet, bar: Rect, text: boxes::Text) {
        let line = Rect { left: self.band.left + 4.0, right: self.band.right, ..bar };
        sheet.write(line.below(bar.height() + sheet.gap()), Place::Left, &[text]);
    }

    /// Draws the growing bar of a detector that still trusts the node, within the outline of its patience.
    fn draw_waiting_bar(&self, sheet: &mut Sheet, kind: DetectorKind, lane: Rect) {
        let bar = self.until(self.end, lane);
        shade(sheet, bar, fill(Paint::Blue));
        let Some(patience) = self.node.patience else { return };
        if !sheet.is_revealed() {
            return;
        }

        // A slow monitor or an indirect answer can prolong the wait.
        if self.silence.is_monitor_late || self.end > self.silence.start + patience[kind as usize] {
            return;
        }

        let outline = self.until(self.silence.start + patience[kind as usize], lane);
        sheet.rect(outline, 3.0, Brush::RESERVED);

        let time = milliseconds(patience[kind as usize]);
        let is_exact = kind.deadline_detector().is_some();
        if self.areas.has_high_rows() {
            let label = if is_exact { tr!("Waits {time}") } else { tr!("Waits up to {time}") };
            self.write_below(sheet, lane, boxes::note(label, Tone::Plain));
        } else if sheet.is_wide() && self.node.shown_silences(self.end).0.is_none() {
            let label = if is_exact {
                time
            } else {
                faultline_sim::language::format(tr!("at most" => "Up to {time}"), &[&time])
            };

            sheet.write(
                lane.before(self.band, sheet.gap()),
                Place::Right,
                &[boxes::note(label, Tone::Plain)],
            );
        }
    }
}

/// Draws a faint line across a part of the trace that stands for no recorded time.
fn draw_gap(sheet: &mut Sheet, area: Rect) {
    if area.right > area.left {
        sheet.path(&[area.at(0.0, BASELINE), area.at(1.0, BASELINE)], stroke(Paint::Wire, 1.5));
    }
}

/// Fills a rectangle with a brush that may be translucent.
fn shade(sheet: &mut Sheet, area: Rect, brush: Brush) {
    sheet
        .path(&[area.at(0.0, 0.0), area.at(1.0, 0.0), area.at(1.0, 1.0), area.at(0.0, 1.0)], brush);
}

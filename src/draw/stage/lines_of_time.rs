//! Parts in which time, or something else, runs to the right.

use faultline_sim::stage::{Key, Plot, Size, Ticks, Timeline, Tone};
use faultline_sim::{Span, Time};

use super::layout::{Sheet, stack};
use super::letters;
use super::mark::{Anchor, Block, Box, Ink, Paint};
use super::parts::path;

fn small(text: &str, paint: Paint, anchor: Anchor) -> Ink {
    Ink::Text { text: text.to_string(), size: 13.0, bold: false, paint, anchor }
}

/// What the height of a plot stands for: the highest bar, unless it would make all others flat. Then it is cut.
fn highest(bars: &[[u64; 2]]) -> u64 {
    let mut sums: Vec<u64> = bars.iter().map(|bar| bar[0] + bar[1]).filter(|it| *it > 0).collect();
    sums.sort_unstable();
    let (usual, most) =
        (sums.get(sums.len() / 2).copied(), sums.last().copied().unwrap_or_default());
    most.min(usual.unwrap_or(1) * 3).max(1)
}

impl Sheet<'_> {
    /// The past up to now, and behind it the time up to which somebody may still be silent.
    pub fn ticks(&self, key: Key, ticks: &Ticks, room: f64) -> Block {
        const HIGH: f64 = 28.0;
        let ahead = ticks.limit.map_or(0, Span::us).min(ticks.span.us());
        let all = (ticks.span.us() + ahead).max(1) as f64;
        let x = |ago: Span| room * (ticks.span.us().saturating_sub(ago.us())) as f64 / all;
        let now = x(Span::ZERO);
        // Below it there is room for those that were lost.
        let mut block = Block::sized(room, HIGH + 16.0);
        let band = |width, fill, edge| Box { round: 3.0, ..Box::new(width, HIGH, fill, edge) };
        block.mark(key, 0.0, 0.0, Ink::Box(band(now, Paint::Surface, Paint::Line)));
        let newest = ticks.heard.iter().min().copied().unwrap_or(ticks.span);
        if !ticks.silence.is_empty() {
            let left = x(newest) + 4.0;
            let silent =
                Box { hatched: true, ..band((now - left).max(0.0), Paint::PaleBad, Paint::None) };
            block.mark(key, left, 0.0, Ink::Box(silent));
        }
        let ahead = [(now, HIGH / 2.0), (room, HIGH / 2.0)];
        block.mark(key, now, HIGH / 2.0, path(&ahead, Paint::Line, 1.5, true));
        for ago in ticks.heard.iter().filter(|ago| **ago < ticks.span) {
            let tick = Box { round: 1.5, ..Box::new(4.0, HIGH - 8.0, Paint::Blue, Paint::None) };
            block.mark(key, (x(*ago) - 2.0).max(1.0), 4.0, Ink::Box(tick));
        }
        if let Some(limit) = ticks.limit {
            // The silence is too long where it has lasted for the limit since the newest heartbeat.
            let at = (x(newest) + room * limit.us() as f64 / all).min(room - 2.0);
            block.mark(
                key,
                at,
                -3.0,
                path(&[(at, -3.0), (at, HIGH + 3.0)], Paint::Ink, 3.0, false),
            );
        }
        // The words interrupt the black line.
        let (left, wide) = (x(newest) + 4.0, letters::width(&ticks.silence, 13.0, true));
        if !ticks.silence.is_empty() && now - left >= wide + 12.0 {
            let middle = (left + now) / 2.0;
            let ground =
                Box { round: 3.0, ..Box::new(wide + 8.0, 18.0, Paint::Surface, Paint::None) };
            block.mark(key, middle - wide / 2.0 - 4.0, 5.0, Ink::Box(ground));
            let (text, paint, anchor) = (ticks.silence.clone(), Paint::BadInk, Anchor::Middle);
            block.mark(
                key,
                middle,
                HIGH / 2.0 + 4.6,
                Ink::Text { text, size: 13.0, bold: true, paint, anchor },
            );
        }
        for ago in ticks.lost.iter().filter(|ago| **ago < ticks.span) {
            let mut tick = Box::new(4.0, 9.0, Paint::None, Paint::Line);
            (tick.round, tick.thick) = (2.0, 1.0);
            block.mark(key, (x(*ago) - 2.0).max(1.0), HIGH + 4.0, Ink::Box(tick));
        }
        block
    }

    /// Stretches beside each other. Words that find no room stand in the table only.
    pub fn timeline(&self, key: Key, timeline: &Timeline, room: f64) -> Block {
        const HIGH: f64 = 28.0;
        let all = timeline.until.since(timeline.from).us().max(1) as f64;
        let x = |time: Time| room * time.since(timeline.from).us() as f64 / all;
        let mut block = Block::sized(room, HIGH);
        for stretch in &timeline.stretches {
            let (left, right) = (x(stretch.from), x(stretch.until).min(room));
            let (fill, edge, ink) = match stretch.tone {
                Tone::Good => (Paint::Good, Paint::None, Paint::OnBright),
                Tone::Bad => (Paint::PaleBad, Paint::Bad, Paint::BadInk),
                Tone::Gone => (Paint::Gone, Paint::None, Paint::Ink),
                Tone::Special => (Paint::Special, Paint::None, Paint::OnBright),
                Tone::Pending => (Paint::None, Paint::Line, Paint::Soft),
                Tone::Plain | Tone::Quiet => (Paint::Surface, Paint::Line, Paint::Ink),
            };
            let wide = (right - left - 1.0).max(1.0);
            let mut bar = Box::new(wide, HIGH, fill, edge);
            (bar.dashed, bar.hatched) = (stretch.tone == Tone::Pending, stretch.tone == Tone::Gone);
            block.mark(key, left, 0.0, Ink::Box(bar));
            let long = letters::width(&stretch.text, 13.0, false);
            let covers = |at: f64| at > left - 12.0 && at < left + long + 16.0;
            let covered = timeline.posts.iter().any(|post| covers(x(post.at)));
            if !stretch.text.is_empty() && long + 10.0 <= wide && !covered {
                block.mark(
                    key,
                    left + 5.0,
                    HIGH / 2.0 + 4.6,
                    small(&stretch.text, ink, Anchor::Start),
                );
            }
        }
        let mut free = 0.0;
        for post in &timeline.posts {
            let at = x(post.at).min(room);
            match post.sign {
                Some(sign) => {
                    let left = (at - 9.0).clamp(0.0, room - 18.0);
                    block.mark(key, left, HIGH / 2.0 - 9.0, Ink::Sign { size: 18.0, sign });
                }
                None => block.mark(
                    key,
                    at,
                    -3.0,
                    path(&[(at, -3.0), (at, HIGH + 3.0)], Paint::Ink, 4.0, false),
                ),
            }
            let wide = letters::width(&post.text, 13.0, false);
            let left = (at - wide / 2.0).clamp(0.0, (room - wide).max(0.0));
            if !post.text.is_empty() && left >= free && wide <= room {
                block.mark(key, left, HIGH + 15.0, small(&post.text, Paint::Soft, Anchor::Start));
                free = left + wide + 8.0;
                block.height = HIGH + 20.0;
            }
        }
        block
    }

    pub fn plot(&self, key: Key, plot: &Plot, room: f64) -> Block {
        let high = if plot.dotted { (self.grain.dot * 2.4).clamp(30.0, 64.0) } else { 44.0 };
        let mut body = Block::sized(room, high);
        let wide = room / plot.bars.len().max(1) as f64;
        let most = highest(&plot.bars) as f64;
        let paint = |tone| match tone {
            Tone::Good => Paint::Good,
            Tone::Bad => Paint::Bad,
            Tone::Quiet | Tone::Gone | Tone::Pending => Paint::Line,
            Tone::Plain | Tone::Special => Paint::Blue,
        };
        for (place, bar) in plot.bars.iter().enumerate() {
            let (x, mut y) = (place as f64 * wide, high);
            if plot.dotted {
                let size = (wide - 1.0).clamp(3.0, 9.0);
                // Where there are too many, they stand closer, one over the other.
                let pitch = ((high - size) / (most - 1.0).max(1.0)).min(size);
                let shown = bar[0].min((high / pitch.max(1.0)) as u64);
                for place in 0..shown {
                    let up = pitch * (bar[0] - 1) as f64 * place as f64 / (shown - 1).max(1) as f64;
                    let dot = Box {
                        round: size / 2.0,
                        ..Box::new(size - 0.5, size - 0.5, paint(plot.tones[0]), Paint::None)
                    };
                    body.mark(key, x, (high - size - up).max(0.0), Ink::Box(dot));
                }
                continue;
            }
            for (half, tone) in plot.tones.into_iter().enumerate() {
                let tall = (high * bar[half] as f64 / most).min(y);
                if tall > 0.0 {
                    y -= tall;
                    let mut bar = Box::new((wide - 1.0).max(1.0), tall, paint(tone), Paint::None);
                    (bar.round, bar.hatched) = (0.0, tone == Tone::Bad);
                    body.mark(key, x, y, Ink::Box(bar));
                }
            }
        }
        body.mark(key, 0.0, high, path(&[(0.0, high), (room, high)], Paint::Ink, 1.5, false));
        let mut above = Block::default();
        if let Some((at, text)) = &plot.mark {
            let at = (wide * *at as f64 / 100.0).min(room);
            body.mark(key, at, -2.0, path(&[(at, -2.0), (at, high)], Paint::Ink, 3.0, false));
            let words = self.words(key, text, Size::Small, Tone::Plain, true, room);
            let left = (at - words.width / 2.0).clamp(0.0, (room - words.width).max(0.0));
            above = Block::sized(room, words.height);
            above.put(words, left, 0.0);
        }
        let mut below = Block::sized(room, 17.0);
        below.mark(key, 0.0, 13.0, small(&plot.ends.0, Paint::Soft, Anchor::Start));
        below.mark(key, room, 13.0, small(&plot.ends.1, Paint::Soft, Anchor::End));
        self.legend(key, plot, &mut below);
        stack(vec![above, body, below], 3.0)
    }

    /// What the two halves of a bar are, between the ends of the axis.
    fn legend(&self, key: Key, plot: &Plot, below: &mut Block) {
        let widths = plot.names.map(|name| match name {
            "" => 0.0,
            name => letters::width(name, 13.0, false) + 34.0,
        });
        let ends = [&plot.ends.0, &plot.ends.1].map(|end| letters::width(end, 13.0, false));
        let (mut x, mut y) = ((below.width - widths[0] - widths[1]) / 2.0, 0.0);
        if x < ends[0].max(ends[1]) + 12.0 {
            (x, y) = (0.0, below.height);
            if widths[0] + widths[1] > 0.0 {
                below.height += 17.0;
            }
        }
        for ((name, tone), wide) in plot.names.into_iter().zip(plot.tones).zip(widths) {
            if wide == 0.0 {
                continue;
            }
            let fill = if tone == Tone::Bad { Paint::Bad } else { Paint::Good };
            let fill = if tone == Tone::Plain { Paint::Blue } else { fill };
            let swatch =
                Box { hatched: tone == Tone::Bad, ..Box::new(12.0, 12.0, fill, Paint::None) };
            below.mark(key, x, y + 2.5, Ink::Box(swatch));
            below.mark(key, x + 16.0, y + 13.0, small(name, Paint::Soft, Anchor::Start));
            x += wide;
        }
    }
}

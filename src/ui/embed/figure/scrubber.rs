//! Renders a figure's scrubber, with a mark at each caption, and the link that opens its moment in the lab.

use yew::prelude::{Context, Html, InputEvent, KeyboardEvent, html};

use faultline_play::explain::names::words::format_clock;
use faultline_sim::language::markup::AuthorText;
use faultline_sim::language::translate;
use faultline_sim::tr;

use super::{FigureMsg, FigurePage};
use crate::browser;
use crate::number::decimal;
use crate::widgets::Icon;

/// Number of positions of the slider.
const POSITIONS: f64 = 1_000.0;

impl FigurePage {
    pub(super) fn render_scrubber(&self, ctx: &Context<FigurePage>) -> Html {
        let scrubber = &self.figure.scrubber;
        let now = self.figure.session.clock();
        let at = |time| format!("--at:{}", decimal(scrubber.share_at(time), 3));

        let positions = scrubber.clone();
        let oninput = ctx.link().callback(move |event: InputEvent| {
            let position = browser::target_value(&event).parse::<f64>().unwrap_or_default();
            FigureMsg::Scrub(positions.time_at(position / POSITIONS))
        });
        let positions = scrubber.clone();
        let onkeydown = ctx.link().batch_callback(move |event: KeyboardEvent| {
            let (is_forward, is_small) = match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => (true, true),
                "ArrowLeft" | "ArrowDown" => (false, true),
                "PageUp" => (true, false),
                "PageDown" => (false, false),
                _ => return None,
            };
            event.prevent_default();
            Some(FigureMsg::Scrub(positions.next(now, is_forward, is_small)))
        });

        // A moving value would flood a screen reader.
        let caption = self.figure.session.caption(&[]).filter(|_| !self.figure.is_changed());
        let value = match caption.map(|it| AuthorText::new(translate(it)).to_plain()) {
            _ if self.is_running() => tr!("Playing.").into(),
            Some(caption) => tr!("{label}: {value}", label = format_clock(now), value = caption),
            None => format_clock(now),
        };

        html! {
            <div class="figure-scrubber" ~style={at(now)}>
                for mark in &scrubber.marks { <i ~style={at(*mark)} /> }
                <input type="range" min="0" max={decimal(POSITIONS, 0)} value={decimal(scrubber.share_at(now) * POSITIONS, 0)}
                    aria-label={tr!("Position in the run")} aria-valuetext={value} {oninput} {onkeydown} />
            </div>
        }
    }

    pub(super) fn render_link(&self, ctx: &Context<FigurePage>) -> Html {
        let link = ctx.link();
        html! {
            <a class="figure-open" href={self.link.clone()} target="_blank" rel="noopener"
                onpointerdown={link.callback(|_| FigureMsg::UpdateLink)}
                onfocus={link.callback(|_| FigureMsg::UpdateLink)}
                onclick={link.callback(|_| FigureMsg::UpdateLink)}>
                { tr!("Open in the lab") }{ Icon::ExternalLink.html() }
            </a>
        }
    }
}

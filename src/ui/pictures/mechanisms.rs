//! Panels drawn as schematics: thread pools, a circuit breaker, and a web page.

use yew::prelude::{Html, classes, html};

use faultline_diagrams::{Tank, count_call_results, describe_panel};
use faultline_play::explain::names::words::format_clock;
use faultline_sim::panel::{Block, BreakerState, Form, Passage, Pool};
use faultline_sim::{Panel, Time};

use crate::number::px;

/// Wraps a schematic so that screen readers treat it as a single image. The image's accessible name describes the whole
/// schematic.
fn accessible_figure(class: &'static str, panel: &Panel, inner: Html) -> Html {
    html! { <div class={classes!("figure", class)} role="img" aria-label={describe_panel(panel)}>{ inner }</div> }
}

/// Renders pools side by side. Each slot is a dot, and waiting requests are shown above the pool.
pub fn render_pools(panel: &Panel, pools: &[Pool]) -> Html {
    accessible_figure("tanks", panel, html! { <>{ for pools.iter().map(pool_view) }</> })
}

fn pool_view(pool: &Pool) -> Html {
    let picture = Tank::new(pool);
    let full = pool.busy() >= pool.places;
    let short = pool.demand.is_some_and(|demand| demand.tenths() > pool.places * 10);
    html! {
        <div class={classes!("tank-of", full.then_some("full"))}>
            <p class="tank-queue">{ for (0..picture.waiting).map(|_| html! { <i class="dot waiting" /> }) }</p>
            <p class="tank">{ for picture.dots.iter().map(|class| render_slot(*class)) }</p>
            <p><strong>{ pool.name }</strong>{ format!(" {} of {}", pool.busy(), pool.places) }</p>
            if pool.waiting > 0 { <p>{ format!("{} wait", pool.waiting) }</p> }
            if let Some(demand) = pool.demand {
                <p class={classes!("small", if short { "short" } else { "soft" })}>
                    { format!("needs {}", demand.words()) }
                </p>
            }
            if picture.each > 1 { <p class="small soft">{ format!("One dot: {}.", picture.each) }</p> }
        </div>
    }
}

/// Renders one slot. An occupied slot shows the class of its request, if the class has a one-letter name.
fn render_slot(class: Option<&'static str>) -> Html {
    match class {
        None => html! { <i class="dot" /> },
        Some(name) if name.len() == 1 => {
            html! { <i class={format!("dot taken of-{name}")}>{ name }</i> }
        }
        Some(_) => html! { <i class="dot taken" /> },
    }
}

/// Renders a circuit breaker as a switch between the callers and the service, with the outcomes of recent calls.
pub fn circuit_breaker(
    panel: &Panel,
    lever: BreakerState,
    since: Time,
    note: &str,
    recent: &[Passage],
) -> Html {
    let (class, end) = match lever {
        BreakerState::Closed => ("closed", (212.0, 50.0)),
        BreakerState::HalfOpen => ("half-open", (207.0, 27.0)),
        BreakerState::Open => ("open", (180.0, 2.0)),
    };

    let [succeeded, failed, refused] = count_call_results(recent);
    let picture = html! {
        <>
            <svg class={classes!("switch", class)} viewBox="0 0 340 70">
                <path class="wire" d="M14 50H120M212 50H326" />
                <path class="lever" d={format!("M120 50L{} {}", px(end.0), px(end.1))} />
                <circle cx="120" cy="50" r="6" /><circle cx="212" cy="50" r="6" />
                <text x="14" y="68">{ "callers" }</text><text class="end" x="326" y="68">{ "service" }</text>
                <text class="state" x="14" y="26">{ lever.word() }</text>
            </svg>
            <p class="calls">
                { for recent.iter().map(|passage| html! { <i class={call_outcome_class(*passage)} /> }) }
            </p>
            <p class="calls small">
                <i class={call_outcome_class(Passage::Succeeded)} />{ format!("{succeeded} succeeded") }
                <i class={call_outcome_class(Passage::Failed)} />{ format!("{failed} failed") }
                <i class={call_outcome_class(Passage::Refused)} />{ format!("{refused} rejected") }
            </p>
        </>
    };

    html! {
        <>
            { accessible_figure("switch-of", panel, picture) }
            <p class="small soft">{ format!("Since {}: {note}.", format_clock(since)) }</p>
        </>
    }
}

fn call_outcome_class(passage: Passage) -> &'static str {
    match passage {
        Passage::Succeeded => "call well",
        Passage::Failed => "call failed",
        Passage::Refused => "call refused",
    }
}

/// Renders a web page and its blocks as the page's users would see them.
pub fn render_web_page(panel: &Panel, blocks: &[Block]) -> Html {
    let block = |block: &Block| {
        let class = match block.form {
            Form::Full => "block full",
            Form::Simple => "block simple",
            Form::Gone => "block gone",
        };

        html! {
            <div {class}>
                <span class="small">{ block.name }</span><strong>{ block.shows }</strong>
                if block.form != Form::Full { <span class="small">{ &block.why }</span> }
            </div>
        }
    };

    accessible_figure("page-of", panel, html! { <>{ for blocks.iter().map(block) }</> })
}

//! The front page's row of outages.

use yew::prelude::{Html, classes, html};

use faultline_course::course::{Item, Record};
use faultline_course::outage::incident;
use faultline_kit::catalogue::{self, OutageEntry};
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::number::svg_polyline_path;
use crate::route::{PAGE_ME_HASH, find_listing, learn_hash};
use crate::widgets::Icon;

/// Renders the row of outage cards. It is empty if none of the page's labs has an outage.
pub fn render_outage_row(progress: &Record) -> Html {
    let outages = catalogue::outages();
    html! {
        if !outages.is_empty() {
            <div class="night outages-band">
                <section class="wrap section" id="outages" tabindex="-1" aria-labelledby="outages-title">
                    <header>
                        <div>
                            <h2 id="outages-title">{ tr!("Real outages") }</h2>
                            <p>
                                { tr!("Modelled on published post-mortems. You get the page and the charts, but not the cause.") }
                            </p>
                        </div>
                        if find_listing(incident::LAB_ID).is_some() {
                            <div class="row">
                                <span class="soft">{ tr!("Or get a new incident every time.") }</span>
                                <a class="button main" href={format!("#{PAGE_ME_HASH}")}>
                                    { Icon::Pager.html() }{ tr!("Page me") }
                                </a>
                            </div>
                        }
                    </header>
                    <div class="outages">
                        { for outages.into_iter().map(|outage| render_outage_card(outage, progress)) }
                    </div>
                </section>
            </div>
        }
    }
}

fn render_outage_card(outage: &'static OutageEntry, progress: &Record) -> Html {
    let OutageEntry { exercise: listed, setting, failure_rate_digits: failures } = outage;
    let step = 100.0 / (failures.len().max(2) - 1) as f64;
    let point =
        |(index, digit): (usize, u8)| (index as f64 * step, 94.0 - f64::from(digit - b'0') * 10.0);
    let line = svg_polyline_path(&failures.bytes().enumerate().map(point).collect::<Vec<_>>());

    let is_done = progress.is_finished(Item::Task(listed));
    html! {
        <a class="card outage" href={format!("#{}", learn_hash(listed.id))}>
            <p class="eyebrow">{ translate(setting) }</p>
            <h3>{ translate(listed.title) }</h3>
            <svg class="trend" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
                <path class="area" d={format!("{line}V100H0z")} /><path class="line" d={line} />
            </svg>
            <p class="row">
                <small>{ tr!("Failed requests") }</small><span class="spread" />
                <b class={classes!(if is_done { "is-good" } else { "is-work" })}>
                    {
                        if is_done {
                            tr!("Resolved").into()
                        } else {
                            tr!("On call for {minutes} min", minutes = listed.minutes)
                        }
                    }
                    { if is_done { Icon::Check } else { Icon::Arrow }.html() }
                </b>
            </p>
        </a>
    }
}

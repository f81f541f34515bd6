//! The clients' history as bars, with the reason why it is or is not linearizable.

use yew::prelude::{Html, html};

use faultline_controller::Shared;
use faultline_kit::Lab;
use faultline_picture::history::{HistoryPanel, explanation, scope};
use faultline_picture::svg;
use faultline_play::Session;
use faultline_play::explain::names::words::format_clock;
use faultline_sim::language::join_sentences;
use faultline_sim::linearizability::{Bar, ClientHistory, Finding};
use faultline_sim::{Scene, tr};

use crate::chunk::{chunk, lazy_view};
use crate::collapsible::Collapsible;

/// The width of the drawing in CSS pixels, which fits the side panel and a phone.
const WIDTH: f64 = 330.0;

type RenderHistory = fn(&Lab, &Scene, &ClientHistory) -> Html;

chunk! {
    HISTORY: RenderHistory = render_history, in history
}

/// Renders a history, and downloads the code for it if necessary.
pub fn history_figure(lab: &'static Lab, scene: Shared<Scene>, history: ClientHistory) -> Html {
    lazy_view(vec![&HISTORY], move || HISTORY.get()(lab, &scene, &history))
}

/// Renders the history of a session's run, if it is not linearizable.
pub fn contradiction_figure(session: &Session) -> Option<Html> {
    let history = session.run().client_history()?;
    let is_contradiction = matches!(history.finding, Finding::Contradiction { .. });
    is_contradiction.then(|| history_figure(session.lab(), Shared::new(session.scene()), history))
}

fn render_history(lab: &Lab, scene: &Scene, history: &ClientHistory) -> Html {
    let HistoryPanel { marks, size: (width, height), shown, .. } =
        HistoryPanel::new(lab, scene, history, WIDTH);
    let mut markup = format!(r#"<svg width="{width:.0}" height="{height:.0}" aria-hidden="true">"#);
    marks.iter().for_each(|mark| svg::mark(&mut markup, mark));
    markup.push_str("</svg>");

    let (verdict, why) = explanation(lab, history);
    let mut bars: Vec<&Bar> = history.bars.iter().take(shown).collect();
    // The list follows the dots, if there are any.
    bars.sort_by_key(|bar| match &history.finding {
        Finding::Order(order) => order.iter().take_while(|op| **op != bar.op).count() as u64,
        _ => bar.interval().0,
    });

    let rows: Html = bars.into_iter().map(|bar| render_row(lab, bar)).collect();
    html! {
        <div class="client-history">
            <p><strong>{ verdict }</strong><br />{ why }</p>
            <div class="history-bars" role="group" tabindex="0" aria-label={tr!("The requests as bars")}>
                { Html::from_html_unchecked(markup.into()) }
            </div>
            <p class="soft">{ join_sentences(&scope(history, shown)) }</p>
            <Collapsible summary={tr!("The requests as a list")}><ul>{ rows }</ul></Collapsible>
        </div>
    }
}

fn render_row(lab: &Lab, bar: &Bar) -> Html {
    let client = lab.node_name(bar.op.client);
    let request = &bar.label;
    let begun = format_clock(bar.begun);
    let text = match bar.ended.map(format_clock) {
        Some(ended) => tr!("{client}: “{request}”, from {begun} to {ended}"),
        None => tr!("{client}: “{request}”, sent at {begun}, outcome unknown"),
    };
    html! { <li>{ text }</li> }
}

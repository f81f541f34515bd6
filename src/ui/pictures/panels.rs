//! Rendering of a node's or a lab's panels. Each panel can also be shown as a table.

use yew::prelude::{Html, Properties, classes, component, html};

use faultline_sim::language::translate;
use faultline_sim::panel::{LogEntry, PanelTable};
use faultline_sim::{Panel, tr};

use crate::collapsible::Collapsible;
use crate::text::language_of;

use super::charts::render_panel_picture;

/// Renders a list of panels.
pub fn panel_list(panels: &[Panel]) -> Html {
    html! { <>{ for panels.iter().map(render_panel) }</> }
}

fn render_panel(panel: &Panel) -> Html {
    if let Panel::Table { title, .. } = panel {
        return html! {
            <section class="facts"><h2 lang={language_of(title)}>{ translate(title) }</h2>{ table(panel) }</section>
        };
    }

    html! {
        <section class="facts">
            <h2 lang={language_of(panel.title())}>{ translate(panel.title()) }</h2>
            <div lang="en" ~style="display:contents">{ panel_body(panel) }</div>
            <Collapsible summary={tr!("As a table")} subject={translate(panel.title())}>
                <PanelDataTable panel={panel.clone()} />
            </Collapsible>
        </section>
    }
}

/// Properties of [`PanelDataTable`].
#[derive(PartialEq, Properties)]
struct PanelDataTableProps {
    panel: Panel,
}

/// A panel's data as a table.
#[component]
fn PanelDataTable(props: &PanelDataTableProps) -> Html {
    table(&props.panel)
}

fn panel_body(panel: &Panel) -> Html {
    match panel {
        Panel::Log { first, entries, committed, applied, .. } => html! {
            <>
                if entries.is_empty() { <p class="soft small">{ "It is empty." }</p> }
                <ol class="entries">
                    { for entries.iter().zip(*first..).map(|(entry, index)| {
                        log_entry(entry, index, *committed, *applied)
                    }) }
                </ol>
            </>
        },
        Panel::Table { .. } => table(panel),
        Panel::Gauge { .. }
        | Panel::Pools { .. }
        | Panel::Queue { .. }
        | Panel::Histogram { .. }
        | Panel::Series { .. }
        | Panel::Switch { .. }
        | Panel::Page { .. }
        | Panel::Curve { .. } => render_panel_picture(panel),
    }
}

/// Renders a panel as a table, without its title.
pub fn table(panel: &Panel) -> Html {
    let PanelTable { columns, rows } = panel.table();
    html! {
        <div class="scroll" tabindex="0">
            <table class="table" lang="en">
                <thead><tr>{ for columns.iter().map(|column| html! { <th>{ *column }</th> }) }</tr></thead>
                <tbody>
                    { for rows.iter().map(|row| html! {
                        <tr>{ for row.iter().map(|value| html! { <td>{ value.to_string() }</td> }) }</tr>
                    }) }
                </tbody>
            </table>
        </div>
    }
}

fn log_entry(entry: &LogEntry, index: u64, committed: u64, applied: u64) -> Html {
    let (state, class) = match () {
        () if index <= applied => ("applied", "applied"),
        () if index <= committed => ("committed", "committed"),
        () => ("not committed", "open"),
    };

    let title = format!("entry {index}, term {}, {state}: {}", entry.term, entry.text);
    html! {
        <li class={classes!("entry", class)} title={title.clone()}>
            <span class="unseen">{ title }</span>
            <span aria-hidden="true" class="entry-place">{ index }</span>
            <span aria-hidden="true">{ entry.text.clone() }</span>
            <span aria-hidden="true" class="entry-term">{ format!("t{}", entry.term) }</span>
        </li>
    }
}

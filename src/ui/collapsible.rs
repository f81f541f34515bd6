//! A collapsible section whose contents are rendered only while it is open.

use faultline_sim::tr;

use yew::prelude::{Html, MouseEvent, Properties, component, html, use_state};

/// Properties of [`Collapsible`].
#[derive(PartialEq, Properties)]
pub struct CollapsibleProps {
    pub summary: &'static str,
    /// Text added to the summary for screen readers, so that their users can distinguish sections with the same
    /// summary.
    #[prop_or_default]
    pub subject: &'static str,
    #[prop_or_default]
    pub starts_open: bool,
    /// The contents. A component here does no work while the section is closed.
    pub children: Html,
}

/// A `<details>` element that mounts its children only while it is open.
#[component]
pub fn Collapsible(props: &CollapsibleProps) -> Html {
    let CollapsibleProps { summary, subject, starts_open, children } = props;
    let open = use_state(|| *starts_open);
    let toggle = {
        let open = open.clone();
        move |event: MouseEvent| {
            event.prevent_default();
            open.set(!*open);
        }
    };

    let name =
        (!subject.is_empty()).then(|| tr!("{label}: {value}", label = summary, value = subject));
    html! {
        <details class="as-table" open={*open}>
            <summary onclick={toggle} aria-label={name}>{ *summary }</summary>
            if *open { { children.clone() } }
        </details>
    }
}

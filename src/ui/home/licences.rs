//! The link to the licences of Faultline and of the third-party work that it contains.

use yew::prelude::*;

use faultline_course::package::LICENCES_FILE;
use faultline_sim::language::translate;
use faultline_sim::tr;

use crate::browser;
use crate::chunk::LOAD_ERROR_MESSAGE;

/// A link that shows the licences below itself. It does not navigate, because the single-file build has no file to
/// navigate to, and only answers `fetch`.
#[component]
pub fn Licences() -> Html {
    // `None` until the link is followed, and `Some(None)` if the download failed.
    let answer = use_state(|| None::<Option<String>>);
    let set_answer = answer.setter();
    let onclick = move |event: MouseEvent| {
        event.prevent_default();
        let set_answer = set_answer.clone();
        browser::fetch_text(LICENCES_FILE, move |text| set_answer.set(Some(text)));
    };

    let shown = match &*answer {
        Some(Some(text)) => html! { <pre class="code" lang="en">{ text.clone() }</pre> },
        Some(None) => {
            html! { <p class="notice" role="alert">{ translate(LOAD_ERROR_MESSAGE) }</p> }
        }
        None => Html::default(),
    };

    html! {
        <>
            <p><a class="button" href={LICENCES_FILE} {onclick}>{ tr!("Licences and third-party notices") }</a></p>
            { shown }
        </>
    }
}

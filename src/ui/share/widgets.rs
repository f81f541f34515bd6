//! Shows a link or a snippet: as text to copy, with its length, or as a QR code.

use faultline_diagrams::qr;
use faultline_play::share::link::HASH_MAX;
use faultline_sim::{tr, trn};
use yew::prelude::{Html, MouseEvent, html};

use super::ShareData;
use crate::browser::{self, NoPublicUrl};
use crate::state::{Copied, Msg, NotifyMsg};

/// URLs shorter than this many characters work everywhere.
const SHORT_URL_CHARS: usize = 500;

pub(super) fn render_readonly_text(name: &'static str, text: &str) -> Html {
    html! {
        <label class="field"><span>{ name }</span>
            <textarea class="share-text" readonly=true rows="3" value={text.to_string()} />
        </label>
    }
}

/// Renders a URL's length, with advice and a colour that show whether the URL works for other people.
pub(super) fn length_notice(url: &str) -> Html {
    let length = url.len();
    let (advice, style) = match length {
        _ if browser::public_url("").is_err() => {
            (tr!("this address works only on this computer"), "color:var(--fault)")
        }
        0..SHORT_URL_CHARS => (tr!("short enough to work everywhere"), "color:var(--good)"),
        SHORT_URL_CHARS..HASH_MAX => {
            (tr!("some programs cut off links this long"), "color:var(--fault)")
        }
        _ => (
            tr!("too long for most programs: share a file instead"),
            "color:var(--fault);font-weight:700",
        ),
    };

    html! {
        <p class="small number" role="status" ~style={style}>
            { trn!(length, "{length} character: {advice}.", "{length} characters: {advice}.") }
        </p>
    }
}

pub(super) fn copy_button(share: &ShareData, text: String, what: Copied) -> Html {
    let onclick = share
        .dispatch
        .reform(move |_: MouseEvent| Msg::Notify(NotifyMsg::Copy(text.clone(), what)));
    html! { <button type="button" class="button main" {onclick}>{ tr!("Copy") }</button> }
}

/// Renders text as a QR code. Returns `None` if the text is too long.
pub(super) fn qr_code(text: &str) -> Option<Html> {
    let (size, path) = qr::code(text)?;
    Some(html! {
        <svg class="qr" role="img" aria-label={tr!("QR code of the link")} viewBox={format!("-4 -4 {0} {0}", size + 8)}>
            <rect x="-4" y="-4" width="100%" height="100%" fill="#ffffff" />
            <path d={path} fill="#000000" />
        </svg>
    })
}

pub(super) fn qr_code_or_text(url: Result<String, NoPublicUrl>) -> Html {
    with_url(url, |url| qr_code(&url).unwrap_or_else(|| html! { <p>{ url }</p> }))
}

/// Renders something that contains a URL, or else says why there is none.
pub(super) fn with_url(
    url: Result<String, NoPublicUrl>,
    render: impl FnOnce(String) -> Html,
) -> Html {
    url.map_or_else(
        |why| html! { <p class="notice plain" role="status">{ why.advice() }</p> },
        render,
    )
}

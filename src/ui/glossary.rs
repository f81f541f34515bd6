//! The glossary page. A link can name a term to show first.

use yew::prelude::{Html, html};

use faultline_course::glossary::{Term, chapters};
use faultline_sim::language::translate;
use faultline_sim::tr;

use super::route::{find_listing, lab_hash};

/// Renders the glossary, with the requested term at the top.
pub fn glossary(requested_id: Option<String>) -> Html {
    let chapters = chapters();
    let mut terms = chapters.iter().flat_map(|(_, terms)| terms);
    let found =
        requested_id.as_ref().map(|requested_id| terms.find(|term| term.id() == *requested_id));

    html! {
        <main class="page prose">
            <h1>{ tr!("Glossary") }</h1>
            if let (Some(requested_id), Some(None)) = (&requested_id, found) {
                <p class="notice">{ tr!("The term “{requested_id}” is not in the glossary.") }</p>
            }
            if let Some(Some(term)) = found {
                <section class="asked" aria-label={tr!("Requested term")}>
                    <dl class="glossary">{ render_term(term) }</dl>
                </section>
            }
            <>{ for chapters.iter().map(|(title, terms)| html! {
                <>
                    <h2>{ translate(title) }</h2>
                    <dl class="glossary">{ for terms.iter().map(render_term) }</dl>
                </>
            }) }</>
            <p><a class="button" href="#/">{ tr!("All labs") }</a></p>
        </main>
    }
}

fn render_term(term: &Term) -> Html {
    let seen = term.labs.iter().filter_map(|id| find_listing(id)).map(|lab| {
        html! {
            <a href={format!("#{}", lab_hash(lab.id))}>{ translate(lab.title) }</a>
        }
    });

    html! {
        <div>
            <dt><a href={format!("#/glossary/{}", term.id())}>{ translate(term.name) }</a></dt>
            <dd>
                { translate(term.means) }
                if !term.source.is_empty() {
                    <span class="small soft" lang="en">{ format!(" {}.", term.source) }</span>
                }
                if !term.labs.is_empty() {
                    <span class="small glossary-labs">
                        { tr!("before a list of labs" => "See it in") }{ " " }<>{ for seen }</>
                    </span>
                }
            </dd>
        </div>
    }
}

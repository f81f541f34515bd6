//! The `lang` parameter of links. Routes never see it, and it stays in the address while the learner navigates.

use std::cell::Cell;

use faultline_translation::find_language;

thread_local! {
    /// The language that the address names.
    pub static LINKED: Cell<Option<&'static str>> = const { Cell::new(None) };
}

/// Returns a route without its `lang` parameters, and the last known language that they name.
pub fn split_language(route: &str) -> (String, Option<&'static str>) {
    let Some((path, query)) = route.split_once('?') else { return (route.into(), None) };
    let mut rest = path.to_owned();
    let mut tag = None;
    for part in query.split('&') {
        if let Some(name) = part.strip_prefix("lang=") {
            tag = find_language(name).or(tag);
        } else {
            rest.push(if rest.len() == path.len() { '?' } else { '&' });
            rest.push_str(part);
        }
    }
    (rest, tag)
}

/// Adds a language to a route.
pub fn with_language(route: &str, tag: &str) -> String {
    format!("{route}{}lang={tag}", if route.contains('?') { '&' } else { '?' })
}

/// Adds the language of the current address to a route, if it names one.
pub fn keep_language(route: &str) -> String {
    LINKED.get().map_or_else(|| route.into(), |tag| with_language(route, tag))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn adding_and_removing_a_language_leaves_the_route_as_it_was() {
        for route in
            ["", "/", "/compare/raft?", "/learn?script=a?lang=es", "/lab/raft?slang=es&&seed=1"]
        {
            assert_eq!(split_language(route), (route.into(), None));
            assert_eq!(split_language(&with_language(route, "es-MX")), (route.into(), Some("es")));
            assert_eq!(split_language(&with_language(route, "xx")), (route.into(), None));
        }
    }
}

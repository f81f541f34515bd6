//! Formats the notices as plain text.

use std::collections::BTreeMap;

use super::Component;

/// The line between two sections.
pub const SEPARATOR: &str =
    "\n\n================================================================================\n\n";

/// The first words of the MIT licence's terms. A package's copyright lines come before them.
pub const MIT_START: &str = "Permission is hereby granted, free of charge, to any";

/// Maximum length, in bytes, of the title and copyright lines before the terms. A longer text has terms of its own.
const MAX_HEADING_BYTES: usize = 500;

/// Returns the MIT licence with these copyright lines.
pub fn mit_notice(copyright: &str) -> String {
    format!("{copyright}\n\n{}", include_str!("mit.txt"))
}

/// Lists the components with their licences.
pub fn inventory(components: &[Component]) -> String {
    let line = |Component { name, licence, .. }: &Component| format!("\n{name}: {licence}");
    format!("Third-party components\n{}", components.iter().map(line).collect::<String>())
}

/// Returns the components' texts. Terms that differ only in spacing appear once, after the names and copyright lines
/// of all components that use them.
pub fn notices(components: &[Component]) -> String {
    type NamesByHeading<'a> = BTreeMap<&'a str, Vec<&'a str>>;
    let mut groups: BTreeMap<String, (&str, NamesByHeading)> = BTreeMap::new();
    for Component { name, texts, .. } in components {
        for text in texts {
            let start = text.find(MIT_START).filter(|at| *at <= MAX_HEADING_BYTES);
            let (heading, terms) = text.split_at(start.unwrap_or(0));
            let group = groups.entry(terms.split_whitespace().collect());
            let (_, names) = group.or_insert((terms, BTreeMap::new()));
            names.entry(heading.trim()).or_default().push(name);
        }
    }

    let sections = groups.into_values().map(|(terms, names)| {
        let headings = names.into_iter().map(|(heading, mut names)| {
            names.dedup();
            let names: String = names.iter().map(|name| format!("* {name}\n")).collect();
            let lines = heading.lines().map(str::trim).filter(|line| !line.is_empty());
            names + &lines.map(|line| format!("    {line}\n")).collect::<String>() + "\n"
        });
        headings.collect::<String>() + terms.trim_matches('\n').trim_end()
    });

    sections.collect::<Vec<_>>().join(SEPARATOR)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shared_terms_appear_once_with_every_copyright_line() {
        let component = |name: &str, text: String| Component {
            name: name.into(),
            licence: "MIT".into(),
            texts: vec![text],
        };

        let text = notices(&[
            component("a", mit_notice("Copyright Ada")),
            component("b", mit_notice("Copyright Ben").replace(".\n", ".  \n\n")),
            component("c", mit_notice("Copyright Cy") + "One more condition."),
        ]);

        let sections: Vec<_> = text.split(SEPARATOR).collect();
        let [shared, own] = sections[..] else { panic!("{text}") };

        assert!(shared.starts_with("* a\n    Copyright Ada\n\n* b\n    Copyright Ben\n"), "{text}");
        assert_eq!(shared.matches(MIT_START).count(), 1);
        assert!(own.contains("Copyright Cy") && own.ends_with("One more condition."), "{text}");
    }
}

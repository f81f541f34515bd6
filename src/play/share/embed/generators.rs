//! The code that puts a run into a page that loads `embed.js`, and the set-up lines for each site generator.

use super::Embed;
use crate::script::Script;
use crate::share::link::Link;
use crate::story::Story;
use faultline_sim::language::markup::escape_html;

/// A tool that makes a single file would inline a script with `src`, which then no longer knows its site.
const SCRIPT_TAG: &str = r#"<script>import("https://HOST/embed.js")</script>"#;

/// A tool that produces course pages.
#[derive(Debug)]
pub struct Generator {
    /// The tool's display name.
    pub name: &'static str,
    /// Instructions on where to paste the set-up lines and the code.
    pub how: &'static str,
    setup: &'static str,
    is_markdown: bool,
}

/// The supported tools. A test keeps their set-up lines equal to the manual's.
pub static GENERATORS: &[Generator] = &[
    Generator {
        name: "HTML, as a <fault-line> element",
        how: "Add the set-up line to the page once, and paste the element anywhere.",
        setup: SCRIPT_TAG,
        is_markdown: false,
    },
    Generator {
        name: "MkDocs, as a code block",
        how: "Add the set-up lines to mkdocs.yml, and paste the block into any page.",
        setup: "extra_javascript:\n  - path: https://HOST/embed.js\n    type: module",
        is_markdown: true,
    },
    Generator {
        name: "Sphinx, as a code block",
        how: "Add the set-up lines to conf.py, and paste the block into any MyST page.",
        setup: "html_js_files = [(\"https://HOST/embed.js\", {\"type\": \"module\"})]\n\
                suppress_warnings = [\"misc.highlighting_failure\"]",
        is_markdown: true,
    },
    Generator {
        name: "mdBook, as a code block",
        how: "Add the set-up line to theme/head.hbs, and paste the block into any chapter.",
        setup: SCRIPT_TAG,
        is_markdown: true,
    },
    Generator {
        name: "A notebook, as a code block",
        how: "Run the set-up lines in a code cell, and paste the block into a Markdown cell.",
        setup: "%%html\n<script>import(\"https://HOST/embed.js\")</script>",
        is_markdown: true,
    },
    Generator {
        name: "Other Markdown, as a code block",
        how: "Add the set-up line to the page or its template, and paste the block anywhere.",
        setup: SCRIPT_TAG,
        is_markdown: true,
    },
];

impl Generator {
    /// Returns the lines that load `embed.js` from `script_url`.
    pub fn setup(&self, script_url: &str) -> String {
        self.setup.replace("https://HOST/embed.js", script_url)
    }

    /// Wraps a block's text in a code fence or in the element.
    pub fn wrap(&self, text: &str) -> String {
        if self.is_markdown {
            return format!("```faultline\n{text}\n```");
        }
        format!("<fault-line>\n{}\n</fault-line>", escape_html(text))
    }
}

/// Returns the text of a block that plays a link's run, as a looping figure or as a lab with these options.
pub fn block_text(link: &Link, embed: &Embed, is_figure: bool) -> String {
    let mut options = embed.query();
    if is_figure {
        options.retain(|(name, _)| *name == "theme");
        options.extend([("ui", "figure".to_string()), ("loop", "1".to_string())]);
    } else {
        options.extend(link.at.as_ref().map(|at| ("at", at.to_string())));
        options.extend(link.look.view.clone().map(|view| ("view", view)));
    }

    options.extend(link.look.speed.map(|speed| ("speed", speed.to_script())));
    let options: Vec<String> =
        options.iter().map(|(name, value)| format!(" {name}={value}")).collect();
    let lab = link.setup.lab();
    if let Some(stop) = link.stop().filter(|_| !is_figure) {
        return format!("# figure: lab={} run=\"stop={stop}\"{}", lab.id, options.concat());
    }

    let story = || Story::parse(lab.story, lab).ok();
    let own = link.stop().and_then(|stop| story()?.script_to(stop));
    let own = own.unwrap_or_else(|| Script {
        setup: link.setup.clone(),
        lines: link.lines.clone(),
        digest: None,
    });
    let script = match link.scenario.and_then(|id| link.setup.lab().scenario(id)) {
        Some(scenario) if link.lines.is_empty() => scenario.script.to_string(),
        _ => own.to_string(),
    };
    format!("# figure:{}\n{}", options.concat(), script.trim())
}

//! Copy-and-paste snippets that embed a lab in other platforms.

use faultline_sim::language::markup::escape_html;

/// The frame that a snippet embeds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    /// The absolute URL of the embedded page.
    pub url: String,
    /// The frame's accessible name.
    pub title: String,
    /// Height in CSS pixels.
    pub height: u32,
}

/// The embed code and instructions for one platform.
pub struct Snippet {
    /// The platform's display name: `Moodle`.
    pub place: &'static str,
    /// Instructions on where to paste the code.
    pub how: &'static str,
    /// Generates the code for a frame.
    pub write: fn(&Frame) -> String,
}

/// All supported platforms, starting with plain HTML.
pub static SNIPPETS: &[Snippet] = &[
    Snippet { place: "HTML", how: "Anywhere in a page.", write: iframe_html },
    Snippet {
        place: "Moodle",
        how: "Add a Text and media area (or a page), open the editor's HTML view, and paste.",
        write: iframe_html,
    },
    Snippet {
        place: "Canvas",
        how: "Edit a page, choose View → HTML Editor, and paste. Canvas accepts only https frames.",
        write: iframe_html,
    },
    Snippet {
        place: "mdBook, Markdown",
        how: "On its own line in a chapter, with an empty line before and after.",
        write: iframe_html,
    },
    Snippet { place: "Docusaurus", how: "In an .mdx page.", write: iframe_jsx },
    Snippet { place: "Quarto", how: "As a separate block in a chapter.", write: quarto_block },
    Snippet {
        place: "Jupyter Book",
        how: "As a separate block in a chapter. The book sets the frame's height. Before version 2, use the \
            code block for Sphinx.",
        write: myst_directive,
    },
    Snippet {
        place: "reveal.js",
        how: "As its own slide. A presentation remote still advances the slides.",
        write: reveal_js_slide,
    },
    Snippet {
        place: "Open edX",
        how: "In Studio add an advanced blank problem, open its editor, and paste. The grade is the share \
              of goals that are met.",
        write: open_edx_problem,
    },
    Snippet {
        place: "Notion, Google Sites, Confluence",
        how: "Wherever they ask for a URL: /embed in Notion, Insert → Embed in Google Sites, the Iframe \
            macro in Confluence.",
        write: bare_url,
    },
];

/// Returns the bare URL.
fn bare_url(frame: &Frame) -> String {
    frame.url.clone()
}

/// Returns an `<iframe>` element on one line.
fn iframe_html(frame: &Frame) -> String {
    let Frame { url, title, height } = frame;
    format!(
        "<iframe src=\"{}\" title=\"{}\" width=\"100%\" height=\"{height}\" loading=\"lazy\" \
         allow=\"clipboard-write\" style=\"border:0\"></iframe>",
        escape_html(url),
        escape_html(title),
    )
}

fn iframe_jsx(frame: &Frame) -> String {
    let Frame { url, title, height } = frame;
    format!(
        "<iframe src=\"{}\" title=\"{}\" width=\"100%\" height={{{height}}} loading=\"lazy\" \
         allow=\"clipboard-write\" style={{{{border: 0}}}} />",
        escape_html(url),
        escape_html(title),
    )
}

fn quarto_block(frame: &Frame) -> String {
    format!("```{{=html}}\n{}\n```", iframe_html(frame))
}

/// Returns a MyST directive, because MyST turns an HTML `<iframe>` into a link. The arguments need no escaping.
fn myst_directive(frame: &Frame) -> String {
    format!("```{{iframe}} {}\n:width: 100%\n:title: {}\n```", frame.url, frame.title)
}

/// Returns a reveal.js slide. Once the presenter has clicked the frame, the frame receives all key presses, so it must
/// forward them to the presentation.
fn reveal_js_slide(frame: &Frame) -> String {
    let keys = if frame.url.contains("keys=") { "" } else { "&keys=forward" };
    format!(
        "<section data-background-iframe=\"{}\" data-background-interactive \
         aria-label=\"{}\"></section>",
        escape_html(&format!("{}{keys}", frame.url)),
        escape_html(&frame.title),
    )
}

/// Returns an Open edX problem with its grader. `jsinput.html`, next to the page, communicates with the platform.
fn open_edx_problem(frame: &Frame) -> String {
    let (page, hash) = frame.url.split_once('#').unwrap_or((&frame.url, ""));
    let folder = page.rsplit_once('/').map_or("", |(folder, _)| folder);
    let url = format!("{folder}/jsinput.html#{hash}");
    let title = escape_html(&frame.title);

    format!(
        r#"<problem>
<script type="loncapa/python">
import json

def grade(expected, answer):
    goals = json.loads(json.loads(answer)["answer"])
    share = float(goals["met"]) / max(goals["of"], 1)
    ok = True if share == 1 else "partial" if share > 0 else False
    told = "%d of %d goals met" % (goals["met"], goals["of"])
    return {{"ok": ok, "grade_decimal": share, "msg": told}}
</script>
<customresponse cfn="grade">
<jsinput title="{title}" html_file="{}" width="100%" height="{}" sop="false"
  gradefn="getGrade" get_statefn="getState" set_statefn="setState"/>
</customresponse>
</problem>"#,
        escape_html(&url),
        frame.height,
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample_frame() -> Frame {
        Frame {
            url: "https://host/#/embed/lab/raft?seed=42&f=k1@1000".into(),
            title: "Raft: \"kill\" the leader".into(),
            height: 600,
        }
    }

    #[test]
    fn the_iframe_snippet_is_a_single_line_of_html() {
        let line = iframe_html(&sample_frame());
        let expected = "<iframe src=\"https://host/#/embed/lab/raft?seed=42&amp;f=k1@1000\" \
                        title=\"Raft: &quot;kill&quot; the leader\" width=\"100%\" height=\"600\" \
                        loading=\"lazy\" allow=\"clipboard-write\" style=\"border:0\"></iframe>";
        assert_eq!(line, expected);
    }

    #[test]
    fn every_snippet_contains_the_url_and_title() {
        for Snippet { place, write, .. } in SNIPPETS {
            let text = write(&sample_frame());
            let (address, name) = if text.contains('<') {
                ("#/embed/lab/raft?seed=42&amp;f=k1@1000", "&quot;kill&quot;")
            } else if text == sample_frame().url {
                // A bare URL has no title; the page supplies its own title.
                ("#/embed/lab/raft?seed=42&f=k1@1000", "")
            } else {
                ("#/embed/lab/raft?seed=42&f=k1@1000\n", "\"kill\"")
            };
            assert!(text.contains(address) && text.contains(name), "{place}: {text}");
            assert!(!text.contains("<script src"), "{place}");
        }
    }

    #[test]
    fn slide_snippet_enables_key_forwarding_unless_the_url_overrides_the_option() {
        assert!(reveal_js_slide(&sample_frame()).contains("f=k1@1000&amp;keys=forward\""));
        let off = Frame { url: "https://host/#/embed/lab/raft?keys=off".into(), ..sample_frame() };
        assert!(reveal_js_slide(&off).contains("raft?keys=off\""));
    }

    #[test]
    fn the_open_edx_problem_is_valid_xml_and_opens_the_jsinput_page() {
        for page in ["https://host/faultline/", "https://host/faultline/index.html"] {
            let url = format!("{page}#/embed/lab/raft?seed=42&f=k1@1000");
            let problem = open_edx_problem(&Frame { url, ..sample_frame() });
            let problem = roxmltree::Document::parse(&problem).unwrap();
            let input = problem.descendants().find(|node| node.has_tag_name("jsinput")).unwrap();
            let file = "https://host/faultline/jsinput.html#/embed/lab/raft?seed=42&f=k1@1000";
            assert_eq!(input.attribute("html_file"), Some(file));
        }
    }

    #[test]
    fn the_jupyter_book_snippet_is_a_myst_directive() {
        let expected = "```{iframe} https://host/#/embed/lab/raft?seed=42&f=k1@1000\n:width: 100%\n\
                        :title: Raft: \"kill\" the leader\n```";
        assert_eq!(myst_directive(&sample_frame()), expected);
    }
}

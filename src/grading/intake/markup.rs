//! Extracts the visible text from HTML and office documents.

use html5gum::{DefaultEmitter, Token, Tokenizer};
use quick_xml::Reader;
use quick_xml::escape::resolve_predefined_entity;
use quick_xml::events::Event;

/// Returns the text of a file that may be HTML.
pub(crate) fn extract_text(text: &str) -> String {
    let has =
        |tag: &[u8]| text.as_bytes().windows(tag.len()).any(|part| part.eq_ignore_ascii_case(tag));
    let is_html =
        text.trim_start().starts_with('<') || has(b"</p>") || has(b"</div>") || has(b"</html>");
    if is_html { html_text(text) } else { text.into() }
}

/// Returns the text that a browser shows.
pub(crate) fn html_text(html: &str) -> String {
    let mut emitter = DefaultEmitter::default();
    emitter.naively_switch_states(true);

    let mut text = String::new();
    let mut is_hidden = false;
    for Ok(token) in Tokenizer::new_with_emitter(html, emitter) {
        let (name, is_start) = match token {
            Token::StartTag(tag) => (tag.name, true),
            Token::EndTag(tag) => (tag.name, false),
            Token::String(part) if !is_hidden => {
                text.push_str(&String::from_utf8_lossy(&part));
                continue;
            }
            _ => continue,
        };

        match name.as_slice() {
            b"script" | b"style" | b"template" | b"title" => is_hidden = is_start,
            b"br" | b"div" => text.push('\n'),
            b"p" | b"li" | b"td" | b"tr" if !is_start => text.push('\n'),
            _ => {}
        }
    }
    text
}

/// Returns the text of a Word or OpenDocument body without tracked deletions, or `None` if it is not valid XML.
pub(crate) fn office_text(xml: &[u8]) -> Option<String> {
    let mut reader = Reader::from_reader(xml);
    let mut text = String::new();

    loop {
        match reader.read_event().ok()? {
            Event::Start(tag)
                if matches!(
                    tag.local_name().as_ref(),
                    "delText" | "instrText" | "tracked-changes"
                ) =>
            {
                reader.read_to_end(tag.name()).ok()?;
            }
            Event::Empty(tag) => text.push_str(match tag.local_name().as_ref() {
                "br" | "cr" | "line-break" => "\n",
                "tab" | "s" => " ",
                "noBreakHyphen" => "-",
                _ => "",
            }),
            Event::End(tag) if matches!(tag.local_name().as_ref(), "p" | "h") => text.push('\n'),
            Event::Text(part) => text.push_str(&part),
            Event::GeneralRef(entity) => match entity.resolve_char_ref().ok()? {
                Some(letter) => text.push(letter),
                None => text.push_str(resolve_predefined_entity(&entity)?),
            },
            Event::Eof => return Some(text),
            _ => {}
        }
    }
}

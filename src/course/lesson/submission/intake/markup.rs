//! Extracts the visible text from HTML and office documents.

use mail_parser::decoders::html::html_to_text;
use quick_xml::Reader;
use quick_xml::escape::resolve_predefined_entity;
use quick_xml::events::Event;

/// Returns the text of a file that may be HTML.
pub fn extract_text(text: &str) -> String {
    let has =
        |tag: &[u8]| text.as_bytes().windows(tag.len()).any(|part| part.eq_ignore_ascii_case(tag));
    let is_html =
        text.trim_start().starts_with('<') || has(b"</p>") || has(b"</div>") || has(b"</html>");
    if is_html { html_text(text) } else { text.into() }
}

pub fn html_text(html: &str) -> String {
    // As in a browser, `<` begins a tag only before a letter, and the end of a block separates words.
    let mut prepared = String::with_capacity(html.len());
    for (index, part) in html.split('<').enumerate() {
        let begins =
            |tag: &str| part.get(..tag.len()).is_some_and(|it| it.eq_ignore_ascii_case(tag));
        prepared.push_str(match part.chars().next() {
            _ if index == 0 => "",
            _ if ["div", "/div", "/li", "/td", "/tr"].into_iter().any(begins) => "<br><",
            Some('a'..='z' | 'A'..='Z' | '/' | '!' | '?') => "<",
            _ => "&lt;",
        });
        prepared.push_str(part);
    }
    html_to_text(&prepared)
}

/// Returns the text of a Word or OpenDocument body without tracked deletions, or `None` if it is not valid XML.
pub fn office_text(xml: &[u8]) -> Option<String> {
    let mut reader = Reader::from_reader(xml);
    let mut text = String::new();

    loop {
        match reader.read_event().ok()? {
            Event::Start(tag)
                if matches!(
                    tag.local_name().as_ref(),
                    b"delText" | b"instrText" | b"tracked-changes"
                ) =>
            {
                reader.read_to_end(tag.name()).ok()?;
            }
            Event::Empty(tag) => text.push_str(match tag.local_name().as_ref() {
                b"br" | b"cr" | b"line-break" => "\n",
                b"tab" | b"s" => " ",
                b"noBreakHyphen" => "-",
                _ => "",
            }),
            Event::End(tag) if matches!(tag.local_name().as_ref(), b"p" | b"h") => text.push('\n'),
            Event::Text(part) => text.push_str(&part.decode().ok()?),
            Event::GeneralRef(entity) => match entity.resolve_char_ref().ok()? {
                Some(letter) => text.push(letter),
                None => text.push_str(resolve_predefined_entity(&entity.decode().ok()?)?),
            },
            Event::Eof => return Some(text),
            _ => {}
        }
    }
}

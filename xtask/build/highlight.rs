//! Syntax highlighting for Rust. `styles/panels.css` colours the elements.

use rustc_lexer::TokenKind;

const KEYWORDS: &str = "as break const continue crate dyn else enum false fn for if impl in let loop match mod move \
    mut pub ref return self static struct super trait true type use where while";

/// Returns the code as HTML. No element spans several lines.
pub fn highlight(mut code: &str) -> String {
    let mut html = String::new();

    for token in rustc_lexer::tokenize(code) {
        let (text, rest) = code.split_at(token.len);
        code = rest;
        let tag = match token.kind {
            TokenKind::LineComment | TokenKind::BlockComment { .. } => Some("i"),
            TokenKind::Literal { .. } => Some("samp"),
            TokenKind::Ident if KEYWORDS.split(' ').any(|word| word == text) => Some("b"),
            TokenKind::Ident if text.starts_with(char::is_uppercase) => Some("var"),
            _ => None,
        };

        let text = text.replace('&', "&amp;").replace('<', "&lt;");
        html += &match tag {
            Some(tag) => {
                format!("<{tag}>{}</{tag}>", text.replace('\n', &format!("</{tag}>\n<{tag}>")))
            }
            None => text,
        };
    }
    html
}

#[cfg(test)]
mod tests {
    #[test]
    fn code_is_escaped_and_each_line_closes_its_elements() {
        assert_eq!(
            super::highlight("if a<B &\"x\n<y\" // if"),
            "<b>if</b> a&lt;<var>B</var> &amp;<samp>\"x</samp>\n<samp>&lt;y\"</samp> <i>// if</i>"
        );
    }
}

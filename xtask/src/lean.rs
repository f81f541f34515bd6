//! Takes comments and indents from scripts and style sheets.

/// A script without comments that fill whole lines, and without indents.
pub fn script(text: &str) -> String {
    let mut comment = false;
    let lines = text.lines().map(str::trim).filter(|line| {
        let inside = comment;
        comment = (comment || line.starts_with("/*")) && !line.ends_with("*/");
        !(inside || comment || line.is_empty() || line.starts_with("//") || line.starts_with("/*"))
    });
    lines.flat_map(|line| [line, "\n"]).collect()
}

/// A style sheet without comments, indents and what else may be left out.
pub fn style(text: &str) -> String {
    let mut bare = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("/*") {
        bare += before;
        rest = after.split_once("*/").map_or("", |(_, after)| after);
    }
    bare += rest;
    let mut lean = String::new();
    for word in bare.split_ascii_whitespace() {
        let tight = |c: char| "{};,".contains(c);
        if !(lean.is_empty() || lean.ends_with(|c| tight(c) || c == ':') || word.starts_with(tight))
        {
            lean.push(' ');
        }
        lean += word;
    }
    lean.replace(";}", "}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_keeps_all_that_is_not_a_comment_of_its_own_line() {
        let text = "/**\n * What it is.\n */\nfunction a() {\n    // Why.\n    return \"// b\"; // c\n}\n\n";
        assert_eq!(script(text), "function a() {\nreturn \"// b\"; // c\n}\n");
    }

    #[test]
    fn a_style_sheet_keeps_the_spaces_that_mean_something() {
        let text =
            "/* All. */\na > b :hover,\n.c {\n  margin: 0 calc(1px + 2px);\n  color: red;\n}\n";
        assert_eq!(style(text), "a > b :hover,.c{margin:0 calc(1px + 2px);color:red}");
    }
}

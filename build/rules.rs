//! `rules!` reads a lab's `rules.txt` and makes an enum of it, one variant for each `[rule]`.
//!
//! ```text
//! rules!(Rule, "rules.txt");
//! ```
//!
//! gives `enum Rule` with `Rule::GrantVote` for `[grant_vote]`. In an editor the rule's pseudo-code shows up
//! wherever the variant stands. A mistake in the file is a compiler error that names the file and the line.
//!
//! Three things may follow the path:
//!
//! * `without "job_"`: what all names begin with and the enum leaves out, so that `[job_ask]` is `JobRule::Ask`.
//! * `and Job(JobRule)`: a variant for the rules of another enum, as many as there are.
//! * `ordered "order.txt"`: the order of the variants, if it is not that of the rules. The digest of a run counts
//!   a rule by its place in the enum, so a rule that moves would make every recorded run another one. Rules that
//!   the file does not name stand last.

#[allow(dead_code)]
#[path = "../../src/labs/rulebook.rs"]
mod rulebook;

use std::fmt::Write;
use std::path::PathBuf;

use proc_macro::{Literal, Span, TokenStream, TokenTree};

use rulebook::{RuleText, Rulebook};

/// See the top of this crate.
#[proc_macro]
pub fn rules(input: TokenStream) -> TokenStream {
    let made = Request::read(input).and_then(|request| request.code());
    made.unwrap_or_else(|message| format!("compile_error!({message:?});"))
        .parse()
        .expect("the macro writes Rust")
}

/// What stands between the parentheses.
struct Request {
    /// The name of the enum.
    name: String,
    /// The paths of the text files as literals, from the file that the macro is called in.
    files: Vec<String>,
    /// What the rules' names begin with and the enum leaves out.
    prefix: String,
    /// Variants for the rules of other enums: the variant and the enum.
    others: Vec<(String, String)>,
    /// The path of the file with the order of the variants.
    order: Option<String>,
}

const USAGE: &str = "write `rules!(Rule, \"rules.txt\")`; after the path there may be a further one, \
                     `without \"prefix_\"` and `and Other(OtherRule)`";

impl Request {
    fn read(input: TokenStream) -> Result<Request, String> {
        let mut tokens = input.into_iter().filter(|token| token.to_string() != ",").peekable();
        let Some(TokenTree::Ident(name)) = tokens.next() else { return Err(USAGE.into()) };
        let mut request = Request {
            name: name.to_string(),
            files: Vec::new(),
            prefix: String::new(),
            others: Vec::new(),
            order: None,
        };
        while let Some(token) = tokens.next() {
            match (token.to_string().as_str(), tokens.peek().cloned()) {
                ("without", Some(TokenTree::Literal(prefix))) => {
                    tokens.next();
                    request.prefix = text(&prefix)?;
                }
                ("ordered", Some(TokenTree::Literal(order))) => {
                    tokens.next();
                    request.order = Some(text(&order)?);
                }
                ("and", Some(TokenTree::Ident(variant))) => {
                    tokens.next();
                    let Some(TokenTree::Group(other)) = tokens.next() else {
                        return Err(USAGE.into());
                    };
                    request.others.push((variant.to_string(), other.stream().to_string()));
                }
                (_, _) => match token {
                    TokenTree::Literal(file) => request.files.push(text(&file)?),
                    _ => return Err(USAGE.into()),
                },
            }
        }
        if request.files.is_empty() { Err(USAGE.into()) } else { Ok(request) }
    }

    /// The enum in Rust.
    fn code(&self) -> Result<String, String> {
        let here: PathBuf = Span::call_site().local_file().ok_or("the caller is not a file")?;
        let order = self.order.as_ref().map(|file| {
            let path = here.with_file_name(file);
            std::fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))
        });
        let order = order.transpose()?;
        // Each variant with its place: the rules in order, those of other enums, and what the order does not name.
        let mut variants: Vec<(usize, String)> = Vec::new();
        let mut names = String::new();
        // The compiler looks at the text files again when they have changed.
        let mut watched = String::new();
        for file in &self.files {
            let path = here.with_file_name(file);
            let book = std::fs::read_to_string(&path).map_err(|error| error.to_string());
            let book = book.and_then(|text| Rulebook::parse(&text));
            let book = book.map_err(|error| format!("{}: {error}", path.display()))?;
            for rule in &book.rules {
                let word = &rule.name;
                let variant = word.strip_prefix(&self.prefix).and_then(camel).ok_or_else(|| {
                    let wanted = format!("{}lower_case_words", self.prefix);
                    format!("{}: [{word}] is not a name of the form {wanted}", path.display())
                })?;
                let place = order.as_ref().map_or(Some(0), |order| {
                    order.split_whitespace().position(|known| known == word)
                });
                let code = format!("#[doc = {:?}] {variant},\n", documentation(rule));
                variants.push((place.unwrap_or(usize::MAX), code));
                // Writing to a `String` cannot fail.
                let _ = writeln!(names, "{}::{variant} => {word:?},", self.name);
            }
            let _ = writeln!(watched, "const _: &str = include_str!({file:?});");
        }
        let name = &self.name;
        let mut from = String::new();
        for (variant, other) in &self.others {
            let code = format!("/// A rule of [`{other}`].\n{variant}({other}),\n");
            variants.push((usize::MAX - 1, code));
            let _ = writeln!(names, "{name}::{variant}(rule) => rule.into(),");
            let _ = writeln!(
                from,
                "impl From<{other}> for {name} {{
                    fn from(rule: {other}) -> {name} {{ {name}::{variant}(rule) }}
                }}"
            );
        }
        // What has the same place stays in the order of the files.
        variants.sort_by_key(|(place, _)| *place);
        let variants: String = variants.into_iter().map(|(_, code)| code).collect();
        Ok(format!(
            "/// A decision of a node, refusals included: the rules of the text file.
            #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
            pub enum {name} {{ {variants} }}
            impl From<{name}> for &'static str {{
                fn from(rule: {name}) -> &'static str {{ match rule {{ {names} }} }}
            }}
            {from}
            {watched}"
        ))
    }
}

/// What an editor shows of a rule.
fn documentation(rule: &RuleText) -> String {
    format!(
        "```text\n{}\n```\n{}",
        rule.code.join("\n"),
        rule.why.replace(['[', ']', '<', '>'], "")
    )
}

/// A literal's text. Paths and prefixes need no escapes.
fn text(literal: &Literal) -> Result<String, String> {
    let text = literal.to_string();
    let inside = text.strip_prefix('"').and_then(|text| text.strip_suffix('"'));
    inside.map(str::to_string).ok_or_else(|| format!("{text} is not a text. {USAGE}"))
}

/// `grant_vote` as a variant: `GrantVote`. `None` if it is not made of lower-case words.
fn camel(name: &str) -> Option<String> {
    let plain = |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit();
    if !name.starts_with(|letter: char| letter.is_ascii_lowercase()) {
        return None;
    }
    let mut variant = String::new();
    for word in name.split('_') {
        let (first, rest) = word.split_at_checked(1)?;
        if !word.chars().all(plain) {
            return None;
        }
        variant.push_str(&first.to_ascii_uppercase());
        variant.push_str(rest);
    }
    Some(variant)
}

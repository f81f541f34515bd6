//! The procedural macros that labs use through `faultline-kit`: [`rules!`] generates a lab's `Rule` enum from its
//! `rules.txt`, [`Message`] derives the kinds of its messages, and [`Syntax`] its commands and faults.
//!
//! ```
//! // A lab writes `rules!(Rule)`, which reads the file from its own folder.
//! mod rules {
//!     faultline_macros::rules!(Rule in "../labs/request/protocol");
//! }
//! use rules::Rule;
//!
//! assert_eq!(<&'static str>::from(Rule::AskAgain), "ask_again");
//! ```

mod message;
mod reasons;
mod rules;
mod syntax;
mod translated;

/// Declares an enum with one variant for each `[rule]` of the crate's `rules.txt`.
///
/// `rules!(Rule)` declares `Rule::GrantVote` for `[grant_vote]`. The rule's pseudo-code becomes the variant's
/// documentation, and a malformed file is a compile error that names the line. The `because` lines become the module
/// `reasons`, which `fire!` uses.
///
/// | where | what | effect |
/// |---|---|---|
/// | after the name | `in "printed"` | reads the files from this folder of the crate |
/// | at the end | `, Job(JobRule)` | adds a variant that wraps the rules of another enum |
/// | in `rules.txt` | `# prefix: job_` | all names start with the prefix, and the variants omit it |
/// | in the folder | `extensions.txt` | more rules |
/// | in the folder | `rule-order.txt` | the order of the variants; unlisted rules come last |
///
/// A run's digest identifies a rule by its index in the enum, so moving a rule changes every recorded run.
#[proc_macro]
pub fn rules(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let input = syn::parse_macro_input!(input as rules::Input);
    let error = |message| syn::Error::new(input.name.span(), message).into_compile_error();
    rules::expand(&input).unwrap_or_else(error).into()
}

/// Implements `faultline_sim::Message` for an enum that has one variant for each kind of message.
///
/// The kind is the variant's name in capitals, with hyphens between its words: `PingReq` is `PING-REQ`. Implement the
/// trait by hand if a kind depends on a message's fields, or to give messages a `label`.
#[proc_macro_derive(Message)]
pub fn derive_message(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let input = syn::parse_macro_input!(input as syn::DeriveInput);
    message::expand(&input).unwrap_or_else(syn::Error::into_compile_error).into()
}

/// Derives `DEFINITIONS`, `FromStr` and `Display` for an enum of commands (its name ends in `Command`) or of faults.
///
/// A variant's keyword is its name, `lose-write` for `LoseWrite`. Learners see the first paragraph of its doc comment.
///
/// | where | what | effect |
/// |---|---|---|
/// | on a variant | `#[syntax("flip RECORD BIT")]` | one placeholder for each field; the last takes all remaining words |
/// | on the enum | `#[syntax(check = validate)]` | calls `fn(&Self) -> Result<(), String>` after parsing |
/// | on the enum | `#[syntax(besides = KEYWORDS)]` | adds keywords that other code parses to the list in an error |
#[proc_macro_derive(Syntax, attributes(syntax))]
pub fn derive_syntax(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let input = syn::parse_macro_input!(input as syn::DeriveInput);
    syntax::expand(&input).unwrap_or_else(syn::Error::into_compile_error).into()
}

/// The implementation of `faultline_sim::tr!` and `faultline_sim::trn!`.
#[doc(hidden)]
#[proc_macro]
pub fn translated(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let input = syn::parse_macro_input!(input as translated::Input);
    translated::expand(&input).unwrap_or_else(syn::Error::into_compile_error).into()
}

//! Generates a lab's `Rule` enum from its `rules.txt`.

use std::fs;
use std::path::{Path, PathBuf};

use faultline_rulebook::{RuleText, Rulebook, reasons, sentences, variant_name};
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::parse::{Parse, ParseStream};
use syn::{Ident, LitStr, Token, parenthesized};

/// The arguments of `rules!`.
pub struct Input {
    pub name: Ident,
    folder: String,
    /// Variants that wrap another enum, with the path of that enum.
    wrapper_variants: Vec<(Ident, syn::Path)>,
}

impl Parse for Input {
    fn parse(input: ParseStream) -> syn::Result<Self> {
        let name = input.parse()?;
        let folder = match input.parse::<Option<Token![in]>>()? {
            Some(_) => input.parse::<LitStr>()?.value(),
            None => String::new(),
        };

        let mut wrapped = Vec::new();
        while input.parse::<Option<Token![,]>>()?.is_some() {
            let variant = input.parse()?;
            let inner;
            parenthesized!(inner in input);
            wrapped.push((variant, inner.parse()?));
        }
        Ok(Input { name, folder, wrapper_variants: wrapped })
    }
}

/// Generates the enum, or returns the message of a compile error.
pub fn expand(
    Input { name, folder, wrapper_variants: wrapped }: &Input,
) -> Result<TokenStream, String> {
    let root = std::env::var_os("CARGO_MANIFEST_DIR").ok_or("`rules!` must be built by Cargo")?;
    let folder = Path::new(&root).join(folder);
    let optional = |file| Some(folder.join(file)).filter(|path| path.exists());
    let extensions = optional("extensions.txt");
    let order_file = optional("rule-order.txt");
    let rule_files: Vec<PathBuf> =
        [folder.join("rules.txt")].into_iter().chain(extensions).collect();
    let order = order_file.as_deref().map(read_file).transpose()?;

    let mut listed = Vec::new();
    let mut unlisted = Vec::new();
    let mut arms = Vec::new();
    let mut reason_enums = Vec::new();
    for path in &rule_files {
        let in_file = |message: String| format!("{}: {message}", path.display());
        let text = read_file(path)?;
        let reasons = reasons::parse(&text).map_err(in_file)?;
        let sentences = sentences::parse(&text);
        sentences::check(&sentences, &reasons).map_err(in_file)?;

        for rule in Rulebook::parse(&text).map_err(in_file)?.rules {
            let word = &rule.name;
            let doc = variant_documentation(&rule);
            let variant = variant_name(&text, word).map_err(|error| in_file(error.to_string()))?;
            let variant = format_ident!("{variant}");
            arms.push(quote!(#name::#variant => #word));

            let own: Vec<_> = reasons.iter().filter(|reason| reason.rule == word).collect();
            if !own.is_empty() {
                reason_enums.push(crate::reasons::expand(name, &variant, &own, &sentences));
            }

            let index = |order: &String| order.split_whitespace().position(|known| known == word);
            match order.as_ref().map_or(Some(0), index) {
                Some(index) => listed.push((index, quote!(#[doc = #doc] #variant))),
                None => unlisted.push(quote!(#[doc = #doc] #variant)),
            }
        }
    }
    // The sort is stable: without an order file, rules keep the order of their files.
    listed.sort_by_key(|(index, _)| *index);
    let listed = listed.iter().map(|(_, variant)| variant);
    let (wrappers, enums): (Vec<_>, Vec<_>) = wrapped.iter().cloned().unzip();
    let files = rule_files.iter().chain(&order_file).map(|path| path.display().to_string());
    let reasons = crate::reasons::module(&reason_enums);

    Ok(quote! {
        #reasons

        // Makes Cargo rebuild the crate when one of the files changes.
        #(const _: &str = include_str!(#files);)*

        /// A decision of a node, including refusals: one variant for each rule in `rules.txt`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum #name {
            #(#listed,)*
            #(#[doc = "A rule of a shared mechanism."] #wrappers(#enums),)*
            #(#unlisted,)*
        }

        impl From<#name> for &'static str {
            fn from(rule: #name) -> &'static str {
                match rule {
                    #(#arms,)*
                    #(#name::#wrappers(rule) => rule.into(),)*
                }
            }
        }

        #(impl From<#enums> for #name {
            fn from(rule: #enums) -> #name {
                #name::#wrappers(rule)
            }
        })*
    })
}

fn read_file(path: &Path) -> Result<String, String> {
    fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))
}

/// Returns the doc comment of a rule's variant: its pseudo-code and its explanation.
fn variant_documentation(rule: &RuleText) -> String {
    let why = rule.why.replace(['[', ']', '<', '>'], "");
    format!("```text\n{}\n```\n{why}", rule.code.join("\n"))
}

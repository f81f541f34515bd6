//! Derives the definitions, the parser and the printer of a lab's commands or faults.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::{Attribute, Data, DeriveInput, Expr, ExprLit, Lit, LitStr, Variant};

/// Generates `DEFINITIONS`, `FromStr` and `Display`.
pub fn expand(input: &DeriveInput) -> syn::Result<TokenStream> {
    let name = &input.ident;
    let Data::Enum(data) = &input.data else {
        return Err(syn::Error::new(name.span(), "`Syntax` can only be derived for an enum"));
    };

    let mut check = Vec::<Expr>::new();
    let mut besides = quote!(&[]);
    if let Some(attribute) = syntax_attribute(&input.attrs) {
        attribute.parse_nested_meta(|option| {
            let value: syn::Path = option.value()?.parse()?;
            match option.path.get_ident().map(ToString::to_string).as_deref() {
                Some("check") => check.push(syn::parse_quote!(#value)),
                Some("besides") => besides = quote!(#value),
                _ => return Err(option.error("expected `check` or `besides`")),
            }
            Ok(())
        })?;
    }

    let mut definitions = Vec::new();
    let mut parsers = Vec::new();
    let mut printers = Vec::new();
    for (index, variant) in data.variants.iter().enumerate() {
        let ident = &variant.ident;
        let means = description(variant)?;
        let (syntax, format) = syntax_and_format(variant)?;
        let members: Vec<_> = variant.fields.members().collect();
        let values: Vec<_> = (0..members.len()).map(|at| format_ident!("value{at}")).collect();
        let positions = 0..members.len();

        definitions.push(quote!(::faultline_kit::Definition { name: #syntax, means: #means }));
        parsers.push(quote!(#index => Self::#ident { #(#members: found.argument(#positions)?),* }));
        printers.push(quote!(
            Self::#ident { #(#members: #values),* } => write!(
                f, #format #(, ::faultline_kit::syntax::to_script(#values))*
            )
        ));
    }

    let is_command = name.to_string().ends_with("Command");
    Ok(quote! {
        impl #name {
            /// The syntax and the description of each variant, in order.
            pub const DEFINITIONS: &'static [::faultline_kit::Definition] = &[#(#definitions),*];
        }

        impl ::std::str::FromStr for #name {
            type Err = String;

            fn from_str(text: &str) -> ::std::result::Result<Self, String> {
                let found =
                    ::faultline_kit::syntax::find(text, Self::DEFINITIONS, #besides, #is_command)?;
                let parsed = match found.index { #(#parsers,)* _ => unreachable!() };
                #(#check(&parsed)?;)*
                Ok(parsed)
            }
        }

        impl ::std::fmt::Display for #name {
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                match self { #(#printers),* }
            }
        }
    })
}

fn syntax_attribute(attributes: &[Attribute]) -> Option<&Attribute> {
    attributes.iter().find(|attribute| attribute.path().is_ident("syntax"))
}

/// Returns a variant's syntax, such as `flip RECORD BIT`, and the format string that prints it.
fn syntax_and_format(variant: &Variant) -> syn::Result<(String, String)> {
    let syntax = match syntax_attribute(&variant.attrs) {
        Some(attribute) => attribute.parse_args::<LitStr>()?.value(),
        None => crate::message::kind_name(&variant.ident.to_string()).to_lowercase(),
    };
    let is_argument = |word: &str| word.contains(|it: char| it.is_ascii_uppercase() || it == '|');
    let words: Vec<_> =
        syntax.split(' ').map(|word| if is_argument(word) { "{}" } else { word }).collect();

    let format = words.join(" ");
    if format.matches("{}").count() != variant.fields.len() {
        let message = "name one placeholder for each field, as in `#[syntax(\"slow SPAN\")]`";
        return Err(syn::Error::new(variant.ident.span(), message));
    }
    Ok((syntax, format))
}

/// Returns the first paragraph of a variant's doc comment.
fn description(variant: &Variant) -> syn::Result<String> {
    let docs = variant.attrs.iter().filter(|attribute| attribute.path().is_ident("doc"));
    let lines = docs.filter_map(|doc| match &doc.meta.require_name_value().ok()?.value {
        Expr::Lit(ExprLit { lit: Lit::Str(line), .. }) => Some(line.value().trim().to_string()),
        _ => None,
    });

    let lines: Vec<_> = lines.take_while(|line| !line.is_empty()).collect();
    if lines.is_empty() {
        return Err(syn::Error::new(variant.ident.span(), "add a doc comment: learners see it"));
    }
    Ok(lines.join(" "))
}

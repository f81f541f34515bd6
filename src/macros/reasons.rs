//! Generates the types through which `fire!` formats the reasons in `rules.txt`.

use faultline_rulebook::reasons::Reason;
use faultline_rulebook::sentences::{SentenceLine, line_for};
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::Ident;

/// Generates an enum for one rule, with a variant for each reason and a field for each argument. A missing, misspelled
/// or surplus argument of `fire!` is then an ordinary compile error.
pub fn expand(
    rule_enum: &Ident,
    rule: &Ident,
    reasons: &[&Reason],
    sentences: &[SentenceLine],
) -> TokenStream {
    let forms = |reason: &Reason| line_for(sentences, reason.rule, &reason.case)?.forms;
    let has_sentence = reasons.iter().any(|reason| forms(reason).is_some());

    let mut cases = Vec::new();
    let mut arms = Vec::new();
    for reason @ Reason { case, template, arguments, .. } in reasons {
        let case = format_ident!("{case}");
        let used: Vec<_> = arguments.iter().map(|name| format_ident!("{name}")).collect();
        let fields = used.iter().filter(|name| *name != "me");
        cases.push(quote!(#case { me: Argument<'a>, #(#fields: Argument<'a>),* }));

        let mut explanation = match reason.plain_placeholders() {
            Some(names) => {
                let values = names.iter().map(|name| format_ident!("{name}"));
                quote!(::faultline_sim::language::format(#template, &[#(#values),*]))
            }
            None => quote!(::std::format!(#template, #(#used = #used),*)),
        };
        if has_sentence {
            let sentence = forms(reason).unwrap_or_default().concat();
            let shown = used.iter().filter(|name| sentence.contains(&format!("{{{name}}}")));
            let pairs = shown.map(|name| quote!((stringify!(#name), #name.to_string())));
            explanation = quote!((#explanation, ::std::vec![#(#pairs),*]));
        }
        arms.push(quote!(Self::#case { #(#used,)* .. } => #explanation));
    }

    let explanation =
        if has_sentence { quote!((String, Vec<(&'static str, String)>)) } else { quote!(String) };
    quote! {
        pub enum #rule<'a> { #(#cases),* }

        impl #rule<'_> {
            pub const RULE: super::#rule_enum = super::#rule_enum::#rule;
            pub const HAS_SENTENCE: bool = #has_sentence;

            #[inline(always)]
            pub fn explain(self) -> #explanation {
                match self { #(#arms),* }
            }
        }
    }
}

/// Wraps the enums in the module `reasons`. Generates nothing for a file without reasons.
pub fn module(enums: &[TokenStream]) -> Option<TokenStream> {
    let module = quote! {
        #[doc(hidden)]
        #[allow(dead_code, missing_docs, clippy::all)]
        pub mod reasons {
            type Argument<'a> = &'a dyn ::std::fmt::Display;

            #(#enums)*
        }
    };

    (!enums.is_empty()).then_some(module)
}

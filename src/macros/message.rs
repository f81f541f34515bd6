//! Derives `faultline_sim::Message` from the names of an enum's variants.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Data, DeriveInput};

/// Generates the trait's implementation.
pub fn expand(input: &DeriveInput) -> syn::Result<TokenStream> {
    let name = &input.ident;
    let Data::Enum(data) = &input.data else {
        let message = "`Message` can only be derived for an enum; implement it by hand";
        return Err(syn::Error::new(name.span(), message));
    };

    let variants: Vec<_> = data.variants.iter().map(|variant| &variant.ident).collect();
    let kinds: Vec<_> = variants.iter().map(|variant| kind_name(&variant.to_string())).collect();
    let (parameters, arguments, bounds) = input.generics.split_for_impl();
    Ok(quote! {
        impl #parameters ::faultline_sim::Message for #name #arguments #bounds {
            const KINDS: &'static [&'static str] = &[#(#kinds),*];

            fn kind(&self) -> &'static str {
                match *self {
                    #(Self::#variants { .. } => #kinds,)*
                }
            }
        }
    })
}

/// Converts `PingReq` to `PING-REQ`.
pub fn kind_name(variant: &str) -> String {
    let mut kind = String::new();
    for character in variant.chars() {
        if character.is_uppercase() && !kind.is_empty() {
            kind.push('-');
        }
        kind.extend(character.to_uppercase());
    }
    kind
}

#[cfg(test)]
mod tests {
    use syn::parse_quote;

    use super::*;

    #[test]
    fn message_kinds_are_variant_names_in_upper_kebab_case() {
        let input = parse_quote!(
            enum Msg {
                Ok,
                PingReq(u8),
                DoYouHear { round: u8 },
            }
        );
        let code = expand(&input).unwrap().to_string();
        assert!(code.contains(&quote!(["OK", "PING-REQ", "DO-YOU-HEAR"]).to_string()), "{code}");
    }

    #[test]
    fn derive_on_a_struct_fails_and_suggests_a_manual_impl() {
        let error = expand(&parse_quote!(
            struct Beat(u64);
        ))
        .unwrap_err();
        assert!(error.to_string().contains("implement it by hand"));
    }
}

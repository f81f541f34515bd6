//! Expands `tr!` and `trn!`: finds the value of each placeholder, as `format!` does.

use proc_macro2::{Group, TokenStream};
use quote::{format_ident, quote};
use syn::parse::{Parse, ParseStream};
use syn::{Error, Expr, Ident, LitStr, Token};

/// `(MODULE) "text", name = value, …`, or `(MODULE) [COUNT] "one", "other", name = value, …`.
pub struct Input {
    module: TokenStream,
    count: Option<TokenStream>,
    forms: Vec<LitStr>,
    arguments: Vec<(Ident, Expr)>,
}

impl Parse for Input {
    fn parse(input: ParseStream) -> syn::Result<Input> {
        let module = input.parse::<Group>()?.stream();
        let is_plural = input.peek(syn::token::Bracket);
        let count = if is_plural { Some(input.parse::<Group>()?.stream()) } else { None };
        let mut forms = vec![input.parse()?];
        let mut arguments = Vec::new();

        if is_plural {
            input.parse::<Token![,]>()?;
            forms.push(input.parse()?);
        }

        while input.parse::<Option<Token![,]>>()?.is_some() && !input.is_empty() {
            let name = input.parse()?;
            input.parse::<Token![=]>()?;
            arguments.push((name, input.parse()?));
        }
        Ok(Input { module, count, forms, arguments })
    }
}

/// A placeholder's name, and its format such as `.1`.
type Placeholder = (Ident, Option<String>);

/// Returns the text that translators see, which has no formats, and adds its placeholders to `found`.
fn strip_formats(literal: &LitStr, found: &mut Vec<Placeholder>) -> syn::Result<String> {
    let unnamed = || Error::new(literal.span(), "give each placeholder a name, such as `{count}`");
    let text = literal.value();
    let mut parts = text.split('{');
    let mut stripped = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let (inside, after) = part.split_once('}').ok_or_else(unnamed)?;
        let (name, format) = inside
            .split_once(':')
            .map_or((inside, None), |(name, format)| (name, Some(format.into())));
        let mut variable: Ident = syn::parse_str(name).map_err(|_| unnamed())?;
        variable.set_span(literal.span());
        found.push((variable, format));
        stripped += &format!("{{{name}}}{after}");
    }
    Ok(stripped)
}

pub fn expand(Input { module, count, forms, arguments }: &Input) -> syn::Result<TokenStream> {
    let mut placeholders = Vec::new();
    let texts: Vec<String> = forms
        .iter()
        .map(|form| strip_formats(form, &mut placeholders))
        .collect::<Result<_, _>>()?;

    let is_used = |name: &Ident| placeholders.iter().any(|(used, _)| used == name);
    if let Some((name, _)) = arguments.iter().find(|(name, _)| !is_used(name)) {
        return Err(Error::new(name.span(), "the text has no placeholder for this argument"));
    }

    let binding = |name: &Ident| format_ident!("argument_{}", name.to_string());
    let values = placeholders.iter().map(|(name, format)| {
        let is_given = arguments.iter().any(|(given, _)| given == name);
        let value = if is_given {
            let binding = binding(name);
            quote!(#binding)
        } else {
            quote!(&#name)
        };

        match format.as_ref().map(|format| format!("{{:{format}}}")) {
            Some(format) => quote!(&::std::format_args!(#format, #value)),
            None => value,
        }
    });

    let call = match count {
        Some(count) => {
            quote!(#module::format_plural(#module::count(#count), #(#texts,)* &[#(#values),*]))
        }
        None if placeholders.is_empty() => quote!(#module::translate(#(#texts)*)),
        None => quote!(#module::format(#(#texts,)* &[#(#values),*])),
    };

    if arguments.is_empty() {
        return Ok(call);
    }

    // Each argument is evaluated once, however often the forms mention it.
    let (names, values): (Vec<_>, Vec<_>) =
        arguments.iter().map(|(name, value)| (binding(name), value)).unzip();
    Ok(quote!(match (#(&(#values),)*) { (#(#names,)*) => #call }))
}

//! Lowers f-strings to calls, so that formatting is metered and `{x=}` shows the text as it was written.

use ruff_python_ast::{ConversionFlag, Expr, FStringPart, InterpolatedStringElement, Suite};

use super::syntax::{call_expr, list_expr, rewrite_expressions, string_expr};

pub fn lower(body: &mut Suite) {
    rewrite_expressions(body, &|expr| {
        let Expr::FString(it) = expr else { return };
        let parts = it.value.iter().flat_map(|part| match part {
            FStringPart::Literal(literal) => vec![string_expr(&literal.value)],
            FStringPart::FString(inner) => {
                inner.elements.iter().flat_map(lower_fstring_element).collect()
            }
        });
        *expr = call_expr("__concatenate", [list_expr(parts)]);
    });
}

fn lower_fstring_element(element: &InterpolatedStringElement) -> Vec<Expr> {
    let field = match element {
        InterpolatedStringElement::Literal(literal) => return vec![string_expr(&literal.value)],
        InterpolatedStringElement::Interpolation(field) => field,
    };
    let value = (*field.expression).clone();

    let is_debug = field.debug_text.is_some() && field.format_spec.is_none();
    let value = match field.conversion {
        ConversionFlag::Str => call_expr("__text", [value]),
        ConversionFlag::None if !is_debug => value,
        _ => call_expr("__repr", [value]),
    };

    let spec = field.format_spec.as_ref().map(|spec| {
        call_expr(
            "__concatenate",
            [list_expr(spec.elements.iter().flat_map(lower_fstring_element))],
        )
    });

    let label = field.debug_text.as_ref().map(|text| string_expr(text.as_str()));
    label
        .into_iter()
        .chain([call_expr("__builtin_format", [value].into_iter().chain(spec))])
        .collect()
}

//! Portable implementations of those functions in Python's `math` whose results would otherwise differ between machines
//! in the last digit.

/// A name in `math`, and its implementation.
type UnaryFunction = (&'static str, fn(f64) -> f64);

const UNARY_FUNCTIONS: [UnaryFunction; 20] = [
    ("exp", libm::exp),
    ("exp2", libm::exp2),
    ("expm1", libm::expm1),
    ("log", libm::log),
    ("log2", libm::log2),
    ("log10", libm::log10),
    ("log1p", libm::log1p),
    ("cbrt", libm::cbrt),
    ("sin", libm::sin),
    ("cos", libm::cos),
    ("tan", libm::tan),
    ("asin", libm::asin),
    ("acos", libm::acos),
    ("atan", libm::atan),
    ("sinh", libm::sinh),
    ("cosh", libm::cosh),
    ("tanh", libm::tanh),
    ("asinh", libm::asinh),
    ("acosh", libm::acosh),
    ("atanh", libm::atanh),
];

/// Evaluates a request such as `pow 2.0 0.5`. Returns the result as text, or one of the error codes `arguments`,
/// `domain` and `range`. See `__math` in the runtime.
pub fn evaluate(request: &str) -> String {
    let mut words = request.split(' ');
    let name = words.next().unwrap_or_default();
    let arguments: Vec<f64> = words.filter_map(|word| word.parse().ok()).collect();
    let result =
        match (name, &arguments[..], UNARY_FUNCTIONS.iter().find(|(known, _)| *known == name)) {
            ("pow", [x, y], _) => libm::pow(*x, *y),
            ("atan2", [y, x], _) => libm::atan2(*y, *x),
            ("log", [x, base], _) => libm::log(*x) / libm::log(*base),
            (_, [x], Some((_, function))) => function(*x),
            _ => return "arguments".into(),
        };

    if result.is_finite() || arguments.iter().any(|x| !x.is_finite()) {
        format!("{result:?}")
    } else if result.is_nan() || name.starts_with("log") {
        "domain".into()
    } else {
        "range".into()
    }
}

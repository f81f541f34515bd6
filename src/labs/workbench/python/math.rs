//! The functions of Python's `math` whose last digit differs between computers, computed the same way everywhere.

use monty_types::{ExcType, MontyException, MontyObject};

/// A name in `math`, and what computes it.
type Unary = (&'static str, fn(f64) -> f64);

const UNARY: [Unary; 20] = [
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

/// Whether a function of `math` is computed here, and not by the interpreter.
pub fn has(name: &str) -> bool {
    ["pow", "atan2"].contains(&name) || UNARY.iter().any(|(known, _)| *known == name)
}

pub fn call(name: &str, arguments: &[MontyObject]) -> Result<MontyObject, MontyException> {
    use MontyObject::Float;
    let error = |kind, message: &str| Err(MontyException::new(kind, Some(message.to_string())));
    let unary = UNARY.iter().find(|(known, _)| *known == name);
    let result = match (name, arguments, unary) {
        ("pow", [Float(x), Float(y)], _) => libm::pow(*x, *y),
        ("atan2", [Float(y), Float(x)], _) => libm::atan2(*y, *x),
        ("log", [Float(x), Float(base)], _) => libm::log(*x) / libm::log(*base),
        (_, [Float(x)], Some((_, function))) => function(*x),
        _ => return error(ExcType::TypeError, &format!("wrong number of arguments for {name}")),
    };
    if result.is_finite() || arguments.iter().any(|x| matches!(x, Float(x) if !x.is_finite())) {
        Ok(Float(result))
    } else if result.is_nan() || name.starts_with("log") {
        error(ExcType::ValueError, "math domain error")
    } else {
        error(ExcType::OverflowError, "math range error")
    }
}

from math import ceil, copysign, degrees, e, erf, erfc, fabs, floor, fmod, frexp, gamma, gcd, inf, isclose, isfinite
from math import isinf, isnan, isqrt, ldexp, lgamma, modf, nan, nextafter, pi, radians, remainder, sqrt, tau, trunc, ulp


def _exact(name):
    return lambda *numbers: __math(name, *numbers)


exp = _exact("exp")
exp2 = _exact("exp2")
expm1 = _exact("expm1")
log = _exact("log")
log2 = _exact("log2")
log10 = _exact("log10")
log1p = _exact("log1p")
cbrt = _exact("cbrt")
sin = _exact("sin")
cos = _exact("cos")
tan = _exact("tan")
asin = _exact("asin")
acos = _exact("acos")
atan = _exact("atan")
atan2 = _exact("atan2")
sinh = _exact("sinh")
cosh = _exact("cosh")
tanh = _exact("tanh")
asinh = _exact("asinh")
acosh = _exact("acosh")
atanh = _exact("atanh")
pow = _exact("pow")


def prod(iterable, start=1):
    for factor in iterable:
        start *= factor
    return start


def factorial(n):
    if n < 0:
        raise ValueError("factorial() not defined for negative values")
    return prod(range(2, n + 1))


def perm(n, k=None):
    return factorial(n) if k is None else prod(range(n - k + 1, n + 1)) if k <= n else 0


def comb(n, k):
    return perm(n, min(k, n - k)) // factorial(min(k, n - k)) if k <= n else 0


def lcm(*integers):
    result = 1
    for integer in integers:
        result = abs(result * integer) // (gcd(result, integer) or 1)
    return result


def fsum(iterable):
    total = 0.0
    lost = 0.0
    for term in iterable:
        rounded = total + term
        lost += total - rounded + term if abs(total) >= abs(term) else term - rounded + total
        total = rounded
    return total + lost


def hypot(*coordinates):
    return sqrt(sum([x * x for x in coordinates]))

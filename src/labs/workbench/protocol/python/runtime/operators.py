# Operators: metered, and extended to booleans, sets and special methods.


# Calls a special method, or returns NotImplemented if the object has none.
def __special(owner, name, *args):
    if type(owner) in __classes and hasattr(owner, name):
        return getattr(owner, name)(*args)
    return NotImplemented


# Returns the number or string that a boolean, an IntEnum or a StrEnum stands for.
def __primitive(value):
    kind = type(value)
    if kind is bool:
        return 1 if value else 0
    return value.value if kind in __classes and getattr(kind, "_primitive_", False) else value


def __operator(name, apply):
    def operate(a, b):
        if type(a) in __NUMBERS and type(b) in __NUMBERS:
            result = apply(a, b)
            return result if -4611686018427387904 < result < 4611686018427387904 else __large(result, name, a, b)
        return __operate(name, apply, a, b)

    return operate


# Checks a large result of an operator on two numbers. The interpreter turns what overflows into infinity.
def __large(result, name, a, b):
    if type(result) is float:
        if max([__bit_length(it) if type(it) is int else 0 for it in (a, b)]) > 1024 and float in (type(a), type(b)):
            raise OverflowError("int too large to convert to float")
        if name == "pow" and result - result != 0 and a - a == b - b:
            raise OverflowError("Numerical result out of range")
    return __made(result)


def __operate(name, apply, a, b):
    __tick(4)
    if type(a) in __classes or type(b) in __classes:
        result = __special(a, f"__{name}__", b)
        if result is NotImplemented:
            result = __special(b, f"__r{name}__", a)
        if result is not NotImplemented:
            return result
    if name == "mod" and type(a) is str:
        return __percent(a, b)
    if type(a) is bool and type(b) is bool and name in ("and", "or", "xor"):
        return apply(int(a), int(b)) == 1
    a = __primitive(a)
    b = __primitive(b)
    if type(a) in __SETS or type(a) in __MAPPINGS:
        __weigh(list(a))
        __weigh(list(b) if type(b) in __SETS or type(b) in __MAPPINGS else b)
    if name == "or":
        if type(a) in __MAPPINGS and type(b) in __MAPPINGS and type(a) is not type(__Counter()):
            return __made({**a, **b})
        if type(a) is __TYPE or type(b) is __TYPE or (type(a) is tuple and b is None):
            return a, b
    if name == "mul":
        for items, count in ((a, b), (b, a)):
            if type(count) is int and (type(items) in __SEQUENCES or type(items) in (str, bytes)):
                __check_length(len(items) * count)
    return __made(apply(a, b))


def __raise_to(base, exponent):
    __tick(8)
    if type(base) in __NUMBERS and type(exponent) in __NUMBERS:
        if type(exponent) is float:
            return __math("pow", base, exponent)
        if type(base) is int and abs(base) > 1:
            __check_bits((__bit_length(base) - 1) * exponent)
    return base ** exponent


def __shift_left(number, bits):
    if type(bits) is int and number:
        __check_bits(bits)
    return number << bits


# Computes a function of `math` on the host, with the same last digit on every machine: see math.rs.
def __math(name, *numbers):
    answer = __ask("m" + " ".join([name] + [repr(float(number)) for number in numbers]))
    if answer == "domain":
        raise ValueError("math domain error")
    if answer == "range":
        raise OverflowError("math range error")
    if answer == "arguments":
        raise TypeError(f"wrong number of arguments for {name}")
    return float(answer)


__add = __operator("add", lambda a, b: a + b)
__sub = __operator("sub", lambda a, b: a - b)
__mul = __operator("mul", lambda a, b: a * b)
__matmul = __operator("matmul", lambda a, b: a @ b)
__truediv = __operator("truediv", lambda a, b: a / b)
__floordiv = __operator("floordiv", lambda a, b: a // b)
__mod = __operator("mod", lambda a, b: a % b)
__pow = __operator("pow", __raise_to)
__lshift = __operator("lshift", __shift_left)
__rshift = __operator("rshift", lambda a, b: a >> b)
__and = __operator("and", lambda a, b: a & b)
__or = __operator("or", lambda a, b: a | b)
__xor = __operator("xor", lambda a, b: a ^ b)


# Augmented assignment: it changes a mutable collection in place.
def __update(name, operate, a, b):
    kind = type(a)
    if kind in __SCALARS or kind is tuple or kind is frozenset:
        return operate(a, b)
    if kind in __classes:
        result = __special(a, f"__i{name}__", b)
        return operate(a, b) if result is NotImplemented else result
    if kind in __SEQUENCES and name == "add":
        __extend(a, b)
        return a
    if kind is set and name == "or" and type(b) in __SETS:
        a.update(list(__weighed(b)))
        return a
    result = operate(a, b)
    if kind is list or kind is set or kind in __MAPPINGS:
        a.clear()
        a.extend(result) if kind is list else a.update(result)
        return a
    return result


# Merges the `**` arguments of a call.
def __merged(mappings):
    merged = mappings[0]
    for mapping in mappings[1:]:
        merged = __or(merged, mapping)
    return __made(merged)


def __extend(items, more):
    more = list(__items(more))
    __check_length(len(items) + len(more))
    items.extend(more)


def __unary(name, value):
    result = __special(value, f"__{name}__")
    if result is not NotImplemented:
        return result
    value = __weighed(__primitive(value))
    return -value if name == "neg" else +value if name == "pos" else ~value


def __eq(a, b):
    if type(a) not in __SCALARS and type(b) not in __SCALARS:
        __weigh(a)
    return a == b


def __ne(a, b):
    if type(a) in __classes or type(b) in __classes:
        result = __special(a, "__ne__", b)
        if result is NotImplemented:
            result = __special(b, "__ne__", a)
        if result is not NotImplemented:
            return result
    return not __eq(a, b)


def __ordering(name, mirror, apply):
    def compare(a, b):
        if type(a) in __NUMBERS and type(b) in __NUMBERS:
            return apply(a, b)
        if type(a) in __classes or type(b) in __classes:
            result = __special(a, name, b)
            if result is NotImplemented:
                result = __special(b, mirror, a)
            if result is not NotImplemented:
                return result
        if type(a) in __SETS and type(b) in __SETS:
            small, large = (a, b) if apply(0, 1) else (b, a)
            return apply(len(a), len(b)) and all([item in large for item in __weighed(small)])
        if (isinstance(a, tuple) and isinstance(b, tuple)) or (type(a) is list and type(b) is list):
            for index in range(min(len(a), len(b))):
                if __tick(1) and not __eq(a[index], b[index]):
                    return compare(a[index], b[index])
            return apply(len(a), len(b))
        return apply(__weighed(__primitive(a)), __primitive(b))

    return compare


__lt = __ordering("__lt__", "__gt__", lambda a, b: a < b)
__le = __ordering("__le__", "__ge__", lambda a, b: a <= b)
__gt = __ordering("__gt__", "__lt__", lambda a, b: a > b)
__ge = __ordering("__ge__", "__le__", lambda a, b: a >= b)


def __in(item, container):
    kind = type(container)
    if kind in __MAPPINGS or kind in __SETS:
        return __weighed(item) in container
    if kind in __SEQUENCES or kind is str or kind is bytes:
        __tick(len(container) * (1 if type(item) in __SCALARS else __weigh(item)) // 16)
        return item in container
    if kind is range:
        return __primitive(item) in container
    result = __special(container, "__contains__", item)
    if result is not NotImplemented:
        return __truth(result)
    return __builtin_any(__generate(container, lambda other: [__eq(other, item)]))


def __not_in(item, container):
    return not __in(item, container)


def __truth(value):
    if type(value) in __classes:
        if hasattr(value, "__bool__"):
            return value.__bool__()
        if hasattr(value, "__len__"):
            return value.__len__() > 0
        value = __primitive(value)
    return True if value else False


# `a and b` becomes `__unbox(__box(a) and b)`, so that the interpreter sees the truth that __bool__ gives.
__FALSE = []
__boxed = None


def __box(value):
    global __boxed
    if type(value) in __classes and not __truth(value):
        __boxed = value
        return __FALSE
    return value


def __unbox(value):
    return __boxed if value is __FALSE else value

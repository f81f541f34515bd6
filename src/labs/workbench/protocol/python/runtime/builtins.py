# Built-in functions. A program sees `__builtin_len` as `len`. Those that take a function call it from Python, so
# that it is metered and may wait.


def __builtin_len(value):
    kind = type(value)
    if kind is str:
        __tick(len(value) // 1024)
    elif kind in __classes and hasattr(value, "__len__"):
        return value.__len__()
    elif kind is __TYPE and hasattr(value, "_members_"):
        return len(value._members_)
    return len(value)


def __builtin_abs(value):
    result = __special(value, "__abs__")
    return abs(__primitive(value)) if result is NotImplemented else result


def __builtin_round(number, ndigits=None):
    result = __special(number, "__round__", *([] if ndigits is None else [ndigits]))
    if result is not NotImplemented:
        return result
    if type(number) is float and type(ndigits) is int and ndigits >= 0:
        # The interpreter scales the number first, which loses its last digits.
        return float(f"{number:.{min(ndigits, 400)}f}")
    return round(number) if ndigits is None else round(number, max(-1300, min(ndigits, 1300)))


def __builtin_pow(base, exp, mod=None):
    if mod is None:
        return __pow(base, exp)
    __tick(10 + __bit_length(exp) * (1 + (__bit_length(mod) // 256) ** 2))
    return pow(base, exp, mod)


def __builtin_divmod(a, b):
    return __floordiv(a, b), __mod(a, b)


def __builtin_sum(iterable, start=0):
    for item in __items(iterable):
        __tick(2)
        start = __add(start, item)
    return start


def __find(iterable, truth):
    pull = __puller(iterable)
    while __tick(2):
        item = pull()
        if item is __END or __truth(item) == truth:
            return item is not __END


def __builtin_any(iterable):
    return __find(iterable, True)


def __builtin_all(iterable):
    return not __find(iterable, False)


def __extreme(name, is_better, args, key, default):
    best = __END
    best_key = None
    key = None if key is None else __fn(key)
    for item in __items(args[0]) if len(args) == 1 else args:
        __tick(3)
        item_key = item if key is None else key(item)
        if best is __END or is_better(item_key, best_key):
            best = item
            best_key = item_key
    if best is __END and default is __END:
        raise ValueError(f"{name}() arg is an empty sequence")
    return default if best is __END else best


def __builtin_min(*args, key=None, default=__END):
    return __extreme("min", __lt, args, key, default)


def __builtin_max(*args, key=None, default=__END):
    return __extreme("max", __gt, args, key, default)


def __builtin_sorted(iterable, key=None, reverse=False):
    items = list(__items(iterable))
    keys = items
    if key is not None:
        key = __fn(key)
        keys = [key(item) for item in items]
    __tick(__weigh(keys) + 4 * len(keys))
    try:
        order = sorted(range(len(keys)), key=lambda index: keys[index], reverse=reverse)
    except TypeError:
        # The interpreter's sort does not call __lt__.
        order = list(range(len(keys)))
        order = __merge_sort(order[::-1], keys)[::-1] if reverse else __merge_sort(order, keys)
    return [items[index] for index in order]


def __merge_sort(order, keys):
    if len(order) < 2:
        return order
    left = __merge_sort(order[:len(order) // 2], keys)
    merged = []
    taken = 0
    for index in __merge_sort(order[len(order) // 2:], keys):
        while __tick(2) and taken < len(left) and not __lt(keys[index], keys[left[taken]]):
            merged.append(left[taken])
            taken += 1
        merged.append(index)
    return merged + left[taken:]


# The interpreter's own hashes differ between 32-bit and 64-bit machines.
def __builtin_hash(value):
    from binascii import crc32

    __tick(2)
    if type(value) in __classes and getattr(value, "__hash__", None) is not None:
        return __builtin_hash(value.__hash__())
    hash(__weighed(value))
    if type(value) is bool or (type(value) in __NUMBERS and value % 1 == 0):
        return int(value) % 2305843009213693951 if value >= 0 else -(int(-value) % 2305843009213693951)
    if type(value) is frozenset:
        return sum([__builtin_hash(item) for item in value]) % 2305843009213693951
    if isinstance(value, tuple):
        value = [__builtin_hash(item) for item in value]
    return crc32(repr(value).encode())

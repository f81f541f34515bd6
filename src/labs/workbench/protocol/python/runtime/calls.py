# Calls of built-in types, functions and methods. Each is charged for its arguments and its result.

__CLASS_METHODS = {"fromkeys", "fromhex", "now", "today", "strptime", "fromisoformat", "_make"}


# Returns what to call in place of a value.
def __fn(function):
    kind = type(function)
    if kind is __FUNCTION:
        return function
    if kind in __classes:
        return getattr(function, "__call__", function)
    if kind is __TYPE:
        if function in __classes:
            return __classes[function].construct or function
        if function in __CONSTRUCTORS:
            return __CONSTRUCTORS[function]
        if __is_native_exception(function):
            return lambda *args: __exception(function, *args)
        if hasattr(function, "_fields"):
            return function
    elif function is type:
        return __type
    elif kind is not type(len):
        return function

    def metered(*args, **kwargs):
        args = __arguments(args, kwargs)
        # Many built-ins refuse even an empty `**`.
        return __made(function(*args, **kwargs) if kwargs else function(*args))

    return metered


def __builtin_callable(value):
    return type(value) in (__FUNCTION, __TYPE, type(len)) or (type(value) in __classes and hasattr(value, "__call__"))


# Returns the arguments as the interpreter needs them, and charges for visiting all their items.
def __arguments(args, kwargs):
    plain = []
    for value in args:
        kind = type(value)
        if kind not in __ATOMS:
            if kind is __Lazy or kind is range or (kind is __TYPE and hasattr(value, "_members_")):
                value = __items(value)
            elif kind in __classes:
                value = __items(value) if hasattr(value, "__iter__") else __primitive(value)
            __weigh(value)
        plain.append(value)
    if kwargs:
        __weigh(kwargs)
    return plain


# Charges for a method that visits its receiver once, and returns the arguments.
def __method_arguments(owner, args, kwargs):
    if type(owner) in __CONTAINERS or type(owner) is str or type(owner) is bytes:
        __tick(1 + len(owner) // 16)
    return __arguments(args, kwargs)


# The same for a method that compares its first argument with every item.
def __search_arguments(owner, args, kwargs):
    if type(owner) in __SEQUENCES or type(owner) in __MAPPINGS or type(owner) is set:
        __tick(len(owner) * (__weigh(args[0]) if args and type(owner) in __SEQUENCES else 1) // 16)
        return __key_arguments(owner, args, kwargs)
    return __method_arguments(owner, args, kwargs)


# The same for a method that hashes its first argument and only stores the others.
def __key_arguments(owner, args, kwargs):
    if args and type(args[0]) not in __SCALARS:
        __weigh(args[0])
    return args


# The same for a method that visits all items of its receiver and of its arguments.
def __deep_arguments(owner, args, kwargs):
    __weigh(owner)
    return __arguments(args, kwargs)


def __invoke_extend(owner, args, kwargs):
    __extend(owner, *args)


def __invoke_insert(owner, args, kwargs):
    __tick(len(owner) // 16)
    owner.insert(*args)


def __invoke_sort(owner, args, kwargs):
    __replace_items(owner, __builtin_sorted(owner, *args, **kwargs))


def __invoke_join(owner, args, kwargs):
    parts = [__primitive(part) for part in __items(*args)]
    __tick(len(owner) * len(parts) // 16)
    return __made(owner.join(__weighed(parts)))


def __invoke_format(owner, args, kwargs):
    __tick(len(owner) * (1 + __weigh(args) + __weigh(kwargs)) // 32)
    return __made(owner.format(*args, **kwargs))


def __invoke_elements(owner, args, kwargs):
    __check_length(sum([count for count in __weighed(owner).values() if count > 0]))
    return __made(list(owner.elements()))


def __invoke_popitem(owner, args, kwargs):
    if (args[0] if args else kwargs.get("last", True)) or not owner:
        return owner.popitem()
    __tick(len(owner) // 16)
    key = next(iter(owner))
    return key, owner.pop(key)


def __invoke_move_to_end(owner, args, kwargs):
    __tick(len(owner) // 4)
    value = owner.pop(__weighed(args[0]))
    is_last = args[1] if len(args) > 1 else kwargs.get("last", True)
    others = {} if is_last else dict(owner)
    if not is_last:
        owner.clear()
    owner[args[0]] = value
    owner.update(others)


def __invoke_difference_update(owner, args, kwargs):
    for other in args:
        __update("sub", __sub, owner, __set(other))


def __invoke_intersection_update(owner, args, kwargs):
    for other in args:
        __update("and", __and, owner, __set(other))


def __invoke_symmetric_difference_update(owner, args, kwargs):
    __update("xor", __xor, owner, __set(*args))


def __invoke_union(owner, args, kwargs):
    return __combine(__or, owner, args)


def __invoke_intersection(owner, args, kwargs):
    return __combine(__and, owner, args)


def __invoke_difference(owner, args, kwargs):
    return __combine(__sub, owner, args)


def __combine(operate, owner, others):
    result = __made(owner.copy())
    for other in others:
        result = operate(result, __set(other))
    return result


def __invoke_bit_length(owner, args, kwargs):
    return __bit_length(owner)


def __invoke_is_integer(owner, args, kwargs):
    return owner % 1 == 0


def __invoke_now(owner, args, kwargs):
    import datetime

    zone = args[0] if args else kwargs.get("tz")
    return datetime.datetime(1970, 1, 1, tzinfo=zone) + datetime.timedelta(microseconds=int(__wall * 1e6))


def __set(source=()):
    return set(__weighed(list(__items(source))))


def __dict(source=(), **entries):
    if type(source) in __MAPPINGS:
        return __made(dict(source, **entries))
    pairs = [__unpack(pair, 2, None) for pair in __items(source)]
    return dict({__weighed(key): value for key, value in pairs}, **entries)


def __str(*args, **kwargs):
    if len(args) > 1 or kwargs:
        return __made(__weighed(args[0]).decode(*args[1:], *kwargs.values()))
    return __text(args[0]) if args else ""


def __number(cls, name):
    def convert(value=0, base=None):
        result = __special(value, name)
        if result is not NotImplemented:
            return result
        value = __weighed(__primitive(value))
        return __made(cls(value) if base is None else cls(value, base))

    return convert


def __type(value, *more):
    if more:
        return __new_class(value, list(more[0]), __dict(more[1]))
    return __type_of(value)


__CONSTRUCTORS = {
    bool: lambda value=False: __truth(value),
    int: __number(int, "__int__"),
    float: __number(float, "__float__"),
    str: __str,
    list: lambda source=(): list(__items(source)),
    tuple: lambda source=(): tuple(__items(source)),
    set: __set,
    frozenset: lambda source=(): frozenset(__set(source)),
    dict: __dict,
    range: lambda *bounds: range(*[__primitive(bound) for bound in bounds]),
    iter: __iter,
    __TYPE: __type,
}


# Applies a method's decorators, innermost first.
def __decorated(method, decorators):
    for decorator in decorators:
        method = decorator(method)
    return method


# Takes the place of a function until its `def` has run.
def __undefined(name):
    def fail(*args, **kwargs):
        raise NameError(f"name '{name}' is not defined")

    return fail


# Returns a module with these attributes.
def __module(name, members):
    module = __new_class(f"module {name}", [], {})()
    for member, value in members.items():
        setattr(module, member, value)
    return module

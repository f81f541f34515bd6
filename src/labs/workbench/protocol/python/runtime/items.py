# Reading, writing and deleting items and slices.


def __getitem(owner, key):
    kind = type(owner)
    if kind in __MAPPINGS:
        if type(key) is str:
            return owner[key]
        if __weighed(key) not in owner and kind is dict:
            raise __raised(__exception(KeyError, key))
        return owner[key]
    if kind is list or kind is tuple:
        return owner[key] if type(key) is int else __made(owner[__primitive(key)])
    if kind is str:
        __tick(len(owner) // 128)
    elif kind in __classes and hasattr(owner, "__getitem__"):
        return owner.__getitem__(key)
    elif kind is __TYPE:
        # A member of an enumeration, or a type hint such as list[int].
        return owner.__members__[key] if hasattr(owner, "_members_") else owner
    return __made(owner[__primitive(key)])


def __setitem(value, owner, key):
    kind = type(owner)
    if kind in __MAPPINGS:
        owner[key if type(key) is str else __weighed(key)] = value
    elif kind is list and type(key) is slice:
        __set_slice(owner, key, list(__items(value)))
    elif kind in __classes and hasattr(owner, "__setitem__"):
        owner.__setitem__(key, value)
    else:
        owner[__primitive(key)] = value


def __set_slice(items, part, new):
    __tick(len(items) // 8)
    if part.step is None or part.step == 1:
        start = 0 if part.start is None else len(items[:part.start])
        end = max(start, len(items[:part.stop]))
        __replace_items(items, __made(items[:start] + new + items[end:]))
        return
    indexes = list(range(len(items)))[part]
    if len(indexes) != len(new):
        raise ValueError(f"attempt to assign sequence of size {len(new)} to extended slice of size {len(indexes)}")
    __tick(len(new))
    for index, value in zip(indexes, new):
        items[index] = value


def __replace_items(items, new):
    items.clear()
    items.extend(new)


def __delitem(owner, key):
    kind = type(owner)
    if kind in __CONTAINERS:
        __tick(len(owner) // 16)
    if kind in __MAPPINGS:
        if __weighed(key) not in owner:
            raise __raised(__exception(KeyError, key))
        owner.pop(key)
    elif kind is list and type(key) is slice:
        __tick(len(owner))
        deleted = set(list(range(len(owner)))[key])
        __replace_items(owner, [item for index, item in enumerate(owner) if index not in deleted])
    elif kind is list or kind is type(__deque()):
        items = list(owner)
        if not -len(items) <= key < len(items):
            raise IndexError("list assignment index out of range")
        items.pop(key)
        __replace_items(owner, items)
    elif kind in __classes and hasattr(owner, "__delitem__"):
        owner.__delitem__(key)
    else:
        raise TypeError(f"'{kind.__name__}' object doesn't support item deletion")


# The value of a global variable or an attribute after `del`, and that of a local variable.
__DELETED = []
__UNBOUND = []


def __defined(value, name):
    if value is __DELETED:
        raise NameError(f"name '{name}' is not defined")
    if value is __UNBOUND:
        raise UnboundLocalError(f"cannot access local variable '{name}' where it is not associated with a value")
    return value


# Returns the items of a value for a sequence pattern, or None if it does not match.
def __match_sequence(value, count, star):
    if not isinstance(value, (list, tuple)) and type(value) is not type(__deque()):
        return None
    fits = len(value) == count if star is None else len(value) >= count - 1
    return __unpack(value, count, star) if fits else None


# Returns the values of these keys and a dictionary of the others, or None if a key is missing.
def __match_mapping(value, keys):
    if type(value) not in __MAPPINGS or not all([key in value for key in __weighed(keys)]):
        return None
    __tick(len(value))
    return [value[key] for key in keys] + [{key: item for key, item in value.items() if key not in keys}]


# Returns the attributes for a class pattern: `count` positional ones, and then those with these names.
def __match_class(value, cls, count, names):
    if not __builtin_isinstance(value, cls):
        return None
    if cls in __SCALARS or cls in __CONTAINERS:
        return [value] * count
    positional = list(getattr(cls, "__match_args__", None) or getattr(cls, "_fields", ()))
    if count > len(positional):
        raise TypeError(f"{cls.__name__}() accepts {len(positional)} positional sub-patterns ({count} given)")
    names = positional[:count] + names
    if not all([__builtin_hasattr(value, name) for name in names]):
        return None
    return [__attr(value, name) for name in names]

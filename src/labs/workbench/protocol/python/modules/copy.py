def _copy(value, convert, copies):
    kind = type(value)
    if kind in __SCALARS or hasattr(kind, "_members_"):
        return value
    if id(value) in copies:
        return copies[id(value)]
    if kind in __classes:
        result = copies[id(value)] = __blank(kind)
        for name, item in vars(value).items():
            __initialize(result, name, convert(item))
    elif isinstance(value, tuple) or kind is frozenset:
        items = [convert(item) for item in value]
        result = kind(*items) if hasattr(kind, "_fields") else kind(items)
    elif kind in __MAPPINGS:
        result = copies[id(value)] = value.copy()
        for key, item in value.items():
            result[key] = convert(item)
    elif kind in (list, set, type(__deque())):
        result = copies[id(value)] = value.copy()
        result.clear()
        items = [convert(item) for item in value]
        result.update(items) if kind is set else result.extend(items)
    else:
        result = value
    return result


def copy(x):
    return _copy(x, lambda item: item, {})


def deepcopy(x):
    copies = {}

    def convert(item):
        return _copy(item, convert, copies)

    return convert(x)

from json import JSONDecodeError, dumps as _dumps, loads


def dumps(obj, **options):
    indent = options.get("indent") or 0
    padding = (len(indent) if isinstance(indent, str) else indent) + len("".join(options.get("separators") or ()))
    __tick(__weigh(obj) * padding // 4)
    return _dumps(__data(obj, options.pop("default", None) or _primitive), **options)


def _primitive(value):
    if __primitive(value) is value:
        raise TypeError(f"Object of type {type(value).__name__} is not JSON serializable")
    return __primitive(value)

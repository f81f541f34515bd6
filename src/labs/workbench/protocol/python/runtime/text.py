# Turning values into text, and printing it.


def __text(value):
    kind = type(value)
    if kind is str:
        return value
    if kind in __classes and hasattr(value, "__str__"):
        return value.__str__()
    return __repr(value) if kind in __classes else __made(str(__weighed(value)))


def __repr(value):
    if type(value) in __classes and hasattr(value, "__repr__"):
        return value.__repr__()
    return __made(repr(__weighed(value)))


__builtin_repr = __repr


def __builtin_format(value, spec=""):
    result = __special(value, "__format__", spec)
    if result is not NotImplemented:
        return result
    if not spec:
        return __text(value)
    if type(value) in __classes:
        value = __text(value) if __primitive(value) is value else __primitive(value)
    return __made(f"{__weighed(value):{spec}}")


# Joins the parts of an f-string.
def __concatenate(parts):
    __check_length(sum([len(part) for part in parts]))
    return __made("".join(parts))


# Formats with the % operator.
def __percent(template, values):
    __tick(len(template))
    remaining = list(values)[::-1] if isinstance(values, tuple) else [values]
    parts = []
    rest = template
    while "%" in rest:
        literal, _, rest = rest.partition("%")
        parts.append(literal)
        if rest.startswith("("):
            name, _, rest = rest[1:].partition(")")
            remaining = [values[name]]
        options = rest[:len(rest) - len(rest.lstrip("-+ #.0123456789"))]
        code = rest[len(options):len(options) + 1]
        rest = rest[len(options) + 1:]
        __tick(len(rest) // 64)
        if code != "%" and not remaining:
            raise TypeError("not enough arguments for format string")
        parts.append("%" if code == "%" else __percent_field(remaining.pop(), options, code))
    if remaining and type(values) not in __MAPPINGS:
        raise TypeError("not all arguments converted during string formatting")
    return __concatenate(parts + [rest])


def __percent_field(value, options, code):
    size = options.lstrip("-+ #0")
    flags = options[:len(options) - len(size)]
    if code in ("s", "r", "a", "c"):
        text = chr(value) if code == "c" and type(value) is int else __text(value) if code in "sc" else __repr(value)
        return __builtin_format(text, ("<" if "-" in flags else ">") + size)
    if not code or code not in "diuxXoeEfFgG":
        raise ValueError(f"unsupported format character '{code}': use an f-string instead")
    value = __primitive(value)
    if type(value) not in __NUMBERS:
        raise TypeError(f"%{code} format: a real number is required, not {type(value).__name__}")
    spec = "<" if "-" in flags else ""
    spec += "+" if "+" in flags else " " if " " in flags else ""
    spec += "#" if "#" in flags else ""
    spec += "0" if "0" in flags and "-" not in flags else ""
    if code in "diu":
        return __builtin_format(int(value), spec + size + "d")
    return __builtin_format(value, spec + size + code)


# sys.stdout or sys.stderr. The first character of what goes to the host names the stream: see mod.rs.
class __Stream:
    def __init__(self, tag):
        self.tag = tag

    def write(self, text):
        __tick(20 + len(text) // 4 + 4 * text.count("\n"))
        print(self.tag + text, end="")
        return len(text)

    def flush(self):
        pass


__stdout = __Stream("o")
__stderr = __Stream("e")


def __builtin_print(*values, sep=None, end=None, file=None, flush=False):
    parts = []
    for value in values:
        parts += [" " if sep is None else sep, __text(value)]
    (__stdout if file is None else file).write(__concatenate(parts[1:] + ["\n" if end is None else end]))

from re import A, ASCII, DOTALL, I, IGNORECASE, M, MULTILINE, S, compile as _compile, error, escape

_patterns = {}


class Pattern:
    def __init__(self, pattern, flags):
        __tick(5000 + 20 * len(pattern) + 20000 * pattern.count("{"))
        self.pattern = pattern
        self.compiled = _compile(pattern, flags)
        # Look-around and back references need a backtracking search.
        self.backtracks = any([mark in pattern for mark in ["(?=", "(?!", "(?<", "(?>", "(?P=", "\\1", "\\2"]])

    def charged(self, string):
        __tick(len(string) * (1 + len(self.pattern) // 16) + (250000 if self.backtracks and len(string) > 16 else 10))
        return self.compiled

    def match(self, string):
        return self.charged(string).match(string)

    def fullmatch(self, string):
        return self.charged(string).fullmatch(string)

    def search(self, string):
        return self.charged(string).search(string)

    def findall(self, string):
        return self.charged(string).findall(string)

    def finditer(self, string):
        __tick(len(string) ** 2 // 128)
        return self.charged(string).finditer(string)

    def split(self, string, maxsplit=0):
        return self.charged(string).split(string, maxsplit)

    def sub(self, repl, string, count=0):
        __tick(len(string) * len(repl) // 16 if isinstance(repl, str) else 0)
        return self.charged(string).sub(repl, string, count)


def compile(pattern, flags=0):
    if isinstance(pattern, Pattern):
        return pattern
    if (pattern, flags) not in _patterns:
        if len(_patterns) == 20:
            _patterns.clear()
        _patterns[pattern, flags] = Pattern(pattern, flags)
    return _patterns[pattern, flags]


def match(pattern, string, flags=0):
    return compile(pattern, flags).match(string)


def fullmatch(pattern, string, flags=0):
    return compile(pattern, flags).fullmatch(string)


def search(pattern, string, flags=0):
    return compile(pattern, flags).search(string)


def findall(pattern, string, flags=0):
    return compile(pattern, flags).findall(string)


def finditer(pattern, string, flags=0):
    return compile(pattern, flags).finditer(string)


def split(pattern, string, maxsplit=0, flags=0):
    return compile(pattern, flags).split(string, maxsplit)


def sub(pattern, repl, string, count=0, flags=0):
    return compile(pattern, flags).sub(repl, string, count)

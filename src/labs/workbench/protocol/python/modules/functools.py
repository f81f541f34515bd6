def wraps(wrapped):
    return lambda wrapper: wrapper


def partial(function, *args, **kwargs):
    return lambda *more, **named: function(*args, *more, **{**kwargs, **named})


def reduce(function, iterable, *initial):
    items = [*initial, *iterable]
    if not items:
        raise TypeError("reduce() of empty iterable with no initial value")
    result = items[0]
    for item in items[1:]:
        result = function(result, item)
    return result


def cache(function):
    results = {}

    def cached(*args, **kwargs):
        key = (args, tuple(kwargs.items()))
        if key not in results:
            results[key] = function(*args, **kwargs)
        return results[key]

    return cached


def lru_cache(maxsize=128, typed=False):
    return cache(maxsize) if callable(maxsize) else cache


def total_ordering(cls):
    if hasattr(cls, "__lt__"):
        less = cls.__lt__
    elif hasattr(cls, "__gt__"):
        less = lambda a, b, greater=cls.__gt__: greater(b, a)
    else:
        raise ValueError("total_ordering needs __lt__ or __gt__ here")
    derived = {
        "__lt__": less,
        "__le__": lambda a, b: less(a, b) or a == b,
        "__gt__": lambda a, b: not less(a, b) and a != b,
        "__ge__": lambda a, b: not less(a, b),
    }
    for name, compare in derived.items():
        if not hasattr(cls, name):
            setattr(cls, name, compare)
    return cls


def cmp_to_key(compare):
    class Key:
        def __init__(self, value):
            self.value = value

        def __lt__(self, other):
            return compare(self.value, other.value) < 0

    return Key

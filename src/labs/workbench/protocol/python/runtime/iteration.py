# Lazy iterators. They are driven from Python, so that the code behind them may wait.
from itertools import repeat as __repeat

__END = []


# An iterator whose function `pull` returns the next item, or __END.
class __Lazy:
    def __init__(self, pull):
        self.pull = pull

    def __iter__(self):
        return self

    def __next__(self):
        item = self.pull()
        if item is __END:
            raise StopIteration
        return item

    def __repr__(self):
        return "<generator object>"


# Stands for the next item of a lazy iterator in a `for` loop.
class __Pending:
    def __init__(self, pull):
        self.pull = pull


def __pull(pending):
    return pending.pull()


# Returns a function that returns one item at each call, and then __END.
def __puller(source):
    kind = type(source)
    if kind is __Lazy:
        return source.pull
    if kind in __classes:
        return __object_puller(source)
    if kind is __TYPE and hasattr(source, "_members_"):
        source = source._members_
    iterator = iter(source)
    return lambda: __tick(3) and next(iterator, __END)


def __object_puller(source):
    if hasattr(source, "__iter__"):
        iterator = source.__iter__()
        if type(iterator) not in __classes:
            return __puller(iterator)
        return lambda: __advance(iterator.__next__, StopIteration)
    if not hasattr(source, "__getitem__"):
        raise TypeError(f"'{type(source).__name__}' object is not iterable")
    index = -1

    def step():
        nonlocal index
        index += 1
        return source.__getitem__(index)

    return lambda: __advance(step, IndexError)


def __advance(step, last):
    try:
        return step()
    except BaseException as error:
        if __matches(__caught(error), last):
            return __END
        raise


# Returns what a `for` loop iterates over: a built-in collection, or an endless row of __Pending.
def __each(source):
    kind = type(source)
    if kind in __CONTAINERS or kind is range or kind is str:
        return source
    return __repeat(__Pending(__puller(source)))


# Returns all items as a built-in collection, and charges for copying them.
def __items(source):
    kind = type(source)
    if kind in __CONTAINERS or kind is range or kind is str or kind is bytes:
        size = len(source)
        if size > 15:
            if kind is range and size > __LENGTH_MAX:
                raise MemoryError(f"a range of {size} numbers can only be used in a `for` loop")
            __tick(size // 16)
        return source
    items = []
    pull = __puller(source)
    while __tick(3):
        item = pull()
        if item is __END:
            return items
        items.append(item)
        __check_length(len(items))


# A generator expression. `step` returns a list of at most one result for an item of `source`.
def __generate(source, step):
    pull = __puller(source)

    def advance():
        while __tick(1):
            item = pull()
            if item is __END:
                return __END
            for result in step(item):
                return result

    return __Lazy(advance)


def __flatten(sources):
    outer = __puller(sources)
    inner = None

    def advance():
        nonlocal inner
        while __tick(1):
            item = __END if inner is None else inner()
            if item is not __END:
                return item
            source = outer()
            if source is __END:
                return __END
            inner = __puller(source)

    return __Lazy(advance)


# Returns one value for each of `count` targets. The target at index `star` takes the remaining items.
def __unpack(source, count, star):
    items = list(__items(source))
    needed = count if star is None else count - 1
    if len(items) < needed:
        least = "" if star is None else "at least "
        raise ValueError(f"not enough values to unpack (expected {least}{needed}, got {len(items)})")
    if star is None:
        if len(items) > count:
            raise ValueError(f"too many values to unpack (expected {count})")
        return items
    end = star + len(items) - needed
    return items[:star] + [items[star:end]] + items[end:]


def __iter(source, *sentinel):
    if sentinel:
        step = __fn(source)

        def advance():
            __tick(10)
            item = step()
            return __END if __eq(item, sentinel[0]) else item

        return __Lazy(advance)
    if type(source) in __classes and hasattr(source, "__iter__"):
        return source.__iter__()
    return __Lazy(__puller(source))


def __builtin_next(iterator, *default):
    if type(iterator) is __Lazy:
        item = iterator.pull()
    elif type(iterator) in __classes:
        item = __advance(iterator.__next__, StopIteration)
    else:
        item = next(iterator, __END)
    if item is not __END:
        return item
    if default:
        return default[0]
    raise StopIteration


def __builtin_enumerate(iterable, start=0):
    pull = __puller(iterable)
    index = start - 1

    def advance():
        nonlocal index
        item = pull()
        if item is __END:
            return __END
        index += 1
        return index, item

    return __Lazy(advance)


def __builtin_zip(*iterables, strict=False):
    pulls = [__puller(iterable) for iterable in iterables]

    def advance():
        row = []
        for pull in pulls:
            item = pull()
            if item is __END:
                if strict and (row or any([other() is not __END for other in pulls[1:]])):
                    raise ValueError("zip() arguments have different lengths")
                return __END
            row.append(item)
        return tuple(row) if row else __END

    return __Lazy(advance)


def __builtin_map(function, *iterables):
    function = __fn(function)
    return __generate(__builtin_zip(*iterables), lambda row: [function(*row)])


def __builtin_filter(function, iterable):
    test = __fn(bool if function is None else function)
    return __generate(iterable, lambda item: [item] if __truth(test(item)) else [])


def __builtin_reversed(sequence):
    if type(sequence) in __classes and hasattr(sequence, "__reversed__"):
        return sequence.__reversed__()
    return __iter((sequence if type(sequence) is range else list(__items(sequence)))[::-1])

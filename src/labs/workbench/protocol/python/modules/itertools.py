def count(start=0, step=1):
    state = [start - step]

    def advance():
        state[0] += step
        return state[0]

    return __Lazy(advance)


def repeat(value, times=None):
    return (value for _ in (count() if times is None else range(times)))


def cycle(iterable):
    items = list(iterable)
    return (items[index % len(items)] for index in (count() if items else []))


class _Chain:
    def __call__(self, *iterables):
        return __flatten(iterables)

    def from_iterable(self, iterables):
        return __flatten(iterables)


chain = _Chain()


def islice(iterable, *bounds):
    start, stop, step = (0, bounds[0], 1) if len(bounds) == 1 else (*bounds, 1)[:3]
    start = start or 0
    numbered = zip(count() if stop is None else range(stop), iterable)
    return (item for index, item in numbered if index >= start and (index - start) % (step or 1) == 0)


def takewhile(predicate, iterable):
    pull = __puller(iterable)
    is_over = [False]

    def advance():
        item = __END if is_over[0] else pull()
        is_over[0] = item is __END or not bool(predicate(item))
        return __END if is_over[0] else item

    return __Lazy(advance)


def accumulate(iterable, func=None, initial=None):
    totals = [] if initial is None else [initial]
    for item in iterable:
        totals.append(item if not totals else totals[-1] + item if func is None else func(totals[-1], item))
    return iter(totals)


def pairwise(iterable):
    items = list(iterable)
    return zip(items, items[1:])


def starmap(function, iterable):
    return (function(*args) for args in iterable)


def zip_longest(*iterables, fillvalue=None):
    columns = [list(iterable) for iterable in iterables]
    rows = range(max([len(column) for column in columns], default=0))
    return (tuple([column[row] if row < len(column) else fillvalue for column in columns]) for row in rows)


def product(*iterables, **options):
    rows = [()]
    for items in [list(iterable) for iterable in iterables] * options.get("repeat", 1):
        rows = [row + (item,) for row in rows for item in items]
    return iter(rows)


def _select(items, r, remaining):
    if r == 0:
        return [()]
    return [(item,) + rest for i, item in enumerate(items) for rest in _select(remaining(items, i), r - 1, remaining)]


def combinations(iterable, r):
    return iter(_select(list(iterable), r, lambda items, index: items[index + 1:]))


def permutations(iterable, r=None):
    pool = list(iterable)
    return iter(_select(pool, len(pool) if r is None else r, lambda items, index: items[:index] + items[index + 1:]))


def groupby(iterable, key=None):
    groups = []
    for item in iterable:
        name = item if key is None else key(item)
        if not groups or groups[-1][0] != name:
            groups.append((name, []))
        groups[-1][1].append(item)
    return ((name, iter(items)) for name, items in groups)

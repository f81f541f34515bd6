def _search(items, is_before, lo, hi, key):
    hi = len(items) if hi is None else hi
    while lo < hi:
        middle = (lo + hi) // 2
        if is_before(items[middle] if key is None else key(items[middle])):
            lo = middle + 1
        else:
            hi = middle
    return lo


def bisect_left(a, x, lo=0, hi=None, key=None):
    return _search(a, lambda item: item < x, lo, hi, key)


def bisect_right(a, x, lo=0, hi=None, key=None):
    return _search(a, lambda item: not x < item, lo, hi, key)


def insort_left(a, x, lo=0, hi=None, key=None):
    a.insert(bisect_left(a, x if key is None else key(x), lo, hi, key), x)


def insort_right(a, x, lo=0, hi=None, key=None):
    a.insert(bisect_right(a, x if key is None else key(x), lo, hi, key), x)


bisect = bisect_right
insort = insort_right

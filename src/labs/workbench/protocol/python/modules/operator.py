add = __add
sub = __sub
mul = __mul
truediv = __truediv
floordiv = __floordiv
mod = __mod
and_ = __and
or_ = __or
xor = __xor
eq = __eq
ne = __ne
lt = __lt
le = __le
gt = __gt
ge = __ge


def _getter(get, keys):
    return lambda owner: get(owner, keys[0]) if len(keys) == 1 else tuple([get(owner, key) for key in keys])


def itemgetter(*keys):
    return _getter(__getitem, keys)


def attrgetter(*names):
    return _getter(lambda owner, path: __functools__reduce(getattr, path.split("."), owner), names)

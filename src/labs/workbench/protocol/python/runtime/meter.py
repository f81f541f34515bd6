# Counts the work of a program, including the work that built-in operations do for it.
# One unit is about one simple statement. The host holds the budget: see budget.rs.
from collections import Counter as __Counter, defaultdict as __defaultdict, deque as __deque

# Units between two reports to the host.
__SLICE = 20000
# Maximum length of a string or collection that one operation creates.
__LENGTH_MAX = 100000
__INT_BITS = 4096
__INT_MAX = 1 << __INT_BITS
__DEPTH_MAX = 50

__NUMBERS = {int, float}
__ATOMS = {int, float, bool, type(None)}
__SCALARS = {int, float, bool, type(None), str, bytes}
__MAPPINGS = {dict, type(__defaultdict(int)), type(__Counter())}
__SETS = {set, frozenset, type({}.keys()), type({}.items())}
__SEQUENCES = {list, tuple, type(__deque()), type({}.values())}
__CONTAINERS = __MAPPINGS | __SETS | __SEQUENCES
__FUNCTION = type(lambda: None)
__TYPE = type(int)

__left = __SLICE
# The last value that __weigh found to be neither a scalar nor a container.
__foreign = None


def __tick(cost):
    global __left
    __left -= cost
    if __left < 0:
        __report()
    return True


def __report():
    global __left
    try:
        __host_work(min(__SLICE - __left, 1000000000))
        __left = __SLICE
    except Exception:
        # The interpreter cannot reach the host from a method that it calls itself, such as __repr__.
        # Every later tick fails too, until the error has left that method and the host stops the program.
        if __left < -50000:
            __left = -1000000000
            raise RuntimeError("a special method computes for too long without waiting")


# Charges for visiting every item of a value, and returns their number.
def __weigh(value, depth=0):
    global __foreign
    kind = type(value)
    if kind in __ATOMS:
        return 1
    if kind is str or kind is bytes:
        size = len(value) // 16
        if size:
            __tick(size)
        return size + 1
    if kind in __MAPPINGS:
        parts = [*value.keys(), *value.values()]
    elif kind in __CONTAINERS or isinstance(value, tuple):
        parts = value
    else:
        __foreign = value
        return 1
    if depth > __DEPTH_MAX:
        raise RecursionError(f"this value contains itself, or is nested more than {__DEPTH_MAX} levels deep")
    size = len(parts) + 1
    __tick(size + 4)
    for part in parts:
        kind = type(part)
        if kind not in __ATOMS and (kind is not str or len(part) > 15):
            size += __weigh(part, depth + 1)
    return size


# Charges for hashing or comparing a value, and returns it.
def __weighed(value):
    if type(value) not in __ATOMS:
        __weigh(value)
    return value


def __check_length(size):
    if size > __LENGTH_MAX:
        raise MemoryError(f"this value would have {size} items, and the limit is {__LENGTH_MAX}")


def __check_bits(bits):
    if bits > __INT_BITS:
        raise MemoryError(f"integers are limited to {__INT_BITS} bits")


def __bit_length(number):
    return len(bin(abs(number))) - 2 if number else 0


# Charges for a new value, checks its size, and returns it.
def __made(value):
    kind = type(value)
    if kind is int:
        if abs(value) >= __INT_MAX:
            __check_bits(__INT_BITS + 1)
    elif kind is str or kind is bytes:
        size = len(value)
        if size > 127:
            __tick(size // 128)
            __check_length(size)
    elif kind in __CONTAINERS:
        size = len(value)
        if size > 15:
            __tick(size // 16)
            __check_length(size)
    return value


# Asks the host without suspending, so that it also works in a method that the interpreter calls itself.
def __ask(request):
    try:
        print(request, end="")
    except ValueError as answer:
        return str(answer)

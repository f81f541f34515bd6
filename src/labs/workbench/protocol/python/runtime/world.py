# The network, the disk and the timers of a node, and its event loop. The host supplies __now and __wall.

# Maximum number of items in a message, in a saved value or in the result of show(). 16 characters count as one.
__ITEMS_MAX = 20000
__TIMERS_MAX = 200

# The line of the program that is running.
__line = [0]
# The function and the period of each pending timer, by its name.
__timers = {}
# For each running receive(), the call that it has to answer, or None.
__calls = []
__on_alarm = None


def __builtin_start():
    pass


def __builtin_receive(sender, kind, value):
    pass


def __builtin_show():
    return {}


def __builtin_on_timer(name):
    raise NameError(f"the timer '{name}' has fired: define on_timer(name), or pass a function to set_timer")


# Returns a value as the host can take it. `convert` replaces whatever is not plain data.
def __data(value, convert):
    global __foreign
    if type(value) in __ATOMS:
        return value
    __foreign = None
    size = __weigh(value)
    if size > __ITEMS_MAX:
        raise MemoryError(f"this value has {size} items; at most {__ITEMS_MAX} can be sent, saved or shown")
    return value if __foreign is None else __converted(value, convert)


def __converted(value, convert):
    kind = type(value)
    if kind in __SCALARS:
        return value
    if kind in __MAPPINGS:
        return {__converted(key, convert): __converted(item, convert) for key, item in value.items()}
    if kind in __CONTAINERS or isinstance(value, tuple):
        items = [__converted(item, convert) for item in value]
        return kind(items) if kind in (set, frozenset) else tuple(items) if isinstance(value, tuple) else items
    return convert(value)


def __sendable(value):
    if __primitive(value) is not value:
        return __primitive(value)
    instead = "its .value" if hasattr(value, "_members_") else "a dictionary, such as vars(value)"
    raise TypeError("only numbers, strings, lists, tuples, sets and dictionaries can be sent or saved, "
                    f"not {type(value).__name__}: use {instead if type(value) in __classes else 'a list'}")


def __showable(value):
    text = value.name if hasattr(value, "_members_") else __text(value)
    return text[:200]


def __builtin_send(node, kind, value=None):
    __tick(30)
    __host_send(__data(node, __sendable), __data(kind, __sendable), __data(value, __sendable))


def __builtin_save(value):
    __tick(30)
    __host_save(__data(value, __sendable))


def __builtin_call(node, kind, value=None, timeout=None):
    line = __line[0]
    __tick(30)
    timeout = None if timeout is None else float(timeout)
    ticket = __host_call(__data(node, __sendable), __data(kind, __sendable), __data(value, __sendable), timeout)
    while True:
        event = __wait(None, ticket, line)
        if event[0] == "answer":
            return event[1]
        if event[0] == "late":
            raise TimeoutError(f"{node if isinstance(node, str) else 'n' + str(node)} has not answered")
        if event[0] == "invalid":
            raise ValueError(event[1])
        if event[0] == "unavailable":
            raise OSError(event[1])
        try:
            __handle(event)
        except BaseException as error:
            __caught(error)
            __host_forget(ticket)
            raise


def __builtin_defer():
    if not __calls:
        raise RuntimeError("defer() can only be called while receive() runs")
    request = __calls[-1]
    __calls[-1] = None
    return request


def __builtin_reply(request, value=None):
    __tick(30)
    if request is not None:
        __host_reply(__data(request, __sendable), __data(value, __sendable))


def __builtin_set_timer(name, seconds, action=None, repeat=False):
    __tick(10)
    name = __text(name)
    if name not in __timers and len(__timers) >= __TIMERS_MAX:
        raise MemoryError(f"at most {__TIMERS_MAX} timers can be pending")
    __host_set_timer(name, float(seconds))
    __timers[name] = (action, float(seconds) if repeat else None)


def __builtin_cancel_timer(name):
    __tick(10)
    if __timers.pop(__text(name), None) is not None:
        __host_cancel_timer(__text(name))


def __sleep(seconds):
    line = __line[0]
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    until = __now + seconds
    while True:
        event = __wait(until, None, line)
        if event[0] == "time":
            return
        __handle(event)


def __handle(event):
    if event[0] == "message":
        depth = len(__calls)
        __calls.append(None if event[4] is None else (event[1], event[4]))
        answer = __fn(receive)(event[1], event[2], event[3])
        # A handler above this one may have ended with an error. `finally` would lose that error's traceback.
        while len(__calls) > depth:
            request = __calls.pop()
        if request is not None:
            __builtin_reply(request, answer)
    elif event[0] == "timer":
        action, period = __timers[event[1]]
        if period is None:
            __timers.pop(event[1])
        else:
            __host_set_timer(event[1], period)
        __fn(on_timer)(event[1]) if action is None else __fn(action)()
    elif __on_alarm is None:
        raise RuntimeError("the alarm went off, and signal.signal has set no handler")
    else:
        __fn(__on_alarm)(14, None)


# Publishes what show() returns, and waits for the next event.
def __wait(until, ticket, line):
    global __now, __wall
    __tick(30)
    problem = None
    try:
        shown = __data(__fn(show)() if __builtin_callable(show) else {}, __showable)
    except (AttributeError, NameError) as error:
        # A program may wait before it has created what show() reads.
        shown = {}
        problem = (__line[0], f"{type(error).__name__}: {error}")
    event, __now, __wall = __host_wait(until, ticket, line, shown, problem)
    return event


# Runs after the last line of the program. `invariants` has the name, line and function of each invariant.
def __main(invariants):
    if __is_checker:
        __check(invariants)
    if __builtin_callable(start):
        __fn(start)()
    while True:
        __handle(__wait(None, None, 0))


# The event loop of the extra copy of a program that only evaluates its invariants: see spec/invariants.rs.
def __check(invariants):
    global __now, __wall
    while True:
        shown, __now, __wall = __host_observe()
        __tick(30)
        for name, line, invariant in invariants:
            if __fn(invariant)(shown) is False:
                __host_violated(name, line)


# The local database of a participant in a transaction. It is durable, and the judge sees it: see database.rs.
class __Database:
    def prepare(self, transaction):
        return self.request("prepare", transaction)

    def commit(self, transaction):
        self.request("commit", transaction)

    def abort(self, transaction):
        self.request("abort", transaction)

    def in_doubt(self):
        return __made(self.request("in_doubt", 0))

    def request(self, operation, transaction):
        __tick(30)
        return __host_database(operation, __data(transaction, __sendable))


__builtin_database = __Database()

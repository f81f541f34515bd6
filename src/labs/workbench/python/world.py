class _Clock:
    def time(self):
        return _wall()

    def monotonic(self):
        return _now()

    def sleep(self, seconds):
        _pause(seconds)


class _Luck:
    def random(self):
        return _draw()

    def uniform(self, low, high):
        return low + (high - low) * _draw()

    def randint(self, low, high):
        return low + int(_draw() * (high - low + 1))

    def choice(self, items):
        return items[int(_draw() * len(items))]

    def shuffle(self, items):
        for place in range(len(items) - 1, 0, -1):
            other = int(_draw() * (place + 1))
            item = items[place]
            items[place] = items[other]
            items[other] = item


class _Signal:
    SIGALRM = 14

    def signal(self, number, handler):
        old = _on_alarm[0]
        _on_alarm[0] = handler
        return old

    def alarm(self, seconds):
        if not isinstance(seconds, int):
            raise TypeError("signal.alarm takes whole seconds")
        _alarm(seconds)


_on_alarm = [None]
_signal = _Signal()
signal = _signal
_time = _Clock()
_random = _Luck()
time = _time
random = _random


def start():
    pass


def receive(sender, kind, value):
    pass


def show():
    return {}


def send(node, kind, value=None):
    _send(node, kind, value)


def call(node, kind, value=None, timeout=None):
    ticket = _call(node, kind, value, None if timeout is None else float(timeout))
    while True:
        event = _next(None, ticket)
        if event[0] == "answer":
            return event[1]
        if event[0] == "late":
            name = node if isinstance(node, str) else "n" + str(node)
            raise TimeoutError(name + " has not answered")
        if event[0] == "invalid":
            raise ValueError(event[1])
        if event[0] == "unavailable":
            raise OSError(event[1])
        try:
            _serve(event)
        except BaseException:
            _forget(ticket)
            raise


def _pause(seconds):
    until = _now() + seconds
    while True:
        event = _next(until, None)
        if event[0] == "time":
            return
        _serve(event)


def _serve(event):
    if event[0] == "alarm":
        if _on_alarm[0] is None:
            raise RuntimeError("the alarm went off, and signal.signal has set no handler")
        _on_alarm[0](14, None)
        return
    answer = receive(event[1], event[2], event[3])
    if event[4] is not None:
        _answer(event[1], event[4], answer)


def _next(until, ticket):
    _turns[0] = 0
    try:
        shown = show()
    except (AttributeError, NameError):
        shown = {}
    return _wait(until, ticket, shown)


# What a built-in function does with a huge range is no step of the program, and would not be counted.
def _short(numbers):
    if len(numbers) > 100000:
        raise MemoryError("a range of " + str(len(numbers)) + " numbers is too long here")
    return numbers


# The interpreter does not count memory. A value that doubles, or many large ones, would use up that of the page.
def _small(value):
    if isinstance(value, (str, list, tuple, bytes)) and len(value) > 1000:
        _made[0] += len(value)
        if len(value) > 100000 or _made[0] > 10000000:
            raise MemoryError("there is no room here for a value of length " + str(len(value)))
    return value


# See math.rs.
def _exact(name):
    return lambda *values: _math(name, [float(value) for value in values])


def _power(base, exponent, modulus=None):
    if isinstance(exponent, float):
        return _math("pow", [float(base), exponent])
    return base ** exponent if modulus is None else pow(base, exponent, modulus)


_made = [0]
_turns = [0]


def _turn(line):
    _turns[0] += 1
    if _turns[0] > 10000:
        _endless(line)
    return _at(line)


# A program that runs out of steps has no traceback, so its loops tell the console where they are. See mod.rs.
def _at(line):
    print("\0" + str(line), end="")
    return True



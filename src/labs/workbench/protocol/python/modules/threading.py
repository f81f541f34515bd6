_timers = [0]


class Lock:
    def __init__(self):
        self.is_held = False

    def acquire(self, blocking=True):
        if self.is_held and blocking:
            raise RuntimeError("this lock is held by code that waits below this handler: release it before waiting")
        was_free = not self.is_held
        self.is_held = True
        return was_free

    def release(self):
        self.is_held = False

    def locked(self):
        return self.is_held

    def __enter__(self):
        return self.acquire()

    def __exit__(self, *error):
        self.release()


class Timer:
    def __init__(self, interval, function, args=(), kwargs=None):
        _timers[0] += 1
        self.name = f"timer-{_timers[0]}"
        self.interval = interval
        self.action = lambda: function(*args, **(kwargs or {}))

    def start(self):
        set_timer(self.name, self.interval, self.action)

    def cancel(self):
        cancel_timer(self.name)

    def is_alive(self):
        return self.name in __timers

    def join(self):
        while self.is_alive():
            __sleep(0.005)

class Empty(Exception):
    pass


class Full(Exception):
    pass


# Handles messages and timers until the condition is false, and raises `error` if that takes too long.
def _wait_while(condition, block, timeout, error):
    started = __now
    while condition():
        if not block or (timeout is not None and __now - started >= timeout):
            raise error
        __sleep(0.005)


class Queue:
    def __init__(self, maxsize=0):
        self.maxsize = maxsize
        self.queue = []

    def qsize(self):
        return len(self.queue)

    def empty(self):
        return not self.queue

    def full(self):
        return 0 < self.maxsize <= len(self.queue)

    def put(self, item, block=True, timeout=None):
        _wait_while(self.full, block, timeout, Full)
        self.store(item)

    def get(self, block=True, timeout=None):
        _wait_while(self.empty, block, timeout, Empty)
        return self.take()

    def put_nowait(self, item):
        self.put(item, False)

    def get_nowait(self):
        return self.get(False)

    def store(self, item):
        self.queue.append(item)

    def take(self):
        return self.queue.pop(0)


class LifoQueue(Queue):
    def take(self):
        return self.queue.pop()


class PriorityQueue(Queue):
    def store(self, item):
        __bisect__insort(self.queue, item)

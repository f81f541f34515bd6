CircuitBreakerOpenError = RuntimeError


class CircuitBreaker:
    def __init__(self, failure_rate=0.5, min_calls=6, window=5, timeout=5):
        self.failure_rate = failure_rate
        self.min_calls = min_calls
        self.window = window
        self.timeout = timeout
        self.generation = 0
        self.enter("CLOSED")

    def enter(self, state):
        self.state = state
        self.since = time.monotonic()
        self.generation += 1
        self.outcomes = []
        self.probing = False

    def call(self, func, *args, **kwargs):
        if self.state == "OPEN" and time.monotonic() - self.since > self.timeout:
            self.enter("HALF_OPEN")
        if self.state == "OPEN" or self.probing:
            raise CircuitBreakerOpenError("Circuit breaker is open")

        self.probing = self.state == "HALF_OPEN"
        generation = self.generation
        failed = None  # The caller's own mistake says nothing about the service.
        try:
            result = func(*args, **kwargs)
            failed = False
            return result
        except (OSError, TimeoutError):
            failed = True
            raise
        finally:
            # A call that began in an earlier state has no say in this one.
            if generation == self.generation:
                self.probing = False
                if failed is not None:
                    self.record(failed)

    def record(self, failed):
        if self.state == "HALF_OPEN":
            self.enter("OPEN" if failed else "CLOSED")
            return
        now = time.monotonic()
        self.outcomes = [o for o in self.outcomes if now - o[0] < self.window]
        self.outcomes.append((now, failed))
        calls = len(self.outcomes)
        failures = len([o for o in self.outcomes if o[1]])
        if calls >= self.min_calls and failures / calls >= self.failure_rate:
            self.enter("OPEN")


breaker = CircuitBreaker()


def receive(sender, kind, order):
    # A user's order is served if the answer is its receipt from the payment service s1.
    # The call raises OSError if s1 fails, TimeoutError if it is silent, and ValueError for an invalid order.
    if kind == "order":
        try:
            return breaker.call(call, "s1", "charge", order)
        except Exception as error:
            return str(error)


def show():
    return {"state": breaker.state}

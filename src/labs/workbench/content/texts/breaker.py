class CircuitBreaker:
    def __init__(self, failure_threshold=5, timeout=60):
        self.failure_threshold = failure_threshold
        self.timeout = timeout
        self.failure_count = 0
        self.last_failure_time = None
        self.state = "CLOSED"  # CLOSED, OPEN, HALF_OPEN

    def call(self, func, *args, **kwargs):
        if self.state == "OPEN":
            if time.time() - self.last_failure_time > self.timeout:
                self.state = "HALF_OPEN"
            else:
                raise CircuitBreakerOpenError("Circuit breaker is open")

        try:
            result = func(*args, **kwargs)
            self.on_success()
            return result
        except Exception as e:
            self.on_failure()
            raise

    def on_success(self):
        self.failure_count = 0
        self.state = "CLOSED"

    def on_failure(self):
        self.failure_count += 1
        self.last_failure_time = time.time()

        if self.failure_count >= self.failure_threshold:
            self.state = "OPEN"


# ── Added: what the printed class leaves out ──
CircuitBreakerOpenError = RuntimeError

breaker = CircuitBreaker(timeout=5)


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

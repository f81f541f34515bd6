import time
import random


def retry_with_exponential_backoff(func, max_retries=5, base_delay=0.2, max_delay=1, budget=4):
    if max_retries < 0:
        raise ValueError("max_retries must not be negative")
    deadline = time.monotonic() + budget
    for attempt in range(max_retries + 1):
        try:
            return func()
        except (OSError, TimeoutError):  # An invalid order stays invalid.
            # Full jitter: callers that failed together do not come back together.
            delay = random.uniform(0, min(max_delay, base_delay * 2 ** attempt))
            if attempt == max_retries or time.monotonic() + delay > deadline:
                raise
            time.sleep(delay)


def receive(sender, kind, order):
    if kind == "order":
        # After a timeout the order may have been charged. By the key, s1 knows it again.
        order["key"] = order["id"]
        try:
            return retry_with_exponential_backoff(lambda: call("s1", "charge", order))
        except Exception as error:
            return str(error)

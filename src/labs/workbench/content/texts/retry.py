import time
import random

def retry_with_exponential_backoff(func, max_retries=3, base_delay=1):
    for attempt in range(max_retries + 1):
        try:
            return func()
        except Exception as e:
            if attempt == max_retries:
                raise e

            # Exponential backoff with jitter
            delay = base_delay * (2 ** attempt) + random.uniform(0, 1)
            time.sleep(delay)

def call_with_timeout(func, timeout_seconds=30):
    import signal

    def timeout_handler(signum, frame):
        raise TimeoutError("Function call timed out")

    signal.signal(signal.SIGALRM, timeout_handler)
    signal.alarm(timeout_seconds)

    try:
        result = func()
        signal.alarm(0)  # Cancel the alarm
        return result
    except TimeoutError:
        raise


# ── Added: what the printed class leaves out ──
def receive(sender, kind, order):
    # A user's order, {"id": 17, "valid": True}, is served if the answer is its receipt from the payment service s1.
    # The call raises OSError if s1 fails, TimeoutError if it is silent, and ValueError for an invalid order.
    # If an order has an entry "key", s1 charges only the first one with that key.
    if kind == "order":
        try:
            return retry_with_exponential_backoff(lambda: call("s1", "charge", order), base_delay=0.2)
        except Exception as error:
            return str(error)

sleep = __sleep


def time():
    return __wall


def monotonic():
    return __now


def time_ns():
    return round(__wall * 1e6) * 1000


def monotonic_ns():
    return round(__now * 1e6) * 1000


perf_counter = monotonic
perf_counter_ns = monotonic_ns

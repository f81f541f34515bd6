def format_exc():
    return f"Traceback (most recent call last):\n{type(__last_caught).__name__}: {__last_caught}\n"


def print_exc(file=None):
    print(format_exc(), end="", file=file or __stderr)

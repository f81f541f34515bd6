# A replicated key-value store. Clients call any node:
#   "put" with (key, number): answer "ok".
#   "get" with a key: answer its number, or None if it was never written.
# Any other answer, or none within a second, means that the request may or may not have taken effect.
# To answer later, call request = defer() in receive, and then reply(request, answer).
# This first draft answers from its own copy, and forwards each write once.

data = {}


def receive(sender, kind, value):
    if kind == "get":
        return data.get(value)
    if kind in ("put", "copy"):
        key, number = value
        data[key] = number
    if kind == "put":
        for node in nodes:
            if node != me:
                send(node, "copy", value)
        return "ok"


def show():
    return data

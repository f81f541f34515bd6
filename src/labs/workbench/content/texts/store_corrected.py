# A linearizable store after Attiya, Bar-Noy and Dolev (1995). Every operation first asks a majority for the newest
# version of its key, and then stores a version on a majority.

majority = len(nodes) // 2 + 1
# For each key, its version and its value. A version is a counter and the client's request, which is unique.
data = saved or {}
# The operations that this node is coordinating, by their request.
operations = {}


def ask_all(request, kind, entry):
    operation = operations[request]
    operation["phase"] = kind
    operation["answers"] = {}
    for node in nodes:
        if node != me:
            send(node, kind, (request, operation["key"], entry))
    count(me, request, kind, serve(operation["key"], entry))


def serve(key, entry):
    if entry is not None and entry[0] > data.get(key, [(0,)])[0]:
        data[key] = entry
        save(data)
    return data.get(key, ((0,), None))


def count(node, request, phase, entry):
    operation = operations.get(request)
    if operation is None or operation["phase"] != phase:
        return
    operation["answers"][node] = entry
    if len(operation["answers"]) < majority:
        return
    if phase == "query":
        version, value = max(operation["answers"].values(), key=lambda answer: answer[0])
        if operation["kind"] == "put":
            version, value = (version[0] + 1, request), operation["value"]
        operation["value"] = value
        # A read stores what it has found, so that no later read can find something older.
        ask_all(request, "store", (version, value))
    else:
        del operations[request]
        reply(request, "ok" if operation["kind"] == "put" else operation["value"])


def receive(sender, kind, value):
    if kind in ("put", "get"):
        request = defer()
        key, number = value if kind == "put" else (value, None)
        # The client has given up its earlier requests.
        for old in [old for old in operations if old[0] == sender]:
            del operations[old]
        operations[request] = {"kind": kind, "key": key, "value": number}
        ask_all(request, "query", None)
    elif kind in ("query", "store"):
        request, key, entry = value
        send(sender, "have", (request, kind, serve(key, entry)))
    elif kind == "have":
        count(sender, *value)


def show():
    return {key: entry[1] for key, entry in data.items()}

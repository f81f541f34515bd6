# Two-phase commit. Node 1 is the coordinator; each other node has a database that survives crashes:
#   database.prepare(tx) returns its vote. After a yes, the transaction is in doubt until
#   database.commit(tx) or database.abort(tx). database.in_doubt() lists such transactions.
# Clients call the coordinator with "transaction" and a number. Answer "committed" or "aborted".
# This first draft keeps nothing on disk, and sends its decision only once.

participants = nodes[1:]


def coordinate(tx):
    try:
        is_accepted = all([call(node, "prepare", tx, timeout=0.2) for node in participants])
    except TimeoutError:
        is_accepted = False
    for node in participants:
        send(node, "commit" if is_accepted else "abort", tx)
    return "committed" if is_accepted else "aborted"


def receive(sender, kind, tx):
    if kind == "transaction":
        return coordinate(tx)
    if kind == "prepare":
        return database.prepare(tx)
    if kind == "commit":
        database.commit(tx)
    if kind == "abort":
        database.abort(tx)


def show():
    return {"in_doubt": len(database.in_doubt())} if me > 1 else {}

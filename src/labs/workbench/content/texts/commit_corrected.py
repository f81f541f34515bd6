# Two-phase commit with presumed abort: only a decision to commit is written to disk.

participants = nodes[1:]
# For each committed transaction, the participants that have not acknowledged it.
committed = saved or {}
# For each undecided transaction, the client's request and the participants that have voted yes.
voting = {}


def begin(tx):
    voting[tx] = (defer(), set())
    set_timer(f"votes-{tx}", 0.5, lambda: decide(tx, False))
    for node in participants:
        send(node, "prepare", tx)
    if not participants:
        decide(tx, True)


def count_vote(tx, node, is_yes):
    if tx in voting:
        voting[tx][1].add(node)
        if not is_yes or len(voting[tx][1]) == len(participants):
            decide(tx, is_yes)


def decide(tx, is_commit):
    request, _ = voting.pop(tx)
    cancel_timer(f"votes-{tx}")
    if is_commit and participants:
        committed[tx] = set(participants)
        save(committed)  # Before anybody hears of the decision.
    for node in participants:
        send(node, "commit" if is_commit else "abort", tx)
    reply(request, "committed" if is_commit else "aborted")


def ask_coordinator():
    for tx in database.in_doubt():
        send(1, "query", tx)


def start():
    if me > 1:
        set_timer("ask", 0.5, ask_coordinator, repeat=True)


def receive(sender, kind, tx):
    if kind == "transaction":
        begin(tx)
    elif kind in ("yes", "no"):
        count_vote(tx, sender, kind == "yes")
    elif kind == "query" and tx not in voting:
        send(sender, "commit" if tx in committed else "abort", tx)
    elif kind == "done" and tx in committed:
        committed[tx].discard(sender)
        if not committed[tx]:
            del committed[tx]
    elif kind == "prepare":
        send(1, "yes" if database.prepare(tx) else "no", tx)
    elif kind == "commit":
        database.commit(tx)
        send(1, "done", tx)
    elif kind == "abort" and tx in database.in_doubt():
        database.abort(tx)


def show():
    return {"in_doubt": len(database.in_doubt())} if me > 1 else {"voting": len(voting)}

# COORDINATOR is never repeated, so a former leader that misses it keeps leading.
import time
BEAT = 0.5
SILENCE = 1.8
ANSWER_WAIT = 0.6
WINNER_WAIT = 1.5
leader = None
heard = 0
electing = False

def elect():
    global electing
    if electing:
        return
    electing = True
    higher = [n for n in nodes if n > me]
    if not higher:
        win()
        return
    for n in higher:
        send(n, "ELECTION")
    set_timer("election", ANSWER_WAIT, win)

def win():
    global leader, electing
    leader = me
    electing = False
    announce()

def announce():
    for n in nodes:
        if n < me:
            send(n, "COORDINATOR")

def no_winner():
    global electing
    electing = False
    elect()

def tick():
    if leader == me:
        return
    if leader is not None:
        send(leader, "PING")
    if time.monotonic() - heard > SILENCE:
        elect()

def start():
    set_timer("tick", BEAT, tick, repeat=True)
    elect()

def receive(sender, kind, value):
    global leader, heard, electing
    if kind == "ELECTION":
        send(sender, "OK")
        if leader == me:
            send(sender, "COORDINATOR")
        elif leader is None or time.monotonic() - heard > SILENCE:
            elect()
    elif kind == "PING":
        send(sender, "PONG")
    elif kind == "PONG" and sender == leader:
        heard = time.monotonic()
    elif kind == "OK" and electing:
        set_timer("election", WINNER_WAIT, no_winner)
    elif kind == "COORDINATOR" and sender > me:
        if leader is None or sender >= leader or time.monotonic() - heard > SILENCE:
            leader = sender
            heard = time.monotonic()
            electing = False
            cancel_timer("election")

def show():
    return {"leader": leader}

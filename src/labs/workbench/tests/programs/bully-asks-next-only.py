# ELECTION goes only to the next higher node, which may be down.
import time
BEAT = 1.0
SILENCE = 3.0
ANSWER_WAIT = 0.4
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
    for n in higher[:1]:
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
        announce()
    elif time.monotonic() - heard > SILENCE:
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

# Invalid orders count as failures in the window, so a run of invalid orders opens the breaker.
import time
WINDOW = 16
LIMIT = 11
REST = 4.0
state = "CLOSED"
outcomes = []
opened = 0
epoch = 0
probing = False

def now():
    return time.monotonic()

def move(to):
    global state, outcomes, opened, epoch, probing
    state, outcomes, opened, probing = to, [], now(), False
    epoch += 1

def record(began, result):
    global outcomes
    outcomes = (outcomes + [(began, result)])[-WINDOW:]
    if result == "ok":
        return
    bad = [t for t, r in outcomes if r != "ok"]
    silent = [t for t, r in outcomes[-6:] if r == "silent"]
    if len(bad) >= LIMIT and max(bad) - min(bad) > 1.3:
        move("OPEN")
    elif len(silent) >= 5 and max(silent) - min(silent) > 1.0:
        move("OPEN")

def receive(sender, kind, order):
    global probing
    if kind != "order":
        return
    if state == "OPEN":
        if now() - opened < REST:
            return "open"
        move("HALF_OPEN")
    trial = state == "HALF_OPEN"
    if trial:
        if probing:
            return "open"
        probing = True
    mine, began = epoch, now()
    try:
        answer, result = call("s1", "charge", order), "ok"
    except ValueError:
        answer, result = "invalid", "invalid"
    except TimeoutError:
        answer, result = "timeout", "silent"
    except OSError:
        answer, result = "failed", "failed"
    if mine != epoch:
        return answer
    if trial:
        if result == "invalid":
            probing = False
        else:
            move("CLOSED" if result == "ok" else "OPEN")
    else:
        record(began, result)
    return answer

def show():
    return {"state": state}

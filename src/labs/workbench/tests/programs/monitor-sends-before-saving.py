# RECOVER is sent before the save: a monitor that crashes in between starts a second recovery.
import time
PERIOD = 0.5
MISSES = 6

class Monitor:
    def __init__(self):
        self.missed = {n: 0 for n in nodes[1:]}
        self.done = set(saved or [])

    def tick(self):
        for n in nodes[1:]:
            self.missed[n] += 1
            if self.missed[n] >= MISSES and n not in self.done:
                self.done.add(n)
                send(n, "RECOVER")
                save(sorted(self.done))

    def heard(self, n):
        self.missed[n] = 0
        if n in self.done:
            self.done.discard(n)
            save(sorted(self.done))

monitor = Monitor()

def start():
    while True:
        if me != 1:
            send(1, "HEARTBEAT")
        time.sleep(PERIOD)
        if me == 1:
            monitor.tick()

def receive(sender, kind, value):
    if kind == "HEARTBEAT":
        monitor.heard(sender)

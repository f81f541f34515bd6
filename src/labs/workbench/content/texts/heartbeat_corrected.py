class HeartbeatMonitor:
    def __init__(self, nodes, heartbeat_interval=1, failure_threshold=3):
        self.nodes = nodes
        self.heartbeat_interval = heartbeat_interval
        self.timeout = heartbeat_interval * failure_threshold
        self.last_heartbeat = {}
        self.newest = {}
        self.dead = set()

    def start_monitoring(self):
        while True:
            self.check_heartbeats()
            time.sleep(self.heartbeat_interval / 4)

    def check_heartbeats(self):
        now = time.monotonic()
        for node in self.nodes:
            silence = now - self.last_heartbeat.setdefault(node, now)
            if silence > self.timeout and node not in self.dead:
                self.dead.add(node)
                print(f"Node {node} has failed - initiating recovery")
                send(node, "RECOVER")

    def receive_heartbeat(self, node, number):
        # A heartbeat that was overtaken by a newer one is no sign of life.
        if node in self.nodes and number > self.newest.get(node, (0, 0)):
            self.newest[node] = number
            self.last_heartbeat[node] = time.monotonic()
            self.dead.discard(node)


# Node 1 is the monitor, the others are workers. Each message RECOVER starts one recovery of a worker.
monitor = HeartbeatMonitor(nodes[1:])


def start():
    if me == 1:
        monitor.start_monitoring()
    incarnation = (saved or 0) + 1
    save(incarnation)
    beats = 0
    while True:
        beats += 1
        send(1, "HEARTBEAT", (incarnation, beats))
        time.sleep(1)


def receive(sender, kind, value):
    if kind == "HEARTBEAT":
        monitor.receive_heartbeat(sender, value)

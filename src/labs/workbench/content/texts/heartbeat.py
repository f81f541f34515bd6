class HeartbeatMonitor:
    def __init__(self, nodes, heartbeat_interval=5, failure_threshold=3):
        self.nodes = nodes
        self.heartbeat_interval = heartbeat_interval
        self.failure_threshold = failure_threshold
        self.last_heartbeat = {}
        self.failure_count = {}

    def start_monitoring(self):
        for node in self.nodes:
            self.last_heartbeat[node] = time.time()
            self.failure_count[node] = 0

        while True:
            self.check_heartbeats()
            time.sleep(self.heartbeat_interval)

    def check_heartbeats(self):
        current_time = time.time()

        for node in self.nodes:
            if current_time - self.last_heartbeat[node] > self.heartbeat_interval:
                self.failure_count[node] += 1

                if self.failure_count[node] >= self.failure_threshold:
                    self.handle_node_failure(node)
            else:
                self.failure_count[node] = 0

    def receive_heartbeat(self, node):
        self.last_heartbeat[node] = time.time()
        self.failure_count[node] = 0

    def handle_node_failure(self, node):
        print(f"Node {node} has failed - initiating recovery")
        self.initiate_recovery(node)


# ── Added: what the printed class leaves out ──
# Node 1 is the monitor, the others are workers. Each message RECOVER starts one recovery of a worker.
monitor = HeartbeatMonitor(nodes[1:], heartbeat_interval=1)
monitor.initiate_recovery = lambda node: send(node, "RECOVER")


def start():
    if me == 1:
        monitor.start_monitoring()
    while True:
        send(1, "HEARTBEAT")
        time.sleep(1)


def receive(sender, kind, value):
    if kind == "HEARTBEAT":
        monitor.receive_heartbeat(sender)

class BullyElection:
    def __init__(self, node_id, all_nodes):
        self.node_id = node_id
        self.all_nodes = all_nodes
        self.leader_id = None
        self.election_needed = True

    def start_election(self):
        self.election_needed = False
        self.leader_id = None
        answers = 0
        for node in self.all_nodes:
            if node > self.node_id:
                try:
                    call(node, "ELECTION")
                    answers += 1
                except TimeoutError:
                    continue
        if answers == 0:
            self.become_leader()
        else:
            self.wait_for_coordinator()

    def handle_election_message(self, sender_id):
        # Answer at once. The election is held later, in `watch`.
        self.election_needed = True
        return "OK"

    def become_leader(self):
        self.leader_id = self.node_id
        print(f"Node {self.node_id} is now the leader")
        self.announce()

    def announce(self):
        for node in self.all_nodes:
            if node != self.node_id:
                send(node, "COORDINATOR")

    def handle_coordinator_message(self, leader_id):
        if leader_id < self.node_id:
            # I am greater, so this election went past me.
            self.election_needed = True
            return
        if leader_id != self.leader_id:
            print(f"Node {leader_id} is the new leader")
        self.leader_id = leader_id
        self.last_heard = time.monotonic()

    def wait_for_coordinator(self):
        start_time = time.monotonic()
        while time.monotonic() - start_time < 2:
            if self.leader_id is not None:
                return
            time.sleep(0.1)
        self.election_needed = True

    def watch(self):
        if self.leader_id == self.node_id:
            self.announce()
        elif self.leader_id is None or time.monotonic() - self.last_heard > 1:
            self.election_needed = True
        if self.election_needed:
            self.start_election()


node = BullyElection(me, nodes)


def start():
    while True:
        node.watch()
        time.sleep(0.25)


def receive(sender, kind, value):
    if kind == "ELECTION":
        return node.handle_election_message(sender)
    if kind == "COORDINATOR":
        node.handle_coordinator_message(sender)
    if kind == "elect":
        node.election_needed = True


def show():
    return {"leader": node.leader_id}

class BullyElection:
    def __init__(self, node_id, all_nodes):
        self.node_id = node_id
        self.all_nodes = all_nodes
        self.leader_id = None
        self.election_in_progress = False
        self.election_timeout = 5  # seconds

    def start_election(self):
        if self.election_in_progress:
            return

        self.election_in_progress = True
        higher_nodes = [n for n in self.all_nodes if n > self.node_id]

        if not higher_nodes:
            # No higher nodes, become leader
            self.become_leader()
            return

        # Send ELECTION to higher nodes
        responses = []
        for node in higher_nodes:
            try:
                response = self.send_election_message(node)
                if response == "OK":
                    responses.append(node)
            except NodeUnavailableError:
                continue

        if not responses:
            # No responses from higher nodes, become leader
            self.become_leader()
        else:
            # Wait for COORDINATOR message
            self.wait_for_coordinator()

    def handle_election_message(self, sender_id):
        if sender_id < self.node_id:
            # Send OK response
            self.send_ok_response(sender_id)
            # Start own election if not already in progress
            if not self.election_in_progress:
                self.start_election()
        return "OK"

    def become_leader(self):
        self.leader_id = self.node_id
        self.election_in_progress = False

        # Announce leadership to lower nodes
        lower_nodes = [n for n in self.all_nodes if n < self.node_id]
        for node in lower_nodes:
            try:
                self.send_coordinator_message(node)
            except NodeUnavailableError:
                continue

        print(f"Node {self.node_id} is now the leader")

    def handle_coordinator_message(self, leader_id):
        self.leader_id = leader_id
        self.election_in_progress = False
        print(f"Node {leader_id} is the new leader")

    def wait_for_coordinator(self):
        # Wait for COORDINATOR message with timeout
        start_time = time.time()
        while time.time() - start_time < self.election_timeout:
            if not self.election_in_progress:
                return  # Received COORDINATOR message
            time.sleep(0.1)

        # Timeout - start new election
        self.start_election()


# ── Added: what the printed class leaves out ──
NodeUnavailableError = TimeoutError

node = BullyElection(me, nodes)
node.send_election_message = lambda other: call(other, "ELECTION")
node.send_coordinator_message = lambda other: send(other, "COORDINATOR")
node.send_ok_response = lambda other: None  # The call returns the OK.


def start():
    node.start_election()


def receive(sender, kind, value):
    if kind == "ELECTION":
        return node.handle_election_message(sender)
    if kind == "COORDINATOR":
        node.handle_coordinator_message(sender)
    if kind == "elect":  # A click on the node: "start an election".
        node.start_election()


def show():
    return {"leader": node.leader_id}

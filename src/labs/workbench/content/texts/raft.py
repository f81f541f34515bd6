class RaftNode:
    def __init__(self, node_id, cluster_nodes):
        self.node_id = node_id
        self.cluster_nodes = cluster_nodes
        self.state = "FOLLOWER"
        self.current_term = 0
        self.voted_for = None
        self.leader_id = None
        self.election_timeout = random.uniform(150, 300)  # milliseconds
        self.last_heartbeat = time.time()

    def start_election(self):
        self.state = "CANDIDATE"
        self.current_term += 1
        self.voted_for = self.node_id
        self.reset_election_timeout()

        votes_received = 1  # Vote for self

        # Request votes from other nodes
        for node in self.cluster_nodes:
            if node != self.node_id:
                try:
                    response = self.request_vote(node)
                    if response.get("vote_granted"):
                        votes_received += 1
                except Exception:
                    continue

        # Check if won election
        if votes_received > len(self.cluster_nodes) // 2:
            self.become_leader()
        else:
            self.become_follower()

    def request_vote(self, node):
        request = {
            "term": self.current_term,
            "candidate_id": self.node_id,
            "last_log_index": self.get_last_log_index(),
            "last_log_term": self.get_last_log_term()
        }
        return self.send_message(node, "request_vote", request)

    def handle_request_vote(self, request):
        term = request["term"]
        candidate_id = request["candidate_id"]

        # Update term if higher
        if term > self.current_term:
            self.current_term = term
            self.voted_for = None
            self.become_follower()

        vote_granted = False

        # Grant vote if:
        # 1. Haven't voted in this term, or already voted for this candidate
        # 2. Candidate's log is at least as up-to-date as ours
        if (term == self.current_term and 
            (self.voted_for is None or self.voted_for == candidate_id) and
            self.is_log_up_to_date(request)):

            vote_granted = True
            self.voted_for = candidate_id
            self.reset_election_timeout()

        return {
            "term": self.current_term,
            "vote_granted": vote_granted
        }

    def become_leader(self):
        self.state = "LEADER"
        self.leader_id = self.node_id
        print(f"Node {self.node_id} became leader for term {self.current_term}")

        # Send heartbeats to maintain leadership
        self.start_heartbeat_timer()

    def become_follower(self):
        self.state = "FOLLOWER"
        self.leader_id = None

    def send_heartbeat(self):
        if self.state == "LEADER":
            for node in self.cluster_nodes:
                if node != self.node_id:
                    try:
                        self.send_append_entries(node, heartbeat=True)
                    except Exception:
                        continue

    def handle_append_entries(self, request):
        term = request["term"]
        leader_id = request["leader_id"]

        # Update term if higher
        if term > self.current_term:
            self.current_term = term
            self.voted_for = None

        # Accept leadership if term is current
        if term == self.current_term:
            self.become_follower()
            self.leader_id = leader_id
            self.last_heartbeat = time.time()

        return {
            "term": self.current_term,
            "success": term >= self.current_term
        }

    def check_election_timeout(self):
        if (self.state in ["FOLLOWER", "CANDIDATE"] and 
            time.time() - self.last_heartbeat > self.election_timeout / 1000):
            self.start_election()


# ── Added: what the printed class leaves out ──
node = RaftNode(me, nodes)


def reset_election_timeout():
    node.election_timeout = random.uniform(150, 300)


node.reset_election_timeout = reset_election_timeout
node.get_last_log_index = lambda: 0
node.get_last_log_term = lambda: 0
node.is_log_up_to_date = lambda request: True  # Nobody writes here, so all logs are empty.
node.send_message = lambda other, kind, request: call(other, kind, request)
node.send_append_entries = lambda other, heartbeat: call(
    other, "append_entries", {"term": node.current_term, "leader_id": node.node_id}
)
node.start_heartbeat_timer = lambda: None  # `start` sends the heartbeats.


def start():
    while True:
        node.check_election_timeout()
        node.send_heartbeat()
        time.sleep(0.05)


def receive(sender, kind, value):
    if kind == "request_vote":
        return node.handle_request_vote(value)
    if kind == "append_entries":
        return node.handle_append_entries(value)
    if kind == "elect":
        node.start_election()


def show():
    return {"leader": node.leader_id, "term": node.current_term, "state": node.state}

class RaftNode:
    def __init__(self, node_id, cluster_nodes, saved):
        self.node_id = node_id
        self.cluster_nodes = cluster_nodes
        self.state = "FOLLOWER"
        term, voted_for = saved or (0, None)
        self.current_term = term
        self.voted_for = voted_for
        self.leader_id = None
        self.votes = []
        self.reset_election_timeout()

    def reset_election_timeout(self):
        self.deadline = time.monotonic() + random.uniform(0.15, 0.3)

    def start_election(self):
        self.state = "CANDIDATE"
        self.leader_id = None
        self.enter_term(self.current_term + 1, self.node_id)
        self.reset_election_timeout()
        self.votes = [self.node_id]
        self.count_votes()
        # Ask all at once, and do not wait: a slow node must not hold up the others.
        for node in self.cluster_nodes:
            if node != self.node_id:
                send(node, "request_vote", self.current_term)

    def enter_term(self, term, voted_for):
        self.current_term = term
        self.voted_for = voted_for
        save((term, voted_for))  # Before anybody hears of it.

    def hear_of(self, term):
        if term > self.current_term:
            self.enter_term(term, None)
            self.state = "FOLLOWER"
            self.leader_id = None

    def handle_request_vote(self, candidate_id, term):
        self.hear_of(term)
        if term == self.current_term and self.voted_for in (None, candidate_id):
            self.enter_term(term, candidate_id)
            self.reset_election_timeout()
            send(candidate_id, "vote", term)

    def handle_vote(self, voter_id, term):
        # A vote counts only for the term in which it was asked for.
        if self.state == "CANDIDATE" and term == self.current_term and voter_id not in self.votes:
            self.votes.append(voter_id)
            self.count_votes()

    def count_votes(self):
        if len(self.votes) > len(self.cluster_nodes) // 2:
            self.state = "LEADER"
            self.leader_id = self.node_id
            print(f"Node {self.node_id} became leader for term {self.current_term}")
            self.send_heartbeat()

    def send_heartbeat(self):
        for node in self.cluster_nodes:
            if node != self.node_id:
                send(node, "append_entries", self.current_term)

    def handle_append_entries(self, leader_id, term):
        self.hear_of(term)
        if term == self.current_term:
            self.state = "FOLLOWER"
            self.leader_id = leader_id
            self.reset_election_timeout()
        else:
            send(leader_id, "newer_term", self.current_term)


node = RaftNode(me, nodes, saved)


def start():
    while True:
        if node.state == "LEADER":
            node.send_heartbeat()
        elif time.monotonic() > node.deadline:
            node.start_election()
        time.sleep(0.05)


def receive(sender, kind, value):
    if kind == "request_vote":
        node.handle_request_vote(sender, value)
    if kind == "vote":
        node.handle_vote(sender, value)
    if kind == "append_entries":
        node.handle_append_entries(sender, value)
    if kind == "newer_term":
        node.hear_of(value)
    if kind == "elect":
        node.start_election()


def show():
    return {"leader": node.leader_id, "term": node.current_term, "state": node.state}

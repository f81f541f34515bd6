# Write any protocol here. This one spreads the highest number that any node has drawn.

highest = saved or random.randint(1, 99)


def gossip():
    others = [node for node in nodes if node != me]
    if others:
        send(random.choice(others), "rumor", highest)


def start():
    save(highest)
    set_timer("gossip", 0.5, gossip, repeat=True)


def receive(sender, kind, value):
    global highest
    if kind == "rumor" and value > highest:
        highest = value
        save(highest)
        print(f"n{sender} knows {highest}")


def show():
    return {"highest": highest}


# Invariants see what all running nodes show. They run in a separate copy of the program, which never crashes.
earlier = {}


def invariant_never_decreases(shown):
    for node, fields in shown.items():
        assert fields["highest"] >= earlier.get(node, 0), f"n{node} has forgotten {earlier[node]}"
        earlier[node] = fields["highest"]
